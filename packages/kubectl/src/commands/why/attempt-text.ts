import { counted } from '@wherry/formats';
import { alignColumns } from '../../printers/columns.ts';

/** One scheduling attempt, as served by the scheduler's `/attempts`. */
export interface PlacementAttempt {
  readonly pod: string;
  readonly uid: string;
  readonly schedulerName: string;
  readonly time: string;
  readonly attempt: number;
  readonly durationMs: number;
  readonly result: 'scheduled' | 'unschedulable';
  readonly nodeName?: string;
  readonly message?: string;
  readonly waitsFor?: string;
  readonly nodes: { readonly all: number; readonly evaluated: number; readonly feasible: number };
  readonly refusals: readonly {
    readonly node: string;
    readonly plugin: string;
    readonly reasons: readonly string[];
    readonly numbers?: string;
  }[];
  readonly scores?: {
    readonly nodes: readonly string[];
    readonly totals: readonly number[];
    readonly plugins: readonly {
      readonly name: string;
      readonly weight: number;
      readonly scores: readonly number[];
    }[];
  };
  readonly preemption?: { readonly nodeName: string; readonly victims: readonly string[] };
}

/** Further rows are only counted, unless --all is given. */
const ROWS_MAX = 12;

/** Formats an attempt: the outcome, the scores of feasible nodes, and why the others were filtered out. */
export function attemptText(
  attempt: PlacementAttempt,
  ago: string,
  showAll: boolean,
  width?: number,
): readonly string[] {
  const rowsMax = showAll ? Number.POSITIVE_INFINITY : ROWS_MAX;
  const { schedulerName, attempt: count, durationMs } = attempt;
  return [
    `Attempt ${count}, ${ago} ago, by ${schedulerName} in ${durationMs.toFixed(1)} ms: ${describeOutcome(attempt)}`,
    ...scoreRows(attempt, rowsMax, width),
    ...refusalRows(attempt, rowsMax),
  ];
}

function describeOutcome({ nodeName, nodes, preemption, waitsFor }: PlacementAttempt): string {
  if (waitsFor !== undefined) {
    return `no node was tried: ${waitsFor}`;
  }
  if (nodeName !== undefined) {
    if (nodes.evaluated === 1 && nodes.all > 1) {
      return `${nodeName}, the only candidate node`;
    }
    const seen = nodes.evaluated < nodes.all ? `, of ${nodes.evaluated} evaluated` : '';
    if (nodes.feasible === 1) {
      return `${nodeName}, the only node that fits${seen}`;
    }
    return `${nodeName}, the best of ${nodes.feasible} nodes that fit${seen}`;
  }
  // The reasons are already in the pod's condition and events.
  const refused = nodes.all === 1 ? 'the only node cannot take it' : `none of ${nodes.all} nodes can take it`;
  const none = nodes.all === 0 ? 'there are no nodes' : refused;
  if (preemption === undefined) {
    return none;
  }
  const { victims, nodeName: nominated } = preemption;
  return `${none}; it preempts ${victims.join(', ')} on ${nominated}`;
}

function scoreRows(
  { scores, nodeName }: PlacementAttempt,
  rowsMax: number,
  width = Number.POSITIVE_INFINITY,
): readonly string[] {
  if (scores === undefined) {
    return [];
  }
  const best = scores.totals
    .map((total, index) => ({ total, index, node: scores.nodes[index] ?? '' }))
    // On a tie, the chosen node comes first.
    .sort((a, b) => b.total - a.total || Number(b.node === nodeName) - Number(a.node === nodeName));
  const header = ['NODE', 'SCORE', ...scores.plugins.map(({ name, weight }) => `${name}×${weight}`)];
  const rows = best
    .slice(0, rowsMax)
    .map(({ total, index, node }) => [
      node,
      String(total),
      ...scores.plugins.map((plugin) => String(plugin.scores[index] ?? 0)),
    ]);
  const wide = indented([header, ...rows]);
  const fits = (lines: readonly string[]): boolean => lines.every((line) => line.length <= width);
  // The plugins' names are long, so a terminal has more room for a column for each node.
  const turned = indented(header.map((name, column) => [name, ...rows.map((row) => row[column] ?? '')]));
  const table = !fits(wide) && fits(turned) ? turned : wide;
  return ['', ...table, ...omittedNote(best.length - rows.length, 'fits', 'fit')];
}

function refusalRows({ refusals }: PlacementAttempt, rowsMax: number): readonly string[] {
  if (refusals.length === 0) {
    return [];
  }
  const rows = refusals
    .slice(0, rowsMax)
    .map(({ node, plugin, reasons, numbers }) => [
      node,
      plugin,
      reasons.join(', ') + (numbers === undefined ? '' : ` (${numbers})`),
    ]);
  return [
    '',
    ...indented([['NODE', 'REFUSED BY', 'REASON'], ...rows]),
    ...omittedNote(refusals.length - rows.length, 'refuses', 'refuse'),
  ];
}

const indented = (rows: readonly (readonly string[])[]): readonly string[] =>
  alignColumns(rows).map((line) => `  ${line}`);

function omittedNote(count: number, singular: string, plural: string): readonly string[] {
  const verb = count === 1 ? singular : plural;
  return count > 0 ? [`  … and ${counted(count, 'more node')} that ${verb} (--all shows them)`] : [];
}
