import type { Attempt } from '../framework/cycle.ts';
import type { ClusterView, Numbers, Refusal } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';

/** Details are recorded for this many rejected nodes; further ones get only their reasons. */
const NUMBERS_MAX = 1_000;

/** The outcome of a scheduling attempt, as served by /attempts and shown by `wherry why`. */
export interface AttemptRecord {
  /** `namespace/name`. */
  readonly pod: string;
  readonly uid: string;
  readonly schedulerName: string;
  /** The time in RFC 3339 format. */
  readonly time: string;
  /** The number of this attempt for the pod, from 1. */
  readonly attempt: number;
  readonly durationMs: number;
  readonly result: 'scheduled' | 'unschedulable';
  /** The chosen node. */
  readonly nodeName?: string;
  /** Upstream's FitError message, if no node fits. */
  readonly message?: string;
  /** What the pod waits for, if no node was tried. */
  readonly waitsFor?: string;
  readonly nodes: { readonly all: number; readonly evaluated: number; readonly feasible: number };
  readonly refusals: NodeRefusals;
  /** Undefined unless several nodes were feasible. */
  readonly scores?: NodeScores;
  readonly preemption?: { readonly nodeName: string; readonly victims: readonly string[] };
}

/** Stored by column, like the scores: with an object for each node, records were half of the scheduler's old garbage. */
export interface NodeRefusals {
  readonly nodes: readonly string[];
  readonly causes: readonly Refusal[];
  /** Only the first `NUMBERS_MAX` nodes have numbers. */
  readonly numbers: readonly (Numbers | undefined)[];
}

export interface NodeScores {
  readonly nodes: readonly string[];
  readonly totals: ArrayLike<number>;
  readonly plugins: readonly {
    readonly name: string;
    readonly weight: number;
    /** 0…100, before weighting. */
    readonly scores: ArrayLike<number>;
  }[];
}

export interface AttemptInput {
  readonly info: PodInfo;
  readonly attempt: Attempt;
  readonly count: number;
  readonly time: string;
  readonly durationMs: number;
  readonly message?: string;
  readonly waitsFor?: string | undefined;
  readonly preemption?: NonNullable<AttemptRecord['preemption']>;
}

/** Call this before the cluster view changes, because the details are read from it. */
export function buildRecord(input: AttemptInput, { table }: ClusterView): AttemptRecord {
  const { info, attempt, count, time, durationMs, message, waitsFor, preemption } = input;
  const nodeOf = (row: number): string => table.names[row] ?? '';
  const rows = [...attempt.refusals.keys()];
  const causes = [...attempt.refusals.values()];
  const numbers = causes.slice(0, NUMBERS_MAX).map((cause, index) => attempt.explain(rows[index] ?? -1, cause));
  const refusals = { nodes: rows.map(nodeOf), causes, numbers };
  const base = {
    pod: info.key,
    uid: info.uid,
    schedulerName: info.schedulerName,
    time,
    attempt: count,
    durationMs,
    ...(message !== undefined && { message }),
    ...(waitsFor !== undefined && { waitsFor }),
    ...(preemption !== undefined && { preemption }),
    refusals,
  };
  const all = table.order.length;
  if (attempt.kind === 'refused') {
    return { ...base, result: 'unschedulable', nodes: { all, evaluated: rows.length, feasible: 0 } };
  }
  const { nodeName, evaluated, feasible, ranking } = attempt;
  const placed = { ...base, result: 'scheduled', nodeName, nodes: { all, evaluated, feasible } } as const;
  if (ranking === undefined) {
    return placed;
  }
  const plugins = ranking.by.map(({ plugin, weight, scores }) => ({ name: plugin, weight, scores }));
  const nodes = new Array<string>(feasible);
  for (let index = 0; index < feasible; index++) {
    nodes[index] = nodeOf(ranking.rows[index] ?? -1);
  }
  return { ...placed, scores: { nodes, totals: ranking.totals, plugins } };
}
