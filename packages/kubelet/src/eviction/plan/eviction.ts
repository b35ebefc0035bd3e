// Eviction thresholds, the ranking of pods, and eviction messages.
// Upstream: pkg/kubelet/eviction/helpers.go.
import {
  amounts,
  type Container,
  type Pod,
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

function isSignal(text: string): text is Signal {
  return Object.hasOwn(signals, text);
}

export interface Threshold {
  readonly signal: Signal;
  /** The threshold is met below this much available: an amount, or a share of the capacity. */
  readonly min: { readonly amount: number } | { readonly share: number };
  /** How long the threshold must be met before an eviction; 0 for a hard threshold. */
  readonly graceMs: number;
}

/** `memory.available<100Mi,nodefs.available<10%`. @throws Error that names what cannot be read */
export function parseThresholds(flags: readonly string[], graces: readonly string[] = []): readonly Threshold[] {
  const periods = new Map(graces.map((text) => [text.split('=')[0], text.split('=')[1] ?? '']));
  return flags.flatMap((text) => {
    const [signal = '', value = ''] = text.split('<');
    // This kubelet treats images and pod data as one file system.
    if (signal === 'imagefs.available' || signal === 'imagefs.inodesFree') return [];
    if (!isSignal(signal) || value === '') {
      throw new Error(`Cannot read eviction threshold "${text}": write <signal><<quantity or percentage>`);
    }
    const min = value.endsWith('%') ? { share: Number(value.slice(0, -1)) / 100 } : { amount: quantityToNumber(value) };
    const graceMs = parseDuration(periods.get(signal) ?? '0s');
    if (graceMs === undefined) throw new Error(`Cannot read the eviction grace period of ${signal}: write it as 1m30s`);
    return [{ signal, min, graceMs }];
  });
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
  if (pods?.limitBytes === undefined) return machine;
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
  readonly pod: Pod;
  readonly memoryBytes: number;
  readonly diskBytes: number;
  readonly inodes: number;
  readonly processes: number;
  readonly containers: readonly { readonly name: string; readonly memoryBytes: number; readonly diskBytes: number }[];
  /** Bytes by the name of an emptyDir volume. */
  readonly emptyDirs: ReadonlyMap<string, number>;
}

function usedOf(usage: PodUsage, resource: SignalInfo['resource']): number {
  if (resource === 'memory') return usage.memoryBytes;
  if (resource === 'ephemeral-storage') return usage.diskBytes;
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

function containersWithResources({ spec }: Pod): readonly Container[] {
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
  for (const { name, memoryBytes, diskBytes } of usage.containers) {
    if (resource !== 'memory' && resource !== 'ephemeral-storage') break;
    // Ephemeral containers have no requests, and are not named.
    const spec = containersWithResources(usage.pod).find((container) => container.name === name);
    if (spec === undefined) continue;
    const request = spec.resources?.requests?.[resource] ?? '0';
    const used = resource === 'memory' ? memoryBytes : diskBytes;
    if (used <= quantityValue(request)) continue;
    parts.push(
      `Container ${name} was using ${text(used)}, request is ${request}, has larger consumption of ${resource}. `,
    );
  }
  return parts.join('');
}

/** Whether the pod has a local storage limit. Only such pods need their disk usage measured regularly. */
export function limitsDisk(pod: Pod): boolean {
  const hasSizeLimit = (pod.spec?.volumes ?? []).some(({ emptyDir }) => emptyDir?.sizeLimit !== undefined);
  return hasSizeLimit || podLimits(pod)['ephemeral-storage'] !== undefined;
}

/** The eviction message if the pod exceeds one of its local storage limits. */
export function diskLimitViolation({ pod, containers, emptyDirs, diskBytes }: PodUsage): string | undefined {
  for (const { name, emptyDir } of pod.spec?.volumes ?? []) {
    const limit = emptyDir?.sizeLimit;
    if (limit === undefined || parseQuantity(limit).nano <= 0n) continue;
    if ((emptyDirs.get(name) ?? 0) > quantityValue(limit)) {
      return `Usage of EmptyDir volume "${name}" exceeds the limit "${limit}". `;
    }
  }
  const total = podLimits(pod)['ephemeral-storage'];
  if (total !== undefined && diskBytes > total) {
    const text = quantityOf(total, 'binarySI');
    return `Pod ephemeral local storage usage exceeds the total limit of containers ${text}. `;
  }
  for (const { name, resources } of containersWithResources(pod)) {
    const limit = amounts(resources?.limits)['ephemeral-storage'];
    const used = containers.find((container) => container.name === name)?.diskBytes ?? 0;
    if (limit !== undefined && limit > 0 && used > limit) {
      return `Container ${name} exceeded its local ephemeral storage limit "${resources?.limits?.['ephemeral-storage']}". `;
    }
  }
  return undefined;
}
