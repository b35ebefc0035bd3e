import { getCondition, type Node, type NodeCondition, type Taint } from '@wherry/api';
import { type Health, unknownConditions } from './health.ts';

export const NOT_READY = 'node.kubernetes.io/not-ready';
export const UNREACHABLE = 'node.kubernetes.io/unreachable';

/** The conditions that cause a NoSchedule taint. */
const NO_SCHEDULE: readonly (readonly [type: string, status: string, taint: string])[] = [
  ['Ready', 'False', NOT_READY],
  ['Ready', 'Unknown', UNREACHABLE],
  ['MemoryPressure', 'True', 'node.kubernetes.io/memory-pressure'],
  ['DiskPressure', 'True', 'node.kubernetes.io/disk-pressure'],
  ['NetworkUnavailable', 'True', 'node.kubernetes.io/network-unavailable'],
  ['PIDPressure', 'True', 'node.kubernetes.io/pid-pressure'],
];
const UNSCHEDULABLE = 'node.kubernetes.io/unschedulable';
/** NoSchedule taints that only this controller sets and removes. */
const MANAGED: ReadonlySet<string> = new Set([...NO_SCHEDULE.map(([, , taint]) => taint), UNSCHEDULABLE]);

export interface NodeInput {
  readonly node: Node;
  readonly health: Health;
  readonly monotonicMs: number;
  readonly now: string;
  readonly gracePeriodMs: number;
  readonly startupGracePeriodMs: number;
  /** All zones are down, so no pods are evicted. */
  readonly allDown: boolean;
  /** Upstream changes NoExecute taints only when its monitor checks the node. They stay as they are if this is set. */
  readonly isBetweenChecks?: boolean;
}

export interface NodePlan {
  /** Conditions to update if the grace period has passed without a heartbeat. */
  readonly conditions: readonly NodeCondition[];
  /** The node's taints under those conditions, without `eviction`. */
  readonly taints: readonly Taint[];
  /** The NoExecute taint to add when the zone's eviction rate allows. */
  readonly eviction: Taint | undefined;
  /** This plan changes Ready from True. Only then are the node's pods marked as not ready, and not after False. */
  readonly becameNotReady: boolean;
  readonly why: string;
}

export function planNode(input: NodeInput): NodePlan {
  const { node, health, monotonicMs, now } = input;
  const reported = getCondition(node.status?.conditions, 'Ready');
  const graceMs = reported === undefined ? input.startupGracePeriodMs : input.gracePeriodMs;
  const silentMs = monotonicMs - health.probedMs;
  const conditions = silentMs > graceMs ? unknownConditions(node, now) : [];
  const all = merge(node.status?.conditions ?? [], conditions);
  const ready = getCondition(all, 'Ready')?.status;
  const wanted = evictionTaint(ready, now);
  const taints = node.spec?.taints ?? [];
  const kept = input.isBetweenChecks ? taints : taints.filter((taint) => keepsNoExecute(taint, ready, input.allDown));
  const has = kept.some((taint) => taint.effect === 'NoExecute' && taint.key === wanted?.key);
  const isSwapLeft = input.isBetweenChecks === true && isBeingEvicted(kept);
  return {
    conditions,
    taints: withNoSchedule(kept, all, node.spec?.unschedulable === true, now),
    eviction: has || input.allDown || isSwapLeft ? undefined : wanted,
    becameNotReady: reported?.status === 'True' && ready !== 'True',
    why: conditions.length > 0 ? `no heartbeat for ${Math.round(silentMs)} ms` : `Ready is ${ready ?? 'not known'}`,
  };
}

function merge(conditions: readonly NodeCondition[], changed: readonly NodeCondition[]): readonly NodeCondition[] {
  const types = new Set(changed.map((condition) => condition.type));
  return [...conditions.filter((condition) => !types.has(condition.type)), ...changed];
}

function evictionTaint(ready: string | undefined, now: string): Taint | undefined {
  if (ready === undefined || ready === 'True') {
    return undefined;
  }
  return { key: ready === 'Unknown' ? UNREACHABLE : NOT_READY, effect: 'NoExecute', timeAdded: now };
}

/**
 * The not-ready and unreachable NoExecute taints are removed when the node is ready again or all zones are down.
 * Otherwise one is swapped for the other at once, because the node has already passed the zone's rate limit.
 */
function keepsNoExecute(taint: Taint, ready: string | undefined, allDown: boolean): boolean {
  if (taint.effect !== 'NoExecute' || (taint.key !== NOT_READY && taint.key !== UNREACHABLE)) {
    return true;
  }
  return ready !== 'True' && !allDown;
}

function withNoSchedule(
  taints: readonly Taint[],
  conditions: readonly NodeCondition[],
  unschedulable: boolean,
  now: string,
): readonly Taint[] {
  const wanted = new Set(unschedulable ? [UNSCHEDULABLE] : []);
  for (const [type, status, taint] of NO_SCHEDULE) {
    if (getCondition(conditions, type)?.status === status) {
      wanted.add(taint);
    }
  }
  const kept = taints.filter(({ effect, key }) => effect !== 'NoSchedule' || !MANAGED.has(key) || wanted.has(key));
  const present = new Set(kept.filter(({ effect }) => effect === 'NoSchedule').map(({ key }) => key));
  const missing = [...wanted].filter((key) => !present.has(key));
  const added = missing.map((key) => ({ key, effect: 'NoSchedule', timeAdded: now }));
  return added.length === 0 && kept.length === taints.length ? taints : [...kept, ...added];
}

/** Adds the NoExecute taint, replacing the not-ready or unreachable one if present. */
export function withEviction(taints: readonly Taint[], eviction: Taint): readonly Taint[] {
  const others = taints.filter(
    ({ effect, key }) => effect !== 'NoExecute' || (key !== NOT_READY && key !== UNREACHABLE),
  );
  return [...others, eviction];
}

/** Whether the node already has one of the two NoExecute taints; swapping them is not rate-limited. */
export function isBeingEvicted(taints: readonly Taint[]): boolean {
  return taints.some(({ effect, key }) => effect === 'NoExecute' && (key === NOT_READY || key === UNREACHABLE));
}

/** The deprecated `beta.kubernetes.io` labels that are missing or differ from their successors. */
export function betaLabels({ metadata }: Node): Readonly<Record<string, string>> {
  const labels: Record<string, string> = {};
  for (const key of ['kubernetes.io/os', 'kubernetes.io/arch']) {
    const value = metadata?.labels?.[key];
    if (value !== undefined && value !== metadata?.labels?.[`beta.${key}`]) {
      labels[`beta.${key}`] = value;
    }
  }
  return labels;
}

/** What the log calls the write of a node's taints and labels. */
export function verbOfWrite(before: readonly Taint[], after: readonly Taint[]): 'taint' | 'untaint' | 'label' {
  const isNew = ({ key, effect }: Taint) => !before.some((taint) => taint.key === key && taint.effect === effect);
  if (after.some(isNew)) {
    return 'taint';
  }
  return after.length < before.length ? 'untaint' : 'label';
}
