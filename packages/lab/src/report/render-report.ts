import { shownParts } from '../explain/part-lines.ts';
import { describeHits } from '../faults/hits.ts';
import { runCurveFigures } from '../plot/curve-plot.ts';
import { isWorthTelling } from '../run/evaluate.ts';
import { figureOf } from '../run/figure.ts';
import { type RunResult, stepMs } from '../run/result.ts';
import { answerOf } from '../story/answer.ts';
import { bandsOf } from '../story/bands.ts';
import { overloadCaveat } from '../story/caveat.ts';
import { votesOf } from '../story/elections.ts';
import { mainPeriod } from '../story/marked-steps.ts';
import { sentenceOf } from '../story/statement.ts';
import { tellStory } from '../story/story.ts';
import { runWorkloadTables } from '../study/workload-tables.ts';
import { answerHtml } from './answer-html.ts';
import type { Comparison } from './compare.ts';
import { type PageAssets, page } from './html-page.ts';
import { workloadsHtml } from './render-study.ts';
import { renderSurvey } from './render-survey.ts';
import { curvesHtml } from './study-figures.ts';

/** The timeline shows this much of the set-up's end, so that the fault has something to stand out from. */
const CALM_MS_MAX = 5_000;

/** Renders a self-contained HTML file with the run's data and the scripts that draw it. */
export function renderReport(result: RunResult, assets: PageAssets): string {
  if (result.survey !== undefined) {
    return renderSurvey(result, assets);
  }
  return page(`${result.title} · Wherry failure lab`, dataBody('report', shown(result)), assets);
}

/** Renders a self-contained HTML file with two runs on one time axis. */
export function renderComparison(comparison: Comparison, results: readonly RunResult[], assets: PageAssets): string {
  return page(
    'Two runs · Wherry failure lab',
    dataBody('compare', { comparison, reports: results.map(shown) }),
    assets,
  );
}

function shown(result: RunResult): object {
  const story = tellStory(result);
  const answer = answerOf(result, story);
  const main = mainPeriod(result);
  const episodes = story.episodes.map((episode) => ({
    ...episode,
    statements: episode.statements.map((each) => ({ ...each, sentence: sentenceOf(each) })),
  }));
  const calmMs = Math.min(CALM_MS_MAX, (main.toMs - main.fromMs) / 10);
  const outages = result.outages.filter(({ fromMs, toMs }) => toMs > main.fromMs && fromMs < main.toMs - 1);
  return {
    ...result,
    steps: result.steps.map((step) => ({ ...step, tookMs: stepMs(step) })),
    expectations: result.expectations.filter(isWorthTelling).map((each) => ({
      ...each,
      figure: figureOf(each),
      shownParts: shownParts(each.parts ?? []),
    })),
    workloadsHtml: runWorkloadTables(result).map(workloadsHtml).join(''),
    curvesHtml: curvesHtml(runCurveFigures(result.expectations)),
    faults: result.faults.map((fault) => ({ ...fault, hitsText: describeHits(fault) })),
    votes: votesOf(result.events),
    answerHtml: answerHtml(answer),
    originMs: answer.originMs,
    caveat: overloadCaveat(result),
    story: { ...story, episodes },
    main: { ...main, fromMs: Math.max(result.startedMs, main.fromMs - calmMs) },
    bands: outages.flatMap(bandsOf),
  };
}

function dataBody(id: string, content: object): string {
  // Escape `<` so that the data cannot close the script element.
  const data = JSON.stringify(content).replaceAll('<', '\\u003c');
  return `<main id="${id}"></main>
<script type="application/json" id="run">${data}</script>`;
}

/** Renders a page that draws the stream served at the relative URL `events`. */
export function renderLive(cluster: string, assets: PageAssets): string {
  return page(`Cluster “${cluster}”`, '<main id="live"></main>', assets);
}
