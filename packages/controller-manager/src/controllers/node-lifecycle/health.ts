import { getCondition, type Lease, type Node, type NodeCondition } from '@wherry/api';
import { parseApiTime } from '@wherry/formats';

/**
 * The heartbeats observed from a node. Times are on this process's monotonic clock, so node clock skew has no effect.
 */
export interface Health {
  /** When the last new heartbeat was seen. */
  readonly probedMs: number;
  readonly heartbeat: string | undefined;
  readonly leaseRenewed: string | undefined;
  /** The resourceVersion of the Lease in which that renewal was first seen. */
  readonly leaseVersion?: string | undefined;
}

export interface Observation {
  readonly node: Node;
  readonly lease: Lease | undefined;
  readonly nowMs: number;
  readonly monotonicMs: number;
}

/** A heartbeat is any change of the Lease's renewTime or of the Ready condition's lastHeartbeatTime. */
export function observe(previous: Health | undefined, seen: Observation): Health {
  const ready = getCondition(seen.node.status?.conditions, 'Ready');
  const heartbeat = ready?.lastHeartbeatTime;
  const leaseRenewed = seen.lease?.spec?.renewTime;
  const cachedVersion = seen.lease?.metadata?.resourceVersion;
  if (previous === undefined) {
    // A node that never reported is timed from its creation; any other from now.
    const ageMs = Math.max(0, seen.nowMs - (parseApiTime(seen.node.metadata?.creationTimestamp) ?? seen.nowMs));
    const probedMs = ready === undefined ? seen.monotonicMs - ageMs : seen.monotonicMs;
    return { probedMs, heartbeat, leaseRenewed, leaseVersion: cachedVersion };
  }
  const renewed = leaseRenewed !== undefined && leaseRenewed !== previous.leaseRenewed;
  // This controller's own condition updates keep lastHeartbeatTime, so they do not count.
  const reported = heartbeat !== previous.heartbeat;
  const probedMs = renewed || reported ? seen.monotonicMs : previous.probedMs;
  return { probedMs, heartbeat, leaseRenewed, leaseVersion: renewed ? cachedVersion : previous.leaseVersion };
}

const NEVER_UPDATED = { reason: 'NodeStatusNeverUpdated', message: 'Kubelet never posted node status.' };
const STOPPED = { reason: 'NodeStatusUnknown', message: 'Kubelet stopped posting node status.' };
const WATCHED: readonly string[] = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];

/** The conditions to set to Unknown after the grace period; those that already are Unknown are omitted. */
export function unknownConditions(node: Node, now: string): readonly NodeCondition[] {
  const created = node.metadata?.creationTimestamp ?? now;
  return WATCHED.flatMap((type) => {
    const current = getCondition(node.status?.conditions, type);
    if (current === undefined) {
      return [{ type, status: 'Unknown', ...NEVER_UPDATED, lastHeartbeatTime: created, lastTransitionTime: now }];
    }
    if (current.status === 'Unknown') {
      return [];
    }
    return [{ ...current, status: 'Unknown', ...STOPPED, lastTransitionTime: now }];
  });
}
