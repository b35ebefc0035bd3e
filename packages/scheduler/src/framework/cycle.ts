// Chooses the node for one pod. Start at `SchedulingCycle.attempt`.
//
// The problem. A pod has requirements (room, tolerations, volumes) and preferences (an empty node, another zone than
// its siblings). There are many kinds of both, users configure them, and a cluster may have thousands of nodes.
//
// The idea. Two steps, each a list of plugins. Filters remove the nodes on which the pod cannot run. Scores rank the
// others, each from 0 to 100 times its weight, and the highest sum wins. A plugin prepares once for each pod, and is
// then asked about each node, which it knows as a row of the node table. A large cluster is searched only until enough
// nodes fit.
//
// The invariant. No score outweighs a filter, and a pod is refused only if no node can take it. Each refusal names its
// plugin: that gives the event "0/3 nodes are available: …", and tells the queue which changes are worth another
// attempt.
//
// Filters count requests, not usage, and only now: nothing moves a pod when its node stops fitting. The lab checks each
// binding as `pods-fit-nodes`, and `wherry lab run preemption` shows a pod for which no node is left.
//
// Upstream: pkg/scheduler/schedule_one.go, schedulePod.

import type { Batch, Turn } from './batch.ts';
import type { Check, ClusterView, Explain, FilterPlugin, Numbers, Profile, Refusal } from './plugin.ts';
import type { PodInfo } from './pod-info.ts';
import { type Ranking, rank } from './ranking.ts';

/** Smaller clusters are searched completely; in larger ones the search finds at least this many feasible nodes. */
const FEASIBLE_MIN = 100;
const FEASIBLE_PERCENT_MIN = 5;

/** The per-node results of filtering (upstream's Diagnosis). */
interface Diagnosis {
  /** The keys are the rows of the nodes. */
  readonly refusals: ReadonlyMap<number, Refusal>;
  /** The details of a refusal. Valid only until nodes or pods change. */
  readonly explain: (row: number, refusal: Refusal) => Numbers | undefined;
}

/** The result of one scheduling attempt. */
export type Attempt =
  | (Diagnosis & {
      readonly kind: 'placed';
      readonly nodeName: string;
      readonly row: number;
      readonly score: number;
      /** The number of nodes that were filtered, and the number that passed. */
      readonly evaluated: number;
      readonly feasible: number;
      /** Undefined if only one node was feasible. */
      readonly ranking: Ranking | undefined;
    })
  | (Diagnosis & {
      readonly kind: 'refused';
      readonly allNodes: number;
      /** The refusal that applies to the nodes missing from `refusals`. */
      readonly defaultRefusal: Refusal | undefined;
      /** The message of a plugin that rejected the pod before any node was filtered. */
      readonly preFilterMessage: string | undefined;
      readonly plugins: ReadonlySet<string>;
    });

export type Placed = Extract<Attempt, { kind: 'placed' }>;
export type Refused = Extract<Attempt, { kind: 'refused' }>;

/**
 * The number of feasible nodes at which the search stops (upstream's numFeasibleNodesToFind).
 * @param percent percentageOfNodesToScore; 0 chooses a percentage that falls as the cluster grows
 */
export function feasibleNodesToFind(allNodes: number, percent = 0): number {
  if (allNodes < FEASIBLE_MIN) {
    return allNodes;
  }
  const share = percent > 0 ? percent : Math.max(FEASIBLE_PERCENT_MIN, 50 - Math.floor(allNodes / 125));
  return Math.min(allNodes, Math.max(FEASIBLE_MIN, Math.floor((allNodes * share) / 100)));
}

export interface PreparedFilters {
  readonly checks: readonly Check[];
  /** The keys are the names of plugins. */
  readonly explanations: ReadonlyMap<string, Explain>;
  /** The only nodes to consider; undefined for all. */
  readonly nodeNames: ReadonlySet<string> | undefined;
  /** The plugins that excluded the nodes outside `nodeNames`. */
  readonly restrictedBy: readonly string[];
  /** Set if a plugin rejected the pod for all nodes. */
  readonly refusal: Refusal | undefined;
}

export function prepareFilters(pod: PodInfo, filters: readonly FilterPlugin[], view: ClusterView): PreparedFilters {
  const checks: Check[] = [];
  const explanations = new Map<string, Explain>();
  const restrictedBy: string[] = [];
  let nodeNames: ReadonlySet<string> | undefined;
  for (const filter of filters) {
    const prepared = filter.prepare(pod, view);
    if (prepared.kind === 'skip') {
      continue;
    }
    if (prepared.kind === 'refuse') {
      const refusal: Refusal = { plugin: filter.name, reasons: [prepared.message], resolvable: false };
      return { checks: [() => refusal], explanations, nodeNames, restrictedBy, refusal };
    }
    checks.push(prepared.check);
    if (prepared.kind === 'check' && prepared.explain !== undefined) {
      explanations.set(filter.name, prepared.explain);
    }
    if (prepared.kind !== 'only') {
      continue;
    }
    restrictedBy.push(filter.name);
    nodeNames = nodeNames === undefined ? prepared.nodeNames : intersection(nodeNames, prepared.nodeNames);
  }
  return { checks, explanations, nodeNames, restrictedBy, refusal: undefined };
}

function intersection(a: ReadonlySet<string>, b: ReadonlySet<string>): ReadonlySet<string> {
  return new Set([...a].filter((name) => b.has(name)));
}

export function firstRefusal(checks: readonly Check[], row: number): Refusal | undefined {
  for (const check of checks) {
    const refusal = check(row);
    if (refusal !== undefined) {
      return refusal;
    }
  }
  return undefined;
}

const NOTHING = new Int32Array();

/** Filters one node, taking the pods nominated to it into account. */
export type CheckAt = (prepared: PreparedFilters, row: number) => Refusal | undefined;

/** Called when the work that upstream does at one of its extension points has ended. */
export type OnPoint = (
  point: 'Sign' | 'PreFilter' | 'Filter' | 'PostFilter' | 'Score' | 'Reserve' | 'PreBind' | 'Bind' | 'Unreserve',
  status: 'Success' | 'Error' | 'Unschedulable' | 'UnschedulableAndUnresolvable',
) => void;

/** The feasible nodes, before scoring. */
export interface Search extends Diagnosis {
  readonly prepared: PreparedFilters;
  readonly rows: Int32Array;
}

export interface InBatch {
  readonly batch: Batch;
  readonly turn: Turn;
  readonly checkAt: CheckAt;
  readonly onPoint?: OnPoint;
}

export class SchedulingCycle {
  readonly profile: Profile;
  readonly #breakTie: (count: number) => number;
  /** Each search starts where the last one ended, so that all nodes get their turn. */
  #nextStart = 0;

  /** @param breakTie picks one of `count` nodes with the best score */
  constructor(profile: Profile, breakTie: (count: number) => number) {
    this.profile = profile;
    this.#breakTie = breakTie;
  }

  /** The attempt of a pod that a plugin holds back before any node is tried; undefined if none does. */
  heldBack(pod: PodInfo, view: ClusterView): Refused | undefined {
    for (const filter of this.profile.filters) {
      const message = filter.waitsFor?.(pod, view);
      if (message === undefined) {
        continue;
      }
      const refusal = { plugin: filter.name, reasons: [message], resolvable: false };
      const prepared = { ...prepareFilters(pod, [], view), refusal };
      return refused({ prepared, refusals: new Map(), explain: explainer(prepared) }, view);
    }
    return undefined;
  }

  attempt(pod: PodInfo, view: ClusterView, checkAt?: CheckAt, onPoint?: OnPoint): Attempt {
    const search = this.search(pod, view, checkAt, onPoint);
    if (search.rows.length === 0) {
      return refused(search, view);
    }
    const placed = this.choose(pod, view, search);
    if (placed.ranking !== undefined) {
      onPoint?.('Score', 'Success');
    }
    return placed;
  }

  /** Like `attempt`, but begins with the nodes that fitted the previous pod, if that was equal. */
  attemptInBatch(pod: PodInfo, view: ClusterView, { batch, turn, checkAt, onPoint }: InBatch): Attempt {
    const hint = batch.hint(turn);
    const hinted = hint && this.recheck(pod, view, hint, checkAt);
    if (hinted !== undefined && hinted.rows.length > 0) {
      batch.hintUsed(turn);
      return this.choose(pod, view, hinted);
    }
    const attempt = this.attempt(pod, view, checkAt, onPoint);
    if (attempt.kind === 'placed') {
      const names = () => new Set(Array.from(attempt.ranking?.rows ?? [], (row) => view.table.names[row] ?? ''));
      batch.searched(turn, attempt.feasible, names);
    }
    return attempt;
  }

  /** Finds feasible nodes, up to `feasibleNodesToFind`. */
  search(pod: PodInfo, view: ClusterView, checkAt?: CheckAt, onPoint?: OnPoint): Search {
    const prepared = prepareFilters(pod, this.profile.filters, view);
    onPoint?.('PreFilter', prepared.refusal === undefined ? 'Success' : 'UnschedulableAndUnresolvable');
    if (prepared.refusal !== undefined) {
      return { prepared, rows: NOTHING, refusals: new Map(), explain: explainer(prepared) };
    }
    const check = (row: number): Refusal | undefined =>
      checkAt === undefined ? firstRefusal(prepared.checks, row) : checkAt(prepared, row);
    const nominated = nominatedRow(pod, view, check);
    const refusals = new Map<number, Refusal>();
    const rows =
      nominated === undefined ? this.#findFeasible(prepared, view, check, refusals) : Int32Array.of(nominated);
    onPoint?.('Filter', 'Success');
    return { prepared, rows, refusals, explain: explainer(prepared) };
  }

  /** Filters previously feasible nodes again. */
  recheck(pod: PodInfo, view: ClusterView, nodeNames: ReadonlySet<string>, checkAt: CheckAt): Search {
    const prepared = prepareFilters(pod, this.profile.filters, view);
    const refusals = new Map<number, Refusal>();
    const rows = rowsOf(nodeNames, view.table).filter((row) => {
      const refusal = checkAt(prepared, row);
      if (refusal !== undefined) {
        refusals.set(row, refusal);
      }
      return refusal === undefined;
    });
    return { prepared, rows, refusals, explain: explainer(prepared) };
  }

  /**
   * Scores the feasible nodes and picks the best.
   * @param search must have at least one row
   */
  choose(pod: PodInfo, view: ClusterView, search: Search, extra?: (nodeName: string) => number): Placed {
    const { rows, refusals, explain } = search;
    const ranking = rows.length === 1 ? undefined : rank(this.profile.scores, pod, view, rows, extra);
    const best = ranking === undefined ? { row: rows[0] ?? -1, score: 0 } : this.#best(ranking);
    return {
      kind: 'placed',
      nodeName: view.table.names[best.row] ?? '',
      row: best.row,
      score: best.score,
      evaluated: rows.length + refusals.size,
      feasible: rows.length,
      ranking,
      refusals,
      explain,
    };
  }

  #findFeasible(
    { nodeNames }: PreparedFilters,
    { table }: ClusterView,
    check: (row: number) => Refusal | undefined,
    refusals: Map<number, Refusal>,
  ): Int32Array {
    const all = nodeNames === undefined ? table.order : rowsOf(nodeNames, table);
    const found = new Int32Array(feasibleNodesToFind(all.length, this.profile.percentageOfNodesToScore));
    let count = 0;
    let visited = 0;
    for (; visited < all.length && count < found.length; visited++) {
      const row = all[(this.#nextStart + visited) % all.length] ?? -1;
      const refusal = check(row);
      if (refusal === undefined) {
        found[count++] = row;
      } else {
        refusals.set(row, refusal);
      }
      if (refusal?.isError) {
        return NOTHING;
      }
    }
    if (table.order.length > 0) {
      this.#nextStart = (this.#nextStart + visited) % table.order.length;
    }
    return found.subarray(0, count);
  }

  #best({ rows, totals }: Ranking): { readonly row: number; readonly score: number } {
    let best = Number.NEGATIVE_INFINITY;
    let ties: number[] = [];
    for (let index = 0; index < rows.length; index++) {
      const total = totals[index] ?? 0;
      if (total < best) {
        continue;
      }
      if (total > best) {
        best = total;
        ties = [];
      }
      ties.push(rows[index] ?? -1);
    }
    const chosen = ties.length === 1 ? 0 : this.#breakTie(ties.length);
    return { row: ties[chosen] ?? -1, score: best };
  }
}

/** The pod's nominated node is tried first; if it is feasible, no other node is considered. */
function nominatedRow(
  pod: PodInfo,
  { table }: ClusterView,
  check: (row: number) => Refusal | undefined,
): number | undefined {
  const name = pod.pod.status?.nominatedNodeName ?? '';
  const row = name === '' ? undefined : table.rowOf(name);
  return row !== undefined && check(row) === undefined ? row : undefined;
}

function rowsOf(names: ReadonlySet<string>, table: ClusterView['table']): Int32Array {
  return Int32Array.from([...names].map((name) => table.rowOf(name)).filter((row) => row !== undefined));
}

function explainer({ explanations }: PreparedFilters): Diagnosis['explain'] {
  return (row, refusal) => {
    const numbers = explanations.get(refusal.plugin)?.(row);
    return numbers?.length === 0 ? 'its resources are reserved for nominated pods' : numbers;
  };
}

export function refused({ prepared, refusals, explain }: Omit<Search, 'rows'>, { table }: ClusterView): Refused {
  const { nodeNames, restrictedBy, refusal } = prepared;
  const allNodes = table.order.length;
  if (refusal !== undefined) {
    const preFilterMessage = refusal.reasons.join(', ');
    return {
      kind: 'refused',
      allNodes,
      refusals,
      explain,
      defaultRefusal: refusal,
      preFilterMessage,
      plugins: new Set([refusal.plugin]),
    };
  }

  const defaultRefusal: Refusal | undefined =
    nodeNames === undefined
      ? undefined
      : {
          plugin: restrictedBy.join(),
          reasons: [`node(s) didn't satisfy plugin(s) [${restrictedBy.join(' ')}]`],
          resolvable: false,
        };
  const plugins = new Set([...restrictedBy, ...[...refusals.values()].map(({ plugin }) => plugin)]);
  return { kind: 'refused', allNodes, refusals, explain, defaultRefusal, preFilterMessage: undefined, plugins };
}
