// Upstream: etcd, server/etcdserver/api/rafthttp/metrics.go.
import { exponentialBuckets } from '@wherry/daemon';
import type { NodeId } from '../raft/types.ts';
import type { DiagnosticsParts } from './warnings.ts';

/** Begins a transfer, and returns the function that ends it. */
export type StartTransfer = (peer: NodeId) => (hasSucceeded: boolean) => void;

/** Counts and times the snapshots that a member sends to its peers, or receives from them. */
export function snapshotTransfers({ metrics, clock }: DiagnosticsParts, direction: 'send' | 'receive'): StartTransfer {
  const name = `etcd_network_snapshot_${direction}`;
  const label = direction === 'send' ? 'To' : 'From';
  const successes = metrics.counter(`${name}_success`, 'Snapshots that were transferred.', [label]);
  const failures = metrics.counter(`${name}_failures`, 'Transfers of a snapshot that failed.', [label]);
  const durations = metrics.histogram(
    `${name}_total_duration_seconds`,
    'Time of a transfer that succeeded.',
    exponentialBuckets(0.1, 2, 10),
    [label],
  );
  return (peer) => {
    const labels = { [label]: peer.toString(16) };
    const startMs = clock.monotonicMs();
    return (hasSucceeded) => {
      if (!hasSucceeded) {
        failures.inc(labels);
        return;
      }
      successes.inc(labels);
      durations.observe(labels, (clock.monotonicMs() - startMs) / 1000);
    };
  };
}
