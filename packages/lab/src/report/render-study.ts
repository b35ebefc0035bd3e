// The pages of studies. They are self-contained, and have no script.
import { pick } from '@wherry/formats';
import { describeValue, describeValues } from '../experiments/parameters.ts';
import { studyCurveFigures } from '../plot/curve-plot.ts';
import { figuresOf, type PlottedRun, SIDES } from '../plot/figures.ts';
import { partBarsOf } from '../plot/part-bars.ts';
import { counted } from '../story/statement.ts';
import { basisOf } from '../study/basis.ts';
import { conclusionsOf, describeAgreement, type StudyComparison } from '../study/compare-studies.ts';
import { COMPARISON_RULE } from '../study/judge.ts';
import { resultsOf } from '../study/results.ts';
import { figuresOfRun, hasHeld, loadWarnings, type Study, type StudyRun } from '../study/study.ts';
import { rowsOf, summaryTable } from '../study/tables.ts';
import {
  isSurveyStudy,
  studyWorkloadChanges,
  studyWorkloadTables,
  type WorkloadChanges,
  type WorkloadTable,
} from '../study/workload-tables.ts';
import { escapeHtml, type PageAssets, page } from './html-page.ts';
import { curvesHtml, figureHtml, legendHtml, partFiguresHtml } from './study-figures.ts';

interface NamedStudy {
  readonly name: string;
  readonly study: Study;
}

export function renderStudy(study: Study, assets: PageAssets): string {
  const { values, results } = summaryTable(study);
  const columns = [...values, ...results];
  const summary = tableHtml(
    columns.map(({ heading }) => heading),
    rowsOf(columns).map((row) => rowHtml(row.map(escapeHtml))),
  );
  const body = [
    paragraph('soft small', `Wherry failure lab · a study of ${study.experiment}`),
    `<h1>${escapeHtml(study.title)}</h1>`,
    paragraph('soft', circumstances(study)),
    study.isComplete ? '' : paragraph('warn', 'The study did not finish. These are its finished runs.'),
    ...loadWarnings(study).map((warning) => paragraph('warn', warning)),
    isSurveyStudy(study) ? '' : paragraph('answer', resultsOf(study).join('\n')),
    ...studyWorkloadChanges(study).map(changesHtml),
    ...basisOf(study).map((text) => paragraph('basis', text)),
    ...studyWorkloadTables(study).map(workloadsHtml),
    plotsHtml([study], study.varied),
    overTimeHtml([study], study.varied),
    partsHtml(study),
    isSurveyStudy(study) ? '' : `<h2>Summary</h2>${summary}`,
    `<h2>Runs</h2>${runsHtml(study, 0)}`,
    '<h2>Run it again</h2>',
    `<p>${commandHtml(study.command)}</p>`,
    folded('The experiment file', study.file),
    ...study.manifests.map(({ source, text }) => folded(`Manifests: ${source}`, text ?? 'They were not recorded.')),
  ];
  return page(`${study.title} · Wherry failure lab`, `<main class="study">\n${body.join('\n')}\n</main>`, assets);
}

export function renderStudyComparison(
  both: readonly NamedStudy[],
  comparison: StudyComparison,
  assets: PageAssets,
): string {
  const studies = both.map(({ study }) => study);
  const cards = both.map(({ name, study }, side) => {
    const link = `<a href="${reportLink(name)}">${escapeHtml(name)}</a>`;
    return `<div><p><strong>${SIDES[side]}:</strong> ${link}</p>${paragraph('soft small', circumstances(study))}</div>`;
  });
  const rows = comparison.rows.map(({ values, what, seen, agreement }) => {
    const texts = [...comparison.matchedBy.map((name) => describeValue(values[name] ?? '')), what, ...seen];
    return rowHtml([...texts.map(escapeHtml), chip(agreement, describeAgreement(agreement))]);
  });
  const body = [
    paragraph('soft small', 'Wherry failure lab · two studies'),
    `<h1>${escapeHtml([...new Set(studies.map(({ title }) => title))].join(' / '))}</h1>`,
    paragraph('answer', [...comparison.opening, ...conclusionsOf(comparison)].join('\n')),
    `<div class="pair">${cards.join('')}</div>`,
    plotsHtml(studies, comparison.matchedBy),
    overTimeHtml(studies, comparison.matchedBy),
    `<h2>Comparisons</h2>${paragraph('soft small', COMPARISON_RULE)}`,
    tableHtml([...comparison.matchedBy, 'what', ...SIDES, ''], rows),
    ...studies.map((study, side) => `<h2>The runs of ${SIDES[side]}</h2>${runsHtml(study, side)}`),
  ];
  return page('Two studies · Wherry failure lab', `<main class="study">\n${body.join('\n')}\n</main>`, assets);
}

function circumstances({ mode, runs, seeds, parameters, varied }: Study): string {
  const fixed = pick(runs[0]?.values ?? {}, ...parameters.filter((name) => !varied.includes(name)));
  const size = `${counted(runs.length, 'run')}, ${counted(seeds.length, 'seed')}`;
  return [mode, size, describeValues(fixed)].filter(Boolean).join(' · ');
}

const reportLink = (name: string): string => `../${encodeURIComponent(name)}/report.html`;
const rowId = (side: number, index: number): string => `run-${SIDES[side]}${index + 1}`;

function plotsHtml(studies: readonly Study[], varied: readonly string[]): string {
  const links = new Map<StudyRun, string>();
  for (const [side, { runs }] of studies.entries()) {
    for (const [index, each] of runs.entries()) {
      links.set(each, each.run === undefined ? `#${rowId(side, index)}` : reportLink(each.run));
    }
  }
  if (links.size === 0) {
    return '';
  }

  const describe = ({ run, side }: PlottedRun): string => {
    const figures = figuresOfRun(studies[side] ?? { measurements: [] }, run).map(
      ({ name, text }) => `${name}: ${text}`,
    );
    const values = describeValues(pick(run.values, ...varied));
    return [[values, `seed ${run.seed}`, run.verdict].filter(Boolean).join(', '), ...figures].join('\n');
  };
  const { series, figures } = figuresOf(studies, varied);
  const drawing = { series, describe, linkOf: (run: StudyRun) => links.get(run) ?? '' };
  const hasFailures = ![...links.keys()].every(hasHeld);
  return `${legendHtml(series, hasFailures)}
<div class="figures">\n${figures.map((figure) => figureHtml(figure, drawing)).join('\n')}\n</div>
${paragraph('soft small', 'Each dot leads to the report of its run, or to the command that repeats it. Lines connect medians.')}`;
}

export function workloadsHtml(workloads: WorkloadTable): string {
  const { hazards = [], title, headings, rows, causes, assumptions, verdict = [] } = workloads;
  const cells = tableHtml(
    headings,
    rows.map((row) => rowHtml(row.map(escapeHtml))),
  );
  const parts = [
    listHtml(['Hazards', workloads.values, 'the worst first'].filter(Boolean).join(', '), hazards),
    `<h2>${escapeHtml(title)}</h2>${cells}`,
    listHtml('Why', causes),
    listHtml('What was assumed or left out', assumptions),
    listHtml('The bound', verdict),
  ];
  return `<section class="workloads">${parts.join('')}</section>`;
}

export function changesHtml({ title, lines }: WorkloadChanges): string {
  return `<section class="workloads">${listHtml(title, lines)}</section>`;
}

function listHtml(heading: string, items: readonly string[]): string {
  const list = items.map((item) => `<li>${escapeHtml(item)}</li>`).join('');
  return items.length === 0 ? '' : `<h3>${escapeHtml(heading)}</h3><ul>${list}</ul>`;
}

function overTimeHtml(studies: readonly Study[], varied: readonly string[]): string {
  const figures = curvesHtml(studyCurveFigures(studies, varied));
  return figures && `<h2>Over time</h2>${paragraph('soft small', 'Each curve is the median of its runs.')}${figures}`;
}

function partsHtml(study: Study): string {
  const figures = study.measurements.flatMap(({ name }, index) => {
    const bars = partBarsOf(study, index);
    return bars === undefined ? [] : { title: name, ...bars };
  });
  const explanation = paragraph(
    'soft small',
    'Each bar has the mean of its runs. Parts with the same reason are added up.',
  );
  return figures.length === 0
    ? ''
    : `<h2>Where the time went</h2>${explanation}<div class="figures">\n${partFiguresHtml(figures)}\n</div>`;
}

function runsHtml(study: Study, side: number): string {
  const { varied, measurements, runs } = study;
  const rows = runs.map((each, index) => {
    const { values, seed, verdict, problem, run, command } = each;
    const details = [
      problem === undefined ? '' : `<div class="bad small">${escapeHtml(problem)}</div>`,
      run === undefined ? '' : `<div><a href="${reportLink(run)}">Report</a></div>`,
      commandHtml(command),
    ];
    const cells = [
      ...varied.map((name) => escapeHtml(describeValue(values[name] ?? ''))),
      String(seed),
      chip(verdict),
      ...figuresOfRun(study, each).map(({ text }) => escapeHtml(text)),
      details.join(''),
    ];
    return rowHtml(cells, rowId(side, index));
  });
  return tableHtml([...varied, 'seed', 'verdict', ...measurements.map(({ name }) => name), 'to repeat it'], rows);
}

const paragraph = (kind: string, text: string): string => `<p class="${kind}">${escapeHtml(text)}</p>`;
const chip = (kind: string, text = kind): string => `<span class="chip ${escapeHtml(kind)}">${escapeHtml(text)}</span>`;
const commandHtml = (command: string): string => `<code class="command">${escapeHtml(command)}</code>`;

const folded = (title: string, text: string): string =>
  `<details><summary>${escapeHtml(title)}</summary><pre tabindex="0">${escapeHtml(text)}</pre></details>`;

/** @param cells HTML */
const rowHtml = (cells: readonly string[], id?: string): string =>
  `<tr${id === undefined ? '' : ` id="${id}"`}>${cells.map((cell) => `<td>${cell}</td>`).join('')}</tr>`;

function tableHtml(headings: readonly string[], rows: readonly string[]): string {
  const head = headings.map((heading) => `<th>${escapeHtml(heading)}</th>`).join('');
  return `<div class="scrolls" tabindex="0"><table>\n<tr>${head}</tr>\n${rows.join('\n')}\n</table></div>`;
}
