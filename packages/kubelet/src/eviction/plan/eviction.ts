// Eviction thresholds, the ranking of pods, and eviction messages.
// Upstream: pkg/kubelet/eviction/helpers.go.
import {
  amounts,
  type BoundPod,
  type Container,
  parseQuantity,
  podLimits,
  podRequests,
  quantityOf,
  quantityToNumber,
  quantityValue,
} from '@wherry/api';
import { parseDuration } from '@wherry/formats';
import type { MemoryUsage } from '../../cgroups/plan/resource-usage.ts';

export type Signal = 'memory.available' | 'nodefs.available' | 'nodefs.inodesFree' | 'pid.available';

interface SignalInfo {
  readonly condition: 'MemoryPressure' | 'DiskPressure' | 'PIDPressure';
  /** The resource by which pods are ranked. */
  readonly resource: 'memory' | 'ephemeral-storage' | 'inodes' | 'pids';
}

const signals: Readonly<Record<Signal, SignalInfo>> = {
  'memory.available': { condition: 'MemoryPressure', resource: 'memory' },
  'nodefs.available': { condition: 'DiskPressure', resource: 'ephemeral-storage' },
  'nodefs.inodesFree': { condition: 'DiskPressure', resource: 'inodes' },
  'pid.available': { condition: 'PIDPressure', resource: 'pids' },
};

/** Upstream's other signals. Images and pods share one file system here, and `memoryObservation` covers allocatable. */
const aliases = new Map<string, Signal>([
  ['imagefs.available', 'nodefs.available'],
  ['imagefs.inodesFree', 'nodefs.inodesFree'],
  ['allocatableMemory.available', 'memory.available'],
]);
/** Upstream accepts thresholds for these, and replaces them with those of nodefs. */
export const ignoredSignals: readonly string[] = ['containerfs.available', 'containerfs.inodesFree'];

function parseSignal(name: string): Signal | undefined {
  return Object.hasOwn(signals, name) ? (name as Signal) : aliases.get(name);
}

/** The signals of the limits that pods set on their local storage. */
export const limitSignals = ['emptydirfs.limit', 'ephemeralpodfs.limit', 'ephemeralcontainerfs.limit'] as const;

export interface Threshold {
  readonly signal: Signal;
  /** The configured name, where that is an alias of `signal`. */
  readonly alias?: string;
  /** The threshold is met below this much available: an amount, or a share of the capacity. */
  readonly min: { readonly amount: number } | { readonly share: number };
  /** How long the threshold must be met before an eviction; 0 for a hard threshold. */
  readonly graceMs: number;
}

/**
 * Upstream's ParseThresholdConfig.
 * @param flags each `memory.available<100Mi` or `nodefs.available<10%`
 * @param graces for soft thresholds, which each need one: `memory.available=1m30s`
 * @throws Error that names the invalid flag
 */
export function parseThresholds(flags: readonly string[], graces?: readonly string[]): readonly Threshold[] {
  const periods = graces && new Map(graces.map(parseGracePeriod));
  return flags.flatMap((text) => {
    const [name = '', value = ''] = text.split('<');
    if (ignoredSignals.includes(name)) {
      return [];
    }
    const signal = parseSignal(name);
    if (signal === undefined || value === '' || (value.endsWith('%') && !/^[+-]?(\d+\.?\d*|\.\d+)%$/.test(value))) {
      throw new Error(`Cannot read eviction threshold "${text}": write <signal><<quantity or percentage>`);
    }
    if (value === '0%' || value === '100%') {
      return [];
    }
    const graceMs = periods === undefined ? 0 : periods.get(name);
    if (graceMs === undefined) {
      throw new Error(`grace period must be specified for the soft eviction threshold ${name}`);
    }
    return [{ signal, ...(name !== signal && { alias: name }), min: parseMinimum(name, value), graceMs }];
  });
}

function parseMinimum(name: string, value: string): Threshold['min'] {
  if (!value.endsWith('%')) {
    const amount = quantityToNumber(value);
    if (amount < 0) {
      throw new Error(`eviction threshold ${name} must be positive: ${value}`);
    }
    return { amount };
  }
  const share = Number(value.slice(0, -1)) / 100;
  if (share >= 0 && share <= 1) {
    return { share };
  }
  throw new Error(`eviction percentage threshold ${name} must be ${share < 0 ? '>= 0%' : '<= 100%'}: ${value}`);
}

export function isKnownSignal(name: string): boolean {
  return parseSignal(name) !== undefined || ignoredSignals.includes(name);
}

function parseGracePeriod(text: string): readonly [name: string, ms: number] {
  const [name = '', value = ''] = text.split('=');
  if (!isKnownSignal(name)) {
    throw new Error(`unsupported eviction signal ${name}`);
  }
  const ms = parseDuration(value);
  if (ms === undefined || ms < 0) {
    throw new Error(`Cannot read the eviction grace period of ${name}: write it as 1m30s`);
  }
  return [name, ms];
}

export interface Observation {
  readonly available: number;
  readonly capacity: number;
}

export type Observations = Readonly<Record<Signal, Observation>>;

/**
 * Pods can exhaust the node's cgroup while the machine has memory left: upstream's `allocatableMemory.available`.
 * @param pods usage of the cgroup of all pods; undefined or without a limit if that is not enforced
 */
export function memoryObservation(machine: Observation, pods: MemoryUsage | undefined): Observation {
  if (pods?.limitBytes === undefined) {
    return machine;
  }
  const available = Math.max(0, pods.limitBytes - pods.workingSetBytes);
  return available < machine.available ? { available, capacity: pods.limitBytes } : machine;
}

export function minimumOf({ min }: Threshold, capacity: number): number {
  return 'amount' in min ? min.amount : min.share * capacity;
}

export function isMet(threshold: Threshold, observed: Observations): boolean {
  const { available, capacity } = observed[threshold.signal];
  return capacity > 0 && available < minimumOf(threshold, capacity);
}

export function conditionOf({ signal }: Threshold): string {
  return signals[signal].condition;
}

export function resourceOf({ signal }: Threshold): SignalInfo['resource'] {
  return signals[signal].resource;
}

/** Memory comes first, because the kernel would otherwise kill processes itself. */
export function mostUrgent(thresholds: readonly Threshold[]): Threshold | undefined {
  return thresholds.find(({ signal }) => signal === 'memory.available') ?? thresholds[0];
}

export interface PodUsage {
  readonly pod: BoundPod;
  readonly memoryBytes: number;
  readonly diskBytes: number;
  readonly inodes: number;
  readonly processes: number;
  readonly containers: readonly { readonly name: string; readonly memoryBytes: number; readonly diskBytes: number }[];
  /** Bytes by the name of an emptyDir volume. */
  readonly emptyDirs: ReadonlyMap<string, number>;
}

function usedOf(usage: PodUsage, resource: SignalInfo['resource']): number {
  if (resource === 'memory') {
    return usage.memoryBytes;
  }
  if (resource === 'ephemeral-storage') {
    return usage.diskBytes;
  }
  return resource === 'inodes' ? usage.inodes : usage.processes;
}

/** Pods that exceed their request come first, then lower priority, then the larger excess. */
export function rankForEviction(pods: readonly PodUsage[], threshold: Threshold): readonly PodUsage[] {
  const resource = resourceOf(threshold);
  const above = (usage: PodUsage) => usedOf(usage, resource) - (podRequests(usage.pod)[resource] ?? 0);
  const exceeds = (usage: PodUsage) => (resource !== 'pids' && above(usage) > 0 ? 1 : 0);
  const priority = ({ pod }: PodUsage) => pod.spec?.priority ?? 0;
  return [...pods].sort(
    (left, right) => exceeds(right) - exceeds(left) || priority(left) - priority(right) || above(right) - above(left),
  );
}

function containersWithResources({ spec }: BoundPod): readonly Container[] {
  return [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])];
}

/** The status message of a pod that is evicted because of node pressure. */
export function pressureMessage(usage: PodUsage, threshold: Threshold, observed: Observations): string {
  const resource = resourceOf(threshold);
  const { available, capacity } = observed[threshold.signal];
  const text = (value: number) =>
    quantityOf(Math.round(value), resource === 'pids' || resource === 'inodes' ? 'decimalSI' : 'binarySI');
  const parts = [
    `The node was low on resource: ${resource}. `,
    `Threshold quantity: ${text(minimumOf(threshold, capacity))}, available: ${text(available)}. `,
  ];
  const podRequest = usage.pod.spec?.resources?.requests?.['memory'];
  if (resource === 'memory' && podRequest !== undefined) {
    const { name } = usage.pod.metadata;
    parts.push(
      `Pod ${name} was using ${text(usage.memoryBytes)}, request is ${podRequest}, has larger consumption of memory. `,
    );
  }
  for (const { name, memoryBytes, diskBytes } of usage.containers) {
    if (resource !== 'memory' && resource !== 'ephemeral-storage') {
      break;
    }
    // Ephemeral containers have no requests, and are not named.
    const spec = containersWithResources(usage.pod).find((container) => container.name === name);
    if (spec === undefined) {
      continue;
    }
    const request = spec.resources?.requests?.[resource] ?? '0';
    const used = resource === 'memory' ? memoryBytes : diskBytes;
    if (used <= quantityValue(request)) {
      continue;
    }
    parts.push(
      `Container ${name} was using ${text(used)}, request is ${request}, has larger consumption of ${resource}. `,
    );
  }
  return parts.join('');
}

/** Whether the pod has a local storage limit. Only such pods need their disk usage measured regularly. */
export function limitsDisk(pod: BoundPod): boolean {
  const hasSizeLimit = (pod.spec?.volumes ?? []).some(({ emptyDir }) => emptyDir?.sizeLimit !== undefined);
  return hasSizeLimit || podLimits(pod)['ephemeral-storage'] !== undefined;
}

/** The eviction message if the pod exceeds one of its local storage limits. */
export function diskLimitViolation({
  pod,
  containers,
  emptyDirs,
  diskBytes,
}: PodUsage): { readonly signal: (typeof limitSignals)[number]; readonly message: string } | undefined {
  for (const { name, emptyDir } of pod.spec?.volumes ?? []) {
    const limit = emptyDir?.sizeLimit;
    if (limit === undefined || parseQuantity(limit).nano <= 0n) {
      continue;
    }
    if ((emptyDirs.get(name) ?? 0) > quantityValue(limit)) {
      return {
        signal: 'emptydirfs.limit',
        message: `Usage of EmptyDir volume "${name}" exceeds the limit "${limit}". `,
      };
    }
  }
  const total = podLimits(pod)['ephemeral-storage'];
  if (total !== undefined && diskBytes > total) {
    const text = quantityOf(total, 'binarySI');
    return {
      signal: 'ephemeralpodfs.limit',
      message: `Pod ephemeral local storage usage exceeds the total limit of containers ${text}. `,
    };
  }
  for (const { name, resources } of containersWithResources(pod)) {
    const limit = amounts(resources?.limits)['ephemeral-storage'];
    const used = containers.find((container) => container.name === name)?.diskBytes ?? 0;
    if (limit !== undefined && limit > 0 && used > limit) {
      return {
        signal: 'ephemeralcontainerfs.limit',
        message: `Container ${name} exceeded its local ephemeral storage limit "${resources?.limits?.['ephemeral-storage']}". `,
      };
    }
  }
  return undefined;
}
