// What a run and a study print about the workloads of a user's manifests.
import { table, wrapAfter } from '@wherry/kubectl';
import type { WorkloadTable } from '@wherry/lab';

/** @param width undefined for a pipe, in which no line is wrapped */
export function workloadsText(workloads: WorkloadTable, width?: number): string {
  const { hazards = [], title, headings, rows, causes, assumptions, verdict = [] } = workloads;
  const cells = table(
    headings.map((heading) => heading.toUpperCase()),
    rows,
  );
  const parts = [
    listText(['Hazards', workloads.values, 'the worst first'].filter(Boolean).join(', '), hazards, width),
    `${title}\n${cells.replace(/^/gm, '  ')}`,
    listText('Why', causes, width),
    listText('What was assumed or left out', assumptions, width),
    verdict.length > 1 ? listText(verdict[0] ?? '', verdict.slice(1), width) : verdict.join(),
  ];
  return parts.filter(Boolean).join('\n\n');
}

/** Empty without items. The manifests' text has no control character in it. */
export function listText(heading: string, items: readonly string[], width: number | undefined): string {
  const lines = items
    .map((item) => item.replace(/\p{Cc}/gu, ' '))
    .map((item) => (width === undefined ? `  • ${item}` : wrapAfter('  • ', item, width)));
  return items.length === 0 ? '' : [heading, ...lines].join('\n');
}
