import type { Attempt } from '../framework/cycle.ts';
import type { ClusterView, Numbers } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';

/** Refused nodes whose numbers are written down; beyond, the reasons alone must do. */
const NUMBERS_MAX = 1_000;

/** What an attempt came to, as `wherry why` shows it. */
export interface AttemptRecord {
  /** `namespace/name`. */
  readonly pod: string;
  readonly uid: string;
  readonly schedulerName: string;
  /** When it was decided. */
  readonly time: string;
  /** The pod's how manieth. */
  readonly attempt: number;
  readonly durationMs: number;
  readonly result: 'scheduled' | 'unschedulable';
  /** The node it got. */
  readonly nodeName?: string;
  /** Upstream's words for why it got none. */
  readonly message?: string;
  readonly nodes: { readonly all: number; readonly evaluated: number; readonly feasible: number };
  readonly refusals: readonly NodeRefusal[];
  /** Undefined when there was nothing to choose. */
  readonly scores?: NodeScores;
  readonly preemption?: { readonly nodeName: string; readonly victims: readonly string[] };
}

export interface NodeRefusal {
  readonly node: string;
  readonly plugin: string;
  readonly reasons: readonly string[];
  readonly numbers?: Numbers;
}

/** Columns, for a large cluster has many rows. */
export interface NodeScores {
  readonly nodes: readonly string[];
  readonly totals: ArrayLike<number>;
  readonly plugins: readonly {
    readonly name: string;
    readonly weight: number;
    /** Before the weight, 0…100. */
    readonly scores: ArrayLike<number>;
  }[];
}

export interface AttemptFacts {
  readonly info: PodInfo;
  readonly attempt: Attempt;
  readonly count: number;
  readonly time: string;
  readonly durationMs: number;
  readonly message?: string;
  readonly preemption?: NonNullable<AttemptRecord['preemption']>;
}

/** Must be called before anything else happens to the cluster's view: numbers are read from it. */
export function recordOf(facts: AttemptFacts, { table }: ClusterView): AttemptRecord {
  const { info, attempt, count, time, durationMs, message, preemption } = facts;
  const nodeOf = (row: number): string => table.names[row] ?? '';
  const refusals: NodeRefusal[] = [];
  for (const [row, refusal] of attempt.refusals) {
    const numbers = refusals.length < NUMBERS_MAX ? attempt.explain(row, refusal) : undefined;
    const { plugin, reasons } = refusal;
    refusals.push({ node: nodeOf(row), plugin, reasons, ...(numbers !== undefined && { numbers }) });
  }
  const base = {
    pod: info.key,
    uid: info.uid,
    schedulerName: info.schedulerName,
    time,
    attempt: count,
    durationMs,
    ...(message !== undefined && { message }),
    ...(preemption !== undefined && { preemption }),
    refusals,
  };
  const all = table.order.length;
  if (attempt.kind === 'refused') {
    return { ...base, result: 'unschedulable', nodes: { all, evaluated: refusals.length, feasible: 0 } };
  }
  const { nodeName, evaluated, feasible, ranking } = attempt;
  const placed = { ...base, result: 'scheduled', nodeName, nodes: { all, evaluated, feasible } } as const;
  if (ranking === undefined) return placed;
  const plugins = ranking.by.map(({ plugin, weight, scores }) => ({ name: plugin, weight, scores }));
  const nodes = new Array<string>(feasible);
  for (let index = 0; index < feasible; index++) nodes[index] = nodeOf(ranking.rows[index] ?? -1);
  return { ...placed, scores: { nodes, totals: ranking.totals, plugins } };
}
