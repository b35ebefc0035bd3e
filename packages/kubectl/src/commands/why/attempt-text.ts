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
export function attemptText(attempt: PlacementAttempt, ago: string, showAll: boolean): readonly string[] {
  const rowsMax = showAll ? Number.POSITIVE_INFINITY : ROWS_MAX;
  const { schedulerName, attempt: count, durationMs } = attempt;
  return [
    `Attempt ${count}, ${ago} ago, by ${schedulerName} in ${durationMs.toFixed(1)} ms: ${describeOutcome(attempt)}`,
    ...scoreRows(attempt, rowsMax),
    ...refusalRows(attempt, rowsMax),
  ];
}

function describeOutcome({ nodeName, nodes, preemption, waitsFor }: PlacementAttempt): string {
  if (waitsFor !== undefined) return `no node was tried: ${waitsFor}`;
  if (nodeName !== undefined) {
    if (nodes.evaluated === 1 && nodes.all > 1) return `${nodeName}, the only candidate node`;
    const seen = nodes.evaluated < nodes.all ? `, of ${nodes.evaluated} evaluated` : '';
    if (nodes.feasible === 1) return `${nodeName}, the only node that fits${seen}`;
    return `${nodeName}, the best of ${nodes.feasible} nodes that fit${seen}`;
  }
  // The reasons are already in the pod's condition and events.
  const none = nodes.all === 0 ? 'there are no nodes' : `none of ${nodes.all} nodes can take it`;
  if (preemption === undefined) return none;
  const { victims, nodeName: nominated } = preemption;
  return `${none}; it preempts ${victims.join(', ')} on ${nominated}`;
}

function scoreRows({ scores, nodeName }: PlacementAttempt, rowsMax: number): readonly string[] {
  if (scores === undefined) return [];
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
  return ['', ...indented([header, ...rows]), ...omittedNote(best.length - rows.length, 'that fit')];
}

function refusalRows({ refusals }: PlacementAttempt, rowsMax: number): readonly string[] {
  if (refusals.length === 0) return [];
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
    ...omittedNote(refusals.length - rows.length, 'that refuse'),
  ];
}

const indented = (rows: readonly (readonly string[])[]): readonly string[] =>
  alignColumns(rows).map((line) => `  ${line}`);

const omittedNote = (count: number, what: string): readonly string[] =>
  count > 0 ? [`  … and ${count} more nodes ${what} (--all shows them)`] : [];
