// Requests and limits as the numbers that the kernel's control groups take.
import { type Container, milliValue, type Pod, quantityValue } from '@wherry/api';
import { oomScoreAdjust } from '../../podspec/qos.ts';

export interface CgroupNumbers {
  /** Relative weight, 2 … 262144; 1024 is one CPU. */
  readonly cpuShares: number;
  /** Microseconds of CPU in each period; 0 is no limit. */
  readonly cpuQuotaMicros: number;
  readonly cpuPeriodMicros: number;
  /** 0 is no limit. */
  readonly memoryBytes: number;
  readonly oomScoreAdj: number;
}

/** What can be changed while a container runs. */
export type CgroupLimits = Pick<CgroupNumbers, 'cpuShares' | 'cpuQuotaMicros' | 'memoryBytes'>;

/** Of CPU quotas. */
export const periodMicros = 100_000;
const QUOTA_MICROS_MIN = 1_000;
export const SHARES_MIN = 2;
export const SHARES_MAX = 262_144;

/** CPU shares of so many thousandths of a CPU. */
export function cpuShares(millis: number): number {
  if (millis === 0) return SHARES_MIN;
  return sharesWithin(Math.floor((millis * 1024) / 1000));
}

/** The nearest number that the kernel takes. */
export function sharesWithin(shares: number): number {
  return Math.min(SHARES_MAX, Math.max(SHARES_MIN, shares));
}

/** CPU quota for each period; a limit below one millisecond would starve the container for good. */
export function cpuQuotaMicros(millis: number): number {
  if (millis === 0) return 0;
  return Math.max(QUOTA_MICROS_MIN, Math.floor((millis * periodMicros) / 1000));
}

/**
 * systemd keeps a quota in whole percents of a CPU and writes that to the cgroup at each reload. So, as in runc, the quota
 * is rounded up from the start: 255m is 260m.
 */
export const systemdQuotaStepMicros = periodMicros / 100;

/** The limits with their CPU quota rounded up to a multiple of the step. */
export function roundedQuota<Limits extends CgroupLimits>(limits: Limits, stepMicros: number): Limits {
  return { ...limits, cpuQuotaMicros: Math.ceil(limits.cpuQuotaMicros / stepMicros) * stepMicros };
}

export function isSameQuota(one: CgroupLimits, other: CgroupLimits, stepMicros: number): boolean {
  return roundedQuota(one, stepMicros).cpuQuotaMicros === roundedQuota(other, stepMicros).cpuQuotaMicros;
}

function millisOf(quantity: string | undefined): number | undefined {
  return quantity === undefined ? undefined : Number(milliValue(quantity));
}

export function cgroupNumbers(pod: Pod, container: Container, memoryCapacityBytes: number): CgroupNumbers {
  // A container without a limit of its own may use what the whole pod may.
  const limits = { ...pod.spec?.resources?.limits, ...container.resources?.limits };
  const cpuLimit = millisOf(limits['cpu']);
  // Without a request the limit is what was asked for.
  const cpuRequest = millisOf(container.resources?.requests?.['cpu']) ?? cpuLimit ?? 0;
  const memory = limits['memory'];
  return {
    cpuShares: cpuShares(cpuRequest),
    cpuQuotaMicros: cpuQuotaMicros(cpuLimit ?? 0),
    cpuPeriodMicros: periodMicros,
    memoryBytes: memory === undefined ? 0 : quantityValue(memory),
    oomScoreAdj: oomScoreAdjust(pod, container, memoryCapacityBytes),
  };
}
