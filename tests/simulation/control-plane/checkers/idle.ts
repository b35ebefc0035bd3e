import type { Timeline } from '@wherry/simulation';
import type { StoredObjects, Written } from '../stored-objects.ts';

const QUIET_MS = 60_000;

/** An idle cluster writes nothing but heartbeats. */
export async function checkIdle(stored: StoredObjects, timeline: Timeline): Promise<void> {
  const writes: string[] = [];
  const stop = stored.onWrite((written) => {
    if (!isSignOfLife(written)) {
      writes.push(`${written.kind} ${written.key}`);
    }
  });
  await timeline.advance(QUIET_MS);
  stop();
  if (writes.length > 0) {
    throw new Error(`Written without a cause: ${[...new Set(writes)].slice(0, 5).join(', ')}`);
  }
}

function isSignOfLife({ kind, key, now, before }: Written): boolean {
  // API servers' own leases are Endpoints without a name.
  if (kind === 'Lease' || kind === 'Event' || (kind === 'Endpoints' && key === '')) {
    return true;
  }
  // Every minute the API server frees the addresses and ports that failed Service creations have left.
  if ((kind === 'IPAddress' && now === undefined) || kind === 'RangeAllocation') {
    return true;
  }
  if (kind !== 'Node') {
    return false;
  }
  // A node reports its unchanged status every five minutes, and reads its images once a minute.
  return withoutTimes(now) === withoutTimes(before);
}

function withoutTimes(object: unknown): string {
  return JSON.stringify(object, (key, value: unknown) =>
    ['lastHeartbeatTime', 'resourceVersion', 'managedFields', 'images'].includes(key) ? undefined : value,
  );
}
