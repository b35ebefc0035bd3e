// Upstream: pkg/volume/csi/csi_metrics.go.
import type { Metrics } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { STORAGE_BUCKETS } from '../../metrics/timed.ts';

/** Records one call of a driver. */
export type ObserveCall = (method: string, seconds: number, failure: { readonly error: unknown } | undefined) => void;

/** Only a driver that registers on the node has calls, so a pod cannot invent a label. */
export function csiCallMetrics(metrics: Metrics): (driver: string) => ObserveCall {
  const labels = ['driver_name', 'method_name', 'grpc_status_code', 'migrated'];
  const durations = metrics.histogram(
    'csi_operations_seconds',
    'Duration of calls of CSI drivers',
    STORAGE_BUCKETS,
    labels,
  );
  return (driver_name) => (method, seconds, failure) => {
    const code = failure === undefined ? 'OK' : /^rpc error: code = (\w+)/.exec(messageOf(failure.error))?.[1];
    const grpc_status_code = code ?? 'unknown-non-grpc';
    durations.observe({ driver_name, method_name: `/${method}`, grpc_status_code, migrated: 'false' }, seconds);
  };
}
