// Upstream's programs log neither waits nor revisions. These are the waits that their Leases, taints and logs prove.
import { type ApiObject, type Lease, type Node, objectKey, type Pod } from '@wherry/api';
import type { TimelineEvent } from '../record/event.ts';
import { type MeaningOf, meaningOf } from '../record/meanings.ts';
import type { RecordedWait } from '../record/waits.ts';
import type { PlayedRun } from '../run/played-run.ts';
import type { ObjectChange } from '../steps/object-query.ts';

/** A log line and the change of which it tells are at most this far apart. */
const NEAR_MS = 1_500;

export function officialWaits(run: PlayedRun): readonly RecordedWait[] {
  const { events } = run.result;
  const logsWaits = new Set(events.filter(({ wait }) => wait !== undefined).map(({ lane }) => lane));
  return events.filter(({ lane }) => !logsWaits.has(lane)).flatMap((event) => waitBefore(event, run) ?? []);
}

function waitBefore(event: TimelineEvent, run: PlayedRun): RecordedWait | undefined {
  const meaning = meaningOf(event);
  switch (meaning?.kind) {
    case 'heartbeat-missed':
      return meaning.silentMs === 0 ? undefined : gracePeriod(event, meaning);
    case 'pod-deleted':
      return meaning.controller === 'taint-eviction-controller' ? toleration(event, meaning.pod, run) : undefined;
    case 'lease-taken':
    case 'lease-lost':
      return lease(event, meaning.kind === 'lease-lost', run);
    case 'raft-role':
      return meaning.role === 'preCandidate' || meaning.role === 'candidate' ? election(event, run) : undefined;
    default:
      return undefined;
  }
}

function gracePeriod(event: TimelineEvent, { node: key, silentMs: ms }: MeaningOf<'heartbeat-missed'>): RecordedWait {
  const name = { reason: "the node's Lease was not renewed", setting: '--node-monitor-grace-period' };
  return {
    kind: 'silence',
    awaits: 'node',
    ...name,
    lane: event.lane,
    key,
    object: `nodes/${key}`,
    fromMs: event.atMs - ms,
    toMs: event.atMs,
  };
}

function toleration(event: TimelineEvent, key: string, { changesOf }: PlayedRun): RecordedWait | undefined {
  const before = (resource: 'nodes' | 'pods', name: string | undefined) =>
    changesOf(resource).filter(({ atMs, after }) => atMs <= event.atMs && after && objectKey(after) === name);
  const nodeName = (before('pods', key).at(-1)?.after as Pod | undefined)?.spec?.nodeName;
  const tainted = before('nodes', nodeName).findLast((change) => evicts(change.after) && !evicts(change.before));
  if (tainted === undefined) {
    return undefined;
  }
  const name = { reason: 'the pod tolerated the taint', setting: 'tolerationSeconds' };
  const period = { fromMs: tainted.atMs, toMs: event.atMs };
  return {
    kind: 'delay',
    ...name,
    lane: event.lane,
    key,
    object: `pods/${key}`,
    ...period,
    objects: [`nodes/${nodeName}`],
  };
}

const evicts = (node: ApiObject | undefined): boolean =>
  (node as Node | undefined)?.spec?.taints?.some(({ effect }) => effect === 'NoExecute') === true;

function lease(
  { lane, atMs }: TimelineEvent,
  isLost: boolean,
  { changesOf, result }: PlayedRun,
): RecordedWait | undefined {
  const key = `kube-system/kube-${lane.replace(/-\d+$/, '')}`;
  const changes = changesOf('leases').filter(({ after }) => after !== undefined && objectKey(after) === key);
  const specOf = (object: ApiObject | undefined) => (object as Lease | undefined)?.spec;
  const isTakeover = ({ before, after }: ObjectChange) =>
    specOf(before)?.holderIdentity !== specOf(after)?.holderIdentity;

  if (isLost) {
    const renewed = changes.findLast((change) => change.atMs <= atMs);
    const name = { reason: 'the leader tried in vain to renew its Lease', setting: '--leader-elect-renew-deadline' };
    // A change just before the exit is another leader's renewal.
    const isOwn = renewed !== undefined && atMs - renewed.atMs > 2 * NEAR_MS;
    return isOwn ? { kind: 'silence', ...name, lane, fromMs: renewed.atMs, toMs: atMs } : undefined;
  }

  const index = changes.findIndex((change) => Math.abs(change.atMs - atMs) <= NEAR_MS && isTakeover(change));
  const renewed = changes[index - 1];
  const { holderIdentity, leaseDurationSeconds = 0 } = specOf(renewed?.after) ?? {};
  if (renewed === undefined || !holderIdentity) {
    return undefined;
  }
  const name = { reason: "the leader's Lease was not renewed", setting: '--leader-elect-lease-duration' };
  // A candidate that has started since counts from its first read.
  const began = result.events.findLast(
    (other) => other.lane === lane && other.atMs < atMs && meaningOf(other)?.kind === 'lease-awaited',
  );
  const fromMs = Math.max(renewed.atMs, began?.atMs ?? renewed.atMs);
  const toMs = Math.min(atMs, fromMs + leaseDurationSeconds * 1000);
  return { kind: 'silence', awaits: 'peer', ...name, lane, fromMs, toMs, followedMs: atMs };
}

/** etcd campaigns only when its election timeout runs out. Its log does not say when it last heard its leader. */
function election(event: TimelineEvent, { result: { events, outages } }: PlayedRun): RecordedWait | undefined {
  const { lane, atMs } = event;
  const changedMs = events.findLast(
    (other) => other.lane === lane && other.kind === 'leader' && other.atMs < atMs,
  )?.atMs;
  const faultsMs = outages
    .filter(({ members, fromMs }) => members.some((name) => name.startsWith('store')) && fromMs < atMs)
    .map(({ fromMs }) => fromMs);
  const fromMs = Math.max(...faultsMs);
  if (!Number.isFinite(fromMs) || (changedMs ?? fromMs) > fromMs) {
    return undefined;
  }
  return {
    kind: 'silence',
    awaits: 'peer',
    reason: 'a member heard no Raft leader',
    setting: '--election-timeout',
    lane,
    fromMs,
    toMs: atMs,
  };
}
