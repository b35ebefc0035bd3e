// What a run and a study print about the workloads of a user's manifests.
import { fitTable, wrapAfter } from '@wherry/kubectl';
import type { WorkloadTable } from '@wherry/lab';

/** @param width undefined for a pipe, in which no line is wrapped */
export function workloadsText(workloads: WorkloadTable, width?: number): string {
  const { hazards = [], title, headings, rows, causes, assumptions, verdict = [] } = workloads;
  const cells = fitTable(
    headings.map((heading) => heading.toUpperCase()),
    rows,
    width && width - 2,
  );
  const parts = [
    listText(['Hazards', workloads.values, 'the worst first'].filter(Boolean).join(', '), hazards, width),
    `${wrapAfter('', title, width ?? Infinity)}\n${cells.replace(/^/gm, '  ')}`,
    listText('Why', causes, width),
    listText('What was assumed or left out', assumptions, width),
    verdict.length > 1
      ? listText(verdict[0] ?? '', verdict.slice(1), width)
      : wrapAfter('', verdict.join(), width ?? Infinity),
  ];
  return parts.filter(Boolean).join('\n\n');
}

/** Returns an empty text if there are no items. Control characters from the manifests become spaces. */
export function listText(heading: string, items: readonly string[], width: number | undefined): string {
  const lines = items
    .map((item) => item.replace(/\p{Cc}/gu, ' '))
    .map((item) => (width === undefined ? `  • ${item}` : wrapAfter('  • ', item, width)));
  return items.length === 0 ? '' : [wrapAfter('', heading, width ?? Infinity), ...lines].join('\n');
}
