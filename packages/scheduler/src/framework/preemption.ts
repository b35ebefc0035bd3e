// Upstream: pkg/scheduler/framework/preemption/preemption.go and
// pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go.
import { getCondition, type LabelFilter, labelsMatch } from '@wherry/api';
import { type CheckAt, firstRefusal, prepareFilters, type Refused } from './cycle.ts';
import { histogram } from './fit-error.ts';
import type { ClusterView, FilterPlugin, PreemptionLimits, Refusal } from './plugin.ts';
import type { PodInfo } from './pod-info.ts';

const NO_VICTIMS = 'No preemption victims found for incoming pod';
const NOT_HELPFUL = 'Preemption is not helpful for scheduling';

/** The fields of a PodDisruptionBudget that preemption reads. */
export interface Budget {
  readonly namespace: string;
  readonly filter: LabelFilter;
  readonly disruptionsAllowed: number;
  /** The names in status.disruptedPods, which the budget has already counted. */
  readonly disrupted: ReadonlySet<string>;
}

export type Preemption = (Candidate & { readonly kind: 'evict' }) | NoPreemption;

export interface NoPreemption {
  readonly kind: 'none';
  readonly message: string;
  readonly isEligible: boolean;
}

/** A node, and the pods to evict from it. */
export interface Candidate {
  readonly nodeName: string;
  /** The most important victim comes first. */
  readonly victims: readonly PodInfo[];
  readonly budgetViolations: number;
}

export interface PreemptionRequest {
  readonly pod: PodInfo;
  readonly refused: Refused;
  readonly view: ClusterView;
  readonly filters: readonly FilterPlugin[];
  readonly budgets: readonly Budget[];
  readonly limits: PreemptionLimits;
  /** Takes nominated pods into account, as in a scheduling attempt. */
  readonly checkAt?: CheckAt;
  /** Chooses the offset among `count` nodes at which the search starts. */
  readonly startOf: (count: number) => number;
}

/** Chooses the node and the lower-priority victims whose eviction lets the pod fit at the least cost. */
export function planPreemption(request: PreemptionRequest): Preemption {
  const found = findCandidates(request);
  return 'kind' in found ? found : chooseCandidate(found);
}

/** Finds nodes on which evictions would let the pod fit, up to the profile's limits. */
export function findCandidates(request: PreemptionRequest): readonly Candidate[] | NoPreemption {
  const ineligible = whyIneligible(request);
  if (ineligible !== undefined) {
    return { kind: 'none', isEligible: false, message: `preemption: ${ineligible}` };
  }
  const { refused } = request;
  const rows = [...refused.refusals].filter(([, refusal]) => refusal.resolvable).map(([row]) => row);
  const counts = new Map<string, number>();
  const count = (reason: string, nodes = 1): void => {
    if (nodes > 0) {
      counts.set(reason, (counts.get(reason) ?? 0) + nodes);
    }
  };
  count(NOT_HELPFUL, refused.allNodes - rows.length);
  const { minCandidateNodesPercentage, minCandidateNodesAbsolute } = request.limits;
  const wanted = Math.max(minCandidateNodesAbsolute, Math.floor((rows.length * minCandidateNodesPercentage) / 100));
  const candidates: Candidate[] = [];
  const start = rows.length === 0 ? 0 : request.startOf(rows.length);
  for (let index = 0; index < rows.length; index++) {
    // Stop at the limit, unless every candidate so far violates a PodDisruptionBudget.
    if (candidates.length >= wanted && candidates.some(({ budgetViolations }) => budgetViolations === 0)) {
      break;
    }
    const tried = selectVictims(request, rows[(start + index) % rows.length] ?? -1);
    if ('victims' in tried) {
      candidates.push(tried);
    } else {
      for (const reason of tried.reasons) {
        count(reason);
      }
    }
  }
  if (candidates.length > 0) {
    return candidates;
  }
  const nodes = `preemption: 0/${refused.allNodes} nodes are available: ${histogram(counts)}.`;
  return { kind: 'none', isEligible: true, message: nodes };
}

export function chooseCandidate(candidates: readonly Candidate[]): Preemption {
  const [first, ...others] = candidates;
  if (first === undefined) {
    return {
      kind: 'none',
      isEligible: true,
      message: 'preemption: no candidate node for preemption',
    };
  }
  return { kind: 'evict', ...others.reduce((chosen, next) => (isBetter(next, chosen) ? next : chosen), first) };
}

function whyIneligible({ pod, refused, view }: PreemptionRequest): string | undefined {
  if (pod.pod.spec?.preemptionPolicy === 'Never') {
    return 'not eligible due to preemptionPolicy=Never.';
  }
  const nominated = pod.pod.status?.nominatedNodeName ?? '';
  const row = nominated === '' ? undefined : view.table.rowOf(nominated);
  if (row === undefined || refused.refusals.get(row)?.resolvable === false) {
    return undefined;
  }
  for (const other of view.table.pods[row]?.values() ?? []) {
    if (other.priority < pod.priority && other.terminating && isPreempted(other)) {
      return 'not eligible due to a terminating pod on the nominated node.';
    }
  }
  return undefined;
}

function isPreempted({ pod }: PodInfo): boolean {
  const condition = getCondition(pod.status?.conditions, 'DisruptionTarget');
  return condition?.status === 'True' && condition.reason === 'PreemptionByScheduler';
}

/** Finds the victims on one node (upstream's SelectVictimsOnNode). It modifies the node table and restores it. */
function selectVictims(request: PreemptionRequest, row: number): Candidate | { readonly reasons: readonly string[] } {
  const { pod, view, filters, budgets, checkAt = ({ checks }, at) => firstRefusal(checks, at) } = request;
  const { table } = view;
  const name = table.names[row] ?? '';
  const lowerPriority = [...(table.pods[row]?.values() ?? [])].filter(({ priority }) => priority < pod.priority);
  if (lowerPriority.length === 0) {
    return { reasons: [NO_VICTIMS] };
  }
  const check = (): Refusal | undefined => checkAt(prepareFilters(pod, filters, view), row);
  for (const victim of lowerPriority) {
    table.removePod(victim.key, name);
  }
  const gone = new Set(lowerPriority);
  try {
    const refusal = check();
    if (refusal !== undefined) {
      return { reasons: refusal.reasons };
    }
    lowerPriority.sort(moreImportantFirst);
    const { violating, nonViolating } = splitByBudgets(lowerPriority, budgets);
    // Reprieve as many pods as possible, starting with those whose eviction would violate a budget.
    for (const victim of [...violating, ...nonViolating]) {
      table.addPod(victim, name);
      gone.delete(victim);
      if (check() === undefined) {
        continue;
      }
      table.removePod(victim.key, name);
      gone.add(victim);
    }
    const budgetViolations = violating.filter((victim) => gone.has(victim)).length;
    return { nodeName: name, victims: lowerPriority.filter((victim) => gone.has(victim)), budgetViolations };
  } finally {
    for (const victim of gone) {
      table.addPod(victim, name);
    }
  }
}

/** Each eviction uses up one disruption of every budget that covers the pod. */
function splitByBudgets(
  pods: readonly PodInfo[],
  budgets: readonly Budget[],
): { readonly violating: readonly PodInfo[]; readonly nonViolating: readonly PodInfo[] } {
  const left = budgets.map(({ disruptionsAllowed }) => disruptionsAllowed);
  const violating = new Set<PodInfo>();
  // As upstream, no budget covers a pod without labels, and an empty selector covers no pod.
  for (const pod of pods.filter(({ labels }) => Object.keys(labels ?? {}).length > 0)) {
    budgets.forEach((budget, index) => {
      if (budget.filter.requirements.length === 0) {
        return;
      }
      const covers = budget.namespace === pod.namespace && labelsMatch(budget.filter, pod.labels);
      if (!covers || budget.disrupted.has(pod.pod.metadata.name)) {
        return;
      }
      left[index] = (left[index] ?? 0) - 1;
      if ((left[index] ?? 0) < 0) {
        violating.add(pod);
      }
    });
  }
  return { violating: [...violating], nonViolating: pods.filter((pod) => !violating.has(pod)) };
}

/**
 * Upstream's order: fewest budget violations, lowest top priority, lowest priority sum, fewest victims, latest start.
 */
function isBetter(a: Candidate, b: Candidate): boolean {
  const first = ({ victims }: Candidate): number => victims[0]?.priority ?? Number.NEGATIVE_INFINITY;
  // Offset priorities to be positive, so that more victims with negative priority never cost less.
  const sum = ({ victims }: Candidate): number =>
    victims.reduce((total, { priority }) => total + priority + 2 ** 31, 0);
  const differences = [
    a.budgetViolations - b.budgetViolations,
    first(a) - first(b),
    sum(a) - sum(b),
    a.victims.length - b.victims.length,
    earliestStart(b) - earliestStart(a),
  ];
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}

/** The earliest start time among the victims with the highest priority. */
function earliestStart({ victims }: Candidate): number {
  const highest = victims[0]?.priority;
  return Math.min(...victims.filter(({ priority }) => priority === highest).map(startOf));
}

function moreImportantFirst(a: PodInfo, b: PodInfo): number {
  return b.priority - a.priority || startOf(a) - startOf(b);
}

function startOf({ pod }: PodInfo): number {
  const start = pod.status?.startTime;
  // A pod that has not started sorts as the youngest. The value is finite, so that differences are never NaN.
  return start === undefined ? Number.MAX_SAFE_INTEGER : Date.parse(start);
}
