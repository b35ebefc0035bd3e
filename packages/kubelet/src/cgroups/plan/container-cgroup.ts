// Converts a container's requests and limits to cgroup values.
// Upstream: pkg/kubelet/cm/helpers_linux.go, MilliCPUToShares and MilliCPUToQuota.
import { type Container, milliValue, type Pod, quantityValue } from '@wherry/api';
import { oomScoreAdjust } from '../../podspec/qos.ts';

export interface CgroupSettings {
  /** Relative weight, 2 … 262144; 1024 is one CPU. */
  readonly cpuShares: number;
  /** Microseconds of CPU in each period; 0 is no limit. */
  readonly cpuQuotaMicros: number;
  readonly cpuPeriodMicros: number;
  /** 0 is no limit. */
  readonly memoryBytes: number;
  readonly oomScoreAdj: number;
}

/** The values that can change while a container runs. */
export type CgroupLimits = Pick<CgroupSettings, 'cpuShares' | 'cpuQuotaMicros' | 'memoryBytes'>;

/** The CFS period of CPU quotas. */
export const PERIOD_MICROS = 100_000;
const QUOTA_MICROS_MIN = 1_000;
export const SHARES_MIN = 2;
export const SHARES_MAX = 262_144;

/** Converts millicores to CPU shares. */
export function cpuShares(millis: number): number {
  if (millis === 0) {
    return SHARES_MIN;
  }
  return sharesWithin(Math.floor((millis * 1024) / 1000));
}

/** Clamps shares to the range that the kernel accepts. */
export function sharesWithin(shares: number): number {
  return Math.min(SHARES_MAX, Math.max(SHARES_MIN, shares));
}

/** CPU quota for each period; a limit below one millisecond would starve the container for good. */
export function cpuQuotaMicros(millis: number): number {
  if (millis === 0) {
    return 0;
  }
  return Math.max(QUOTA_MICROS_MIN, Math.floor((millis * PERIOD_MICROS) / 1000));
}

/**
 * systemd keeps a quota in whole percents of a CPU and writes that to the cgroup at each reload. So, as in runc, the quota
 * is rounded up from the start: 255m is 260m.
 */
export const SYSTEMD_QUOTA_STEP_MICROS = PERIOD_MICROS / 100;

/** The limits with their CPU quota rounded up to a multiple of the step. */
export function roundedQuota<Limits extends CgroupLimits>(limits: Limits, stepMicros: number): Limits {
  return { ...limits, cpuQuotaMicros: Math.ceil(limits.cpuQuotaMicros / stepMicros) * stepMicros };
}

export function isSameQuota(left: CgroupLimits, right: CgroupLimits, stepMicros: number): boolean {
  return roundedQuota(left, stepMicros).cpuQuotaMicros === roundedQuota(right, stepMicros).cpuQuotaMicros;
}

function millisOf(quantity: string | undefined): number | undefined {
  return quantity === undefined ? undefined : milliValue(quantity);
}

export function cgroupSettings(pod: Pod, container: Container, memoryCapacityBytes: number): CgroupSettings {
  // A container without a limit of its own may use what the whole pod may.
  const limits = { ...pod.spec?.resources?.limits, ...container.resources?.limits };
  const cpuLimit = millisOf(limits['cpu']);
  // An absent request defaults to the limit.
  const cpuRequest = millisOf(container.resources?.requests?.['cpu']) ?? cpuLimit ?? 0;
  const memory = limits['memory'];
  return {
    cpuShares: cpuShares(cpuRequest),
    cpuQuotaMicros: cpuQuotaMicros(cpuLimit ?? 0),
    cpuPeriodMicros: PERIOD_MICROS,
    memoryBytes: memory === undefined ? 0 : quantityValue(memory),
    oomScoreAdj: oomScoreAdjust(pod, container, memoryCapacityBytes),
  };
}
