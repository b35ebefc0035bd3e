// When a node runs short of memory, disk or process numbers, and which pod goes first. Signals, thresholds, ranking and
// words are upstream's.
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

interface SignalFacts {
  readonly condition: 'MemoryPressure' | 'DiskPressure' | 'PIDPressure';
  /** What pods are ranked by. */
  readonly resource: 'memory' | 'ephemeral-storage' | 'inodes' | 'pids';
}

const signals: Readonly<Record<Signal, SignalFacts>> = {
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
  /** Less than this available is too little: an amount, or a share of the capacity. */
  readonly min: { readonly amount: number } | { readonly share: number };
  /** How long it may last; 0 for a hard threshold. */
  readonly graceMs: number;
}

/** `memory.available<100Mi,nodefs.available<10%`. @throws Error that names what cannot be read */
export function parseThresholds(flags: readonly string[], graces: readonly string[] = []): readonly Threshold[] {
  const periods = new Map(graces.map((text) => [text.split('=')[0], text.split('=')[1] ?? '']));
  return flags.flatMap((text) => {
    const [signal = '', value = ''] = text.split('<');
    // One file system holds everything here.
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

export interface Room {
  readonly available: number;
  readonly capacity: number;
}

export type Observations = Readonly<Record<Signal, Room>>;

/**
 * Pods may use up what their node has for them while the machine has plenty: upstream's `allocatableMemory.available`.
 * @param pods undefined, or without a limit, where nobody keeps the node's pods within it
 */
export function memoryRoom(machine: Room, pods: MemoryUsage | undefined): Room {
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

export function resourceOf({ signal }: Threshold): SignalFacts['resource'] {
  return signals[signal].resource;
}

/** Memory first: it is what kills processes by itself. */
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

function usedOf(usage: PodUsage, resource: SignalFacts['resource']): number {
  if (resource === 'memory') return usage.memoryBytes;
  if (resource === 'ephemeral-storage') return usage.diskBytes;
  return resource === 'inodes' ? usage.inodes : usage.processes;
}

/** First who uses more than requested, then low priority, then who is furthest above the request. */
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

/** Why this pod is evicted for the others' sake. */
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
    const spec = containersWithResources(usage.pod).find((one) => one.name === name);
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

/** Whether a pod has a limit on what it writes to the disk: only then has anybody to look. */
export function limitsDisk(pod: Pod): boolean {
  const hasSizeLimit = (pod.spec?.volumes ?? []).some(({ emptyDir }) => emptyDir?.sizeLimit !== undefined);
  return hasSizeLimit || podLimits(pod)['ephemeral-storage'] !== undefined;
}

/** Which of its own limits on the disk a pod breaks; undefined if none. */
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
    const used = containers.find((one) => one.name === name)?.diskBytes ?? 0;
    if (limit !== undefined && limit > 0 && used > limit) {
      return `Container ${name} exceeded its local ephemeral storage limit "${resources?.limits?.['ephemeral-storage']}". `;
    }
  }
  return undefined;
}
