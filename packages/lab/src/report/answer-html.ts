// The first screen of a run's page.
import { type Answer, circumstancesOf, FIGURES_HEADING, verdictMarks } from '../story/answer.ts';
import { escapeHtml } from './html-page.ts';

const tones = { held: 'good', missed: 'bad', measured: 'soft' } as const;

export function answerHtml(answer: Answer): string {
  const { summary, broke, failed, followed, figures, originMs, largestWait, notKnown } = answer;
  const paragraphs = (tone: string, texts: readonly string[]) =>
    texts.map((text) => `<p class="${tone}">${escapeHtml(text)}</p>`);
  const items = figures.map((figure) => {
    const { name, text, verdict } = figure;
    const mark = `<span class="${tones[verdict]}">${verdictMarks[verdict]}</span>`;
    const circumstances = `<span class="soft">${escapeHtml(circumstancesOf(figure, originMs))}</span>`;
    return `<li>${mark} ${escapeHtml(name)}: <strong>${escapeHtml(text)}</strong>${circumstances}</li>`;
  });
  const parts = [
    ...paragraphs('point', summary),
    ...paragraphs('', [...broke, ...followed]),
    ...paragraphs('bad', failed),
    items.length === 0 ? '' : `<ul aria-label="${FIGURES_HEADING}">${items.join('')}</ul>`,
    ...paragraphs('', largestWait),
    ...paragraphs('warn', notKnown),
  ];
  return `<div class="answer">${parts.join('')}</div>`;
}
