// The pages of `own-service`. The stories are in the reports of its runs.
import { describeValues } from '../experiments/parameters.ts';
import type { RunResult } from '../run/result.ts';
import { runWorkloadTables, type WorkloadChanges } from '../study/workload-tables.ts';
import type { NamedRun } from './compare.ts';
import { escapeHtml, type PageAssets, page } from './html-page.ts';
import { changesHtml, workloadsHtml } from './render-study.ts';

export function renderSurvey(result: RunResult, { css }: PageAssets): string {
  const { title, description, command, reports = [] } = result;
  const links = reports.map((each) => `<li><a href="${escapeHtml(each.file)}">${escapeHtml(each.title)}</a></li>`);
  const body = [
    `<h1>${escapeHtml(title)}</h1>`,
    ...runWorkloadTables(result).map(workloadsHtml),
    `<h2>Its runs, each with its story and timeline</h2><ol>${links.join('')}</ol>`,
    `<h2>How it works</h2>${description
      .split('\n\n')
      .map((text) => `<p>${escapeHtml(text)}</p>`)
      .join('')}`,
    `<h2>Run it again</h2><p><code>${escapeHtml(command)}</code></p>`,
  ];
  return page(`${title} · Wherry failure lab`, `<main>${body.join('\n')}</main>`, { css, scripts: [] });
}

export function renderSurveyChanges(changes: WorkloadChanges, both: readonly NamedRun[], { css }: PageAssets): string {
  const body = [
    changesHtml(changes),
    ...both.flatMap(({ name, result }) => [
      `<h2>${escapeHtml(name)}</h2><p class="soft">${escapeHtml(describeValues(result.parameters ?? {}))}</p>`,
      ...runWorkloadTables(result).map(workloadsHtml),
    ]),
  ];
  return page('Two runs · Wherry failure lab', `<main>${body.join('\n')}</main>`, { css, scripts: [] });
}
