import { type Clock, DEFAULT_BUCKETS, type Metrics } from '@wherry/daemon';
import { timed } from '../metrics/timed.ts';

export type CgroupTimer = (operation: 'create' | 'update' | 'destroy', work: () => Promise<void>) => Promise<void>;

export function cgroupTimer(metrics: Metrics, clock: Clock): CgroupTimer {
  const duration = metrics.histogram(
    'kubelet_cgroup_manager_duration_seconds',
    'Duration in seconds for cgroup manager operations. Broken down by method.',
    DEFAULT_BUCKETS,
    ['operation_type'],
  );
  return (operation_type, work) => timed(clock, work, (seconds) => duration.observe({ operation_type }, seconds));
}
