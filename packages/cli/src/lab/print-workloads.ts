// What a run and a study print about the workloads of a user's manifests.
import { table, wrapAfter } from '@wherry/kubectl';
import type { WorkloadTable } from '@wherry/lab';

/** @param width undefined for a pipe, in which no line is wrapped */
export function workloadsText({ title, headings, rows, causes, assumptions }: WorkloadTable, width?: number): string {
  const item = (text: string) => (width === undefined ? `  • ${text}` : wrapAfter('  • ', text, width));
  const list = (heading: string, items: readonly string[]) =>
    items.length === 0 ? [] : ['', heading, ...items.map(item)];
  const cells = table(
    headings.map((heading) => heading.toUpperCase()),
    rows,
  );
  return [
    title,
    cells.replace(/^/gm, '  '),
    ...list('Why', causes),
    ...list('What was assumed or left out', assumptions),
  ].join('\n');
}
