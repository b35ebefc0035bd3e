// A pod's own control group: what all of its containers may use together, where it lies, and how the kernel is told.
import { amounts, type Pod, podLimits, podRequests } from '@wherry/api';
import { type QosClass, qosClass } from '../../podspec/qos.ts';
import {
  type CgroupLimits,
  cpuQuotaMicros,
  cpuShares,
  isSameQuota,
  periodMicros,
  SHARES_MAX,
  SHARES_MIN,
} from './container-cgroup.ts';

/** What a pod may use as a whole, and which group that is counted in. */
export interface PodCgroup {
  readonly qos: QosClass;
  readonly limits: CgroupLimits;
}

/**
 * Upstream's ResourceConfigForPod: a limit of the pod's own counts; without one the containers' do together, if each of
 * them has one.
 */
export function podCgroup(pod: Pod): PodCgroup {
  const qos = qosClass(pod);
  const none = { cpuQuotaMicros: 0, memoryBytes: 0 };
  if (qos === 'BestEffort') return { qos, limits: { cpuShares: SHARES_MIN, ...none } };
  const limits = podLimits(pod);
  const limited = (name: string) => (isLimited(pod, name) ? (limits[name] ?? 0) : 0);
  return {
    qos,
    limits: {
      cpuShares: cpuShares(podRequests(pod)['cpu'] ?? 0),
      cpuQuotaMicros: cpuQuotaMicros(limited('cpu')),
      memoryBytes: limited('memory'),
    },
  };
}

function isLimited({ spec }: Pod, name: string): boolean {
  const isSet = (limits: Readonly<Record<string, string>> | undefined) => (amounts(limits)[name] ?? 0) > 0;
  if (isSet(spec?.resources?.limits)) return true;
  return [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].every(({ resources }) =>
    isSet(resources?.limits),
  );
}

/** Upstream's names, as they are with the driver cgroupfs. Guaranteed pods have no group of their class. */
export const podsGroup = 'kubepods';
export const classGroups: Readonly<Record<QosClass, string>> = {
  Guaranteed: podsGroup,
  Burstable: `${podsGroup}/burstable`,
  BestEffort: `${podsGroup}/besteffort`,
};
export function podGroup(qos: QosClass, podUid: string): string {
  return `${classGroups[qos]}/pod${podUid}`;
}

export type GroupVersion = 1 | 2;

export interface GroupFile {
  readonly controller: 'cpu' | 'memory' | 'pids';
  readonly name: string;
  readonly text: string;
}

/** What is absent is left as it is; 0 takes a limit away. */
export type GroupLimits = Partial<CgroupLimits> & { readonly processes?: number };

/** Files of a group that say so, in the order in which they are written. */
export function groupFiles(version: GroupVersion, limits: GroupLimits): readonly GroupFile[] {
  const files: GroupFile[] = [];
  const add = (controller: GroupFile['controller'], name: string, value: number | string) =>
    files.push({ controller, name, text: String(value) });
  const { cpuShares: shares, cpuQuotaMicros: quota, memoryBytes, processes } = limits;
  if (version === 1) {
    if (shares !== undefined) add('cpu', 'cpu.shares', shares);
    if (quota !== undefined) add('cpu', 'cpu.cfs_quota_us', quota || -1);
    if (memoryBytes !== undefined) add('memory', 'memory.limit_in_bytes', memoryBytes || -1);
  } else {
    if (shares !== undefined) add('cpu', 'cpu.weight', weightOfShares(shares));
    if (quota !== undefined) add('cpu', 'cpu.max', `${quota || 'max'} ${periodMicros}`);
    if (memoryBytes !== undefined) add('memory', 'memory.max', memoryBytes || 'max');
  }
  if (processes !== undefined) add('pids', 'pids.max', processes || 'max');
  return files;
}

/** Upstream's way from shares, 2 … 262144, to weights, 1 … 10000. */
export function weightOfShares(shares: number): number {
  if (shares >= SHARES_MAX) return 10_000;
  return 1 + Math.floor(((shares - SHARES_MIN) * 9_999) / (SHARES_MAX - SHARES_MIN));
}

/** The fewest shares of that weight. */
export function sharesOfWeight(weight: number): number {
  return SHARES_MIN + Math.ceil(((weight - 1) * (SHARES_MAX - SHARES_MIN)) / 9_999);
}

/** Larger ones are the kernel's way to say that there is none. */
const memoryBytesMax = 2 ** 62;

/** How coarsely a machine keeps limits. */
export interface GroupPrecision {
  /** Version 2 knows weights, each of which stands for many numbers of shares. */
  readonly version: GroupVersion;
  /** Memory limits are rounded down to whole pages. */
  readonly pageBytes: number;
  /** CPU quotas are rounded up to a multiple of this. */
  readonly quotaStepMicros: number;
}

/** What the kernel shows of a pod's group. */
export interface GroupState extends CgroupLimits, GroupPrecision {}

/** @param read text of a group's file */
export function readGroup(
  precision: GroupPrecision,
  read: (controller: GroupFile['controller'], name: string) => string,
): GroupState {
  const positive = (text: string | undefined) => Math.max(0, Number(text) || 0);
  if (precision.version === 1) {
    const memoryBytes = positive(read('memory', 'memory.limit_in_bytes'));
    return {
      ...precision,
      cpuShares: positive(read('cpu', 'cpu.shares')),
      cpuQuotaMicros: positive(read('cpu', 'cpu.cfs_quota_us')),
      memoryBytes: memoryBytes < memoryBytesMax ? memoryBytes : 0,
    };
  }
  return {
    ...precision,
    cpuShares: sharesOfWeight(positive(read('cpu', 'cpu.weight'))),
    cpuQuotaMicros: positive(read('cpu', 'cpu.max').split(' ')[0]),
    memoryBytes: positive(read('memory', 'memory.max')),
  };
}

/** Other limits for a pod that goes on running, in two steps around those of its containers. */
export interface PodResize {
  /** The larger of old and new: no container may have more than its pod. */
  readonly before: CgroupLimits;
  readonly after: CgroupLimits;
}

/** 0 is no limit, more than any other. */
const larger = (one: number, other: number): number => (one === 0 || other === 0 ? 0 : Math.max(one, other));

/** How a pod's group has to change to be what its spec says; undefined if it is. */
export function podResize(wanted: CgroupLimits, actual: GroupState): PodResize | undefined {
  const { version, pageBytes, quotaStepMicros } = actual;
  const pages = ({ memoryBytes }: CgroupLimits) => Math.floor(memoryBytes / pageBytes);
  const shown = (shares: number) => (version === 1 ? shares : weightOfShares(shares));
  const isSame =
    shown(wanted.cpuShares) === shown(actual.cpuShares) &&
    isSameQuota(wanted, actual, quotaStepMicros) &&
    pages(wanted) === pages(actual);
  if (isSame) return undefined;
  const before = {
    cpuShares: Math.max(wanted.cpuShares, actual.cpuShares),
    cpuQuotaMicros: larger(wanted.cpuQuotaMicros, actual.cpuQuotaMicros),
    memoryBytes: larger(wanted.memoryBytes, actual.memoryBytes),
  };
  return { before, after: wanted };
}
