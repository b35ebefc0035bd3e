// When the NoExecute taints of devices evict a pod, and what a DeviceTaintRule's status says of that.
// Upstream: pkg/controller/devicetainteviction/device_taint_eviction.go.
import {
  type Condition,
  claimOwnerProblem,
  claimReferences,
  type DeviceName,
  type DeviceRequestAllocationResult,
  type DeviceTaint,
  type DeviceTaintRule,
  isReservedFor,
  type Pod,
  type ResourceClaim,
  type ResourceSlice,
  ruleTaintsDevice,
  type Stored,
  tolerates,
} from '@wherry/api';
import { parseApiTime } from '@wherry/formats';

export interface Devices {
  claim(key: string): ResourceClaim | undefined;
  readonly slices: readonly ResourceSlice[];
  readonly rules: readonly Stored<DeviceTaintRule>[];
}

export interface Eviction {
  /** The time of the eviction, on the wall clock. */
  readonly atMs: number;
  /** The rules whose taints the pod does not tolerate for ever. */
  readonly rules: ReadonlySet<Stored<DeviceTaintRule>>;
}

/** @returns undefined if the pod may stay */
export function evictionOf(pod: Pod, devices: Devices): Eviction | undefined {
  if (!pod.spec?.nodeName || pod.metadata?.deletionTimestamp !== undefined) {
    return undefined;
  }
  const used = claimReferences(pod).flatMap(({ entry, key }) => {
    const claim = key === undefined ? undefined : devices.claim(key);
    const isUsed =
      claim !== undefined && claimOwnerProblem(pod, entry, claim) === undefined && isReservedFor(claim, pod);
    return isUsed ? allocatedDevices(claim) : [];
  });
  const causes = used
    .flatMap((result) =>
      taintsOf(result, devices).map(({ taint, rule }) => ({ rule, atMs: toleratedUntilMs(result, taint) })),
    )
    .filter(({ atMs }) => atMs !== Number.POSITIVE_INFINITY);
  if (causes.length === 0) {
    return undefined;
  }
  return {
    atMs: Math.min(...causes.map(({ atMs }) => atMs)),
    rules: new Set(causes.flatMap(({ rule }) => rule ?? [])),
  };
}

export function allocatedDevices({ status }: ResourceClaim): readonly DeviceRequestAllocationResult[] {
  return status?.allocation?.devices?.results ?? [];
}

function taintsOf(
  name: DeviceName,
  { slices, rules }: Devices,
): readonly { taint: DeviceTaint; rule?: Stored<DeviceTaintRule> }[] {
  const ofPool = slices.filter(({ spec }) => spec.driver === name.driver && spec.pool.name === name.pool);
  const device = newest(ofPool)
    .flatMap(({ spec }) => spec.devices ?? [])
    .find((each) => each.name === name.device);
  const own = (device?.taints ?? []).map((taint) => ({ taint }));
  const ofRules = rules
    .filter((rule) => ruleTaintsDevice(rule, name))
    .map((rule) => ({ taint: rule.spec.taint, rule }));
  return [...own, ...ofRules].filter(({ taint }) => taint.effect === 'NoExecute');
}

/** The slices of each pool's newest generation. */
function newest(slices: readonly ResourceSlice[]): readonly ResourceSlice[] {
  const pools = Map.groupBy(slices, ({ spec }) => `${spec.driver}/${spec.pool.name}`);
  return [...pools.values()].flatMap((pool) => {
    const generation = Math.max(...pool.map(({ spec }) => Number(spec.pool.generation)));
    return pool.filter(({ spec }) => Number(spec.pool.generation) === generation);
  });
}

/** Only a toleration that names the effect counts. One without seconds wins, and otherwise the shortest. */
function toleratedUntilMs({ tolerations = [] }: DeviceRequestAllocationResult, taint: DeviceTaint): number {
  const matching = tolerations.filter((each) => each.effect === 'NoExecute' && tolerates(each, taint));
  if (matching.some(({ tolerationSeconds }) => tolerationSeconds === undefined)) {
    return Number.POSITIVE_INFINITY;
  }
  const seconds = matching.map(({ tolerationSeconds }) => Math.max(0, Number(tolerationSeconds)));
  return (parseApiTime(taint.timeAdded) ?? 0) + (seconds.length === 0 ? 0 : 1000 * Math.min(...seconds));
}

export interface RuleProgress {
  readonly pods: readonly Pod[];
  readonly claims: readonly ResourceClaim[];
  /** How many pods the rule has evicted since the controller started. */
  readonly evictedCount: number;
}

/** The condition `EvictionInProgress`. For the effect `None` it says what `NoExecute` would do. */
export function ruleCondition(
  rule: Stored<DeviceTaintRule>,
  devices: Devices,
  progress: RuleProgress,
): Pick<Condition, 'type' | 'status' | 'reason' | 'message' | 'observedGeneration'> {
  const { evictedCount } = progress;
  const { reason, sentences } = describeEffect(rule, devices, progress);
  const evicted = evictedCount === 0 ? [] : [`${counted(evictedCount, 'pod')} evicted since starting the controller.`];
  return {
    type: 'EvictionInProgress',
    status: reason === 'PodsPendingEviction' ? 'True' : 'False',
    reason,
    message: [...sentences, ...evicted].join(' '),
    observedGeneration: rule.metadata.generation ?? 0,
  };
}

function describeEffect(
  rule: Stored<DeviceTaintRule>,
  devices: Devices,
  { pods, claims, evictedCount }: RuleProgress,
): { readonly reason: string; readonly sentences: readonly string[] } {
  const { taint } = rule.spec;
  if (taint.effect !== 'NoExecute' && taint.effect !== 'None') {
    return { reason: 'OtherEffect', sentences: ['Eviction only happens for the NoExecute effect.'] };
  }
  const evicting = { ...rule, spec: { ...rule.spec, taint: { ...taint, effect: 'NoExecute' } } };
  const pending = pods.filter((pod) => evictionOf(pod, { ...devices, rules: [evicting] })?.rules.has(evicting));
  const namespaceCount = new Set(pending.map(({ metadata }) => metadata?.namespace)).size;
  const namespaces = namespaceCount === 1 ? '1 namespace' : `${namespaceCount} different namespaces`;
  const subject = counted(pending.length, 'pod');
  if (taint.effect === 'None') {
    const published = newest(devices.slices).flatMap(({ spec }) =>
      (spec.devices ?? []).map(({ name }) => ({ driver: spec.driver, pool: spec.pool.name, device: name })),
    );
    const selected = (names: readonly DeviceName[]) => names.filter((name) => ruleTaintsDevice(rule, name)).length;
    const sentences = [
      `${counted(selected(published), 'published device')} selected.`,
      `${counted(selected(claims.flatMap(allocatedDevices)), 'allocated device')} selected.`,
      `${subject} would be evicted in ${namespaces} if the effect was NoExecute.`,
      'This information will not be updated again. Recreate the DeviceTaintRule to trigger an update.',
    ];
    return { reason: 'NoEffect', sentences };
  }
  if (pending.length === 0) {
    return { reason: evictedCount > 0 ? 'Completed' : 'NotStarted', sentences: [] };
  }
  const verb = pending.length === 1 ? 'needs' : 'need';
  return { reason: 'PodsPendingEviction', sentences: [`${subject} ${verb} to be evicted in ${namespaces}.`] };
}

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;
