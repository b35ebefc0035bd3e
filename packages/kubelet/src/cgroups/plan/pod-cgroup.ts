// A pod's cgroup: its limits, its name, and the cgroup files that hold the limits.
// Upstream: pkg/kubelet/cm/helpers_linux.go, ResourceConfigForPod.
import { allContainers, amounts, type Pod, podLimits, podRequests, type QosClass } from '@wherry/api';
import { qosClass } from '../../podspec/qos.ts';
import {
  type CgroupLimits,
  cpuQuotaMicros,
  cpuShares,
  isSameQuota,
  PERIOD_MICROS,
  SHARES_MAX,
  SHARES_MIN,
} from './container-cgroup.ts';

/** The pod's limits, and the QoS class that determines the parent cgroup. */
export interface PodCgroup {
  readonly qos: QosClass;
  readonly limits: CgroupLimits;
}

/**
 * A pod-level limit applies if it is set. Otherwise the sum of the containers' limits applies, if every container has
 * one.
 */
export function podCgroup(pod: Pod): PodCgroup {
  const qos = qosClass(pod);
  const none = { cpuQuotaMicros: 0, memoryBytes: 0 };
  if (qos === 'BestEffort') {
    return { qos, limits: { cpuShares: SHARES_MIN, ...none } };
  }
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
  if (isSet(spec?.resources?.limits)) {
    return true;
  }
  return allContainers(spec).every(({ resources }) => isSet(resources?.limits));
}

/** Upstream's names under the cgroupfs driver. Guaranteed pods have no QoS cgroup. */
export const KUBEPODS_CGROUP = 'kubepods';
export const qosCgroups: Readonly<Record<QosClass, string>> = {
  Guaranteed: KUBEPODS_CGROUP,
  Burstable: `${KUBEPODS_CGROUP}/burstable`,
  BestEffort: `${KUBEPODS_CGROUP}/besteffort`,
};
export function podCgroupPath(qos: QosClass, podUid: string): string {
  return `${qosCgroups[qos]}/pod${podUid}`;
}

export type CgroupVersion = 1 | 2;

export interface CgroupFile {
  readonly controller: 'cpu' | 'memory' | 'pids';
  readonly name: string;
  readonly text: string;
}

/** An absent value is left unchanged; 0 removes the limit. */
export type CgroupUpdate = Partial<CgroupLimits> & { readonly processes?: number };

/** The files to write for these limits, in order. */
export function cgroupFiles(version: CgroupVersion, limits: CgroupUpdate): readonly CgroupFile[] {
  const files: CgroupFile[] = [];
  const add = (controller: CgroupFile['controller'], name: string, value: number | string) =>
    files.push({ controller, name, text: String(value) });
  const { cpuShares: shares, cpuQuotaMicros: quota, memoryBytes, processes } = limits;
  if (version === 1) {
    if (shares !== undefined) {
      add('cpu', 'cpu.shares', shares);
    }
    if (quota !== undefined) {
      add('cpu', 'cpu.cfs_quota_us', quota || -1);
    }
    if (memoryBytes !== undefined) {
      add('memory', 'memory.limit_in_bytes', memoryBytes || -1);
    }
  } else {
    if (shares !== undefined) {
      add('cpu', 'cpu.weight', weightOfShares(shares));
    }
    if (quota !== undefined) {
      add('cpu', 'cpu.max', `${quota || 'max'} ${PERIOD_MICROS}`);
    }
    if (memoryBytes !== undefined) {
      add('memory', 'memory.max', memoryBytes || 'max');
    }
  }
  if (processes !== undefined) {
    add('pids', 'pids.max', processes || 'max');
  }
  return files;
}

/** Upstream's conversion from shares (2 … 262144) to weights (1 … 10000). */
export function weightOfShares(shares: number): number {
  if (shares >= SHARES_MAX) {
    return 10_000;
  }
  return 1 + Math.floor(((shares - SHARES_MIN) * 9_999) / (SHARES_MAX - SHARES_MIN));
}

/** The smallest number of shares that converts to this weight. */
export function sharesOfWeight(weight: number): number {
  return SHARES_MIN + Math.ceil(((weight - 1) * (SHARES_MAX - SHARES_MIN)) / 9_999);
}

/** The kernel reports "no limit" as a value above this. */
const MEMORY_BYTES_MAX = 2 ** 62;

/** How this machine rounds limits. */
export interface CgroupPrecision {
  /** cgroup v2 has weights, each of which stands for a range of shares. */
  readonly version: CgroupVersion;
  /** Memory limits are rounded down to whole pages. */
  readonly pageBytes: number;
  /** CPU quotas are rounded up to a multiple of this. */
  readonly quotaStepMicros: number;
}

/** The limits that the kernel reports for a pod's cgroup. */
export interface CgroupState extends CgroupLimits, CgroupPrecision {}

/** @param read returns the content of a cgroup file */
export function readCgroup(
  precision: CgroupPrecision,
  read: (controller: CgroupFile['controller'], name: string) => string,
): CgroupState {
  const positive = (text: string | undefined) => Math.max(0, Number(text) || 0);
  if (precision.version === 1) {
    const memoryBytes = positive(read('memory', 'memory.limit_in_bytes'));
    return {
      ...precision,
      cpuShares: positive(read('cpu', 'cpu.shares')),
      cpuQuotaMicros: positive(read('cpu', 'cpu.cfs_quota_us')),
      memoryBytes: memoryBytes < MEMORY_BYTES_MAX ? memoryBytes : 0,
    };
  }
  return {
    ...precision,
    cpuShares: sharesOfWeight(positive(read('cpu', 'cpu.weight'))),
    cpuQuotaMicros: positive(read('cpu', 'cpu.max').split(' ')[0]),
    memoryBytes: positive(read('memory', 'memory.max')),
  };
}

/** A resize of a running pod's cgroup, in one step before and one after the containers are resized. */
export interface PodResize {
  /** The larger of the old and new limits, since no container's limit may exceed its pod's. */
  readonly before: CgroupLimits;
  readonly after: CgroupLimits;
}

/** 0 means no limit, so it is the largest value. */
const larger = (left: number, right: number): number => (left === 0 || right === 0 ? 0 : Math.max(left, right));

/** How the pod's cgroup must change to match the spec; undefined if it matches. */
export function podResize(wanted: CgroupLimits, actual: CgroupState): PodResize | undefined {
  const { version, pageBytes, quotaStepMicros } = actual;
  const pages = ({ memoryBytes }: CgroupLimits) => Math.floor(memoryBytes / pageBytes);
  const shown = (shares: number) => (version === 1 ? shares : weightOfShares(shares));
  const isSame =
    shown(wanted.cpuShares) === shown(actual.cpuShares) &&
    isSameQuota(wanted, actual, quotaStepMicros) &&
    pages(wanted) === pages(actual);
  if (isSame) {
    return undefined;
  }
  const before = {
    cpuShares: Math.max(wanted.cpuShares, actual.cpuShares),
    cpuQuotaMicros: larger(wanted.cpuQuotaMicros, actual.cpuQuotaMicros),
    memoryBytes: larger(wanted.memoryBytes, actual.memoryBytes),
  };
  return { before, after: wanted };
}
