import type { View } from './view.ts';

/** A heartbeat counts as missed when this share of its period has passed. Periods vary by 4 %, and a write takes time. */
const MISSED_SHARE = 1.25;

/** Whether a node sends no heartbeats. The console knows that of a kubelet that is down or cut off before one is missed. */
export function isSilent({ daemons, faults, heartbeats, nowMs, stale }: View, name: string): boolean {
  const kubelet = daemons.find(({ kind, node }) => kind === 'kubelet' && node === name);
  if (kubelet?.state === 'gone' || kubelet?.state === 'paused') {
    return true;
  }
  if (faults.some(({ kind, targets }) => kind === 'disconnect-node' && targets.includes(name))) {
    return true;
  }
  const heartbeat = heartbeats?.[name];
  return heartbeat !== undefined && !stale && nowMs - heartbeat.atMs > heartbeat.everyMs * MISSED_SHARE;
}
