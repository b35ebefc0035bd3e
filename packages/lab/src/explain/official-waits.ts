// Upstream's programs log no waits. These are the ones that their Leases, taints and logs prove.
import { type ApiObject, type Lease, type Node, objectKey, type Pod } from '@wherry/api';
import { parseDuration } from '@wherry/formats';
import type { TimelineEvent } from '../record/event.ts';
import type { RecordedWait } from '../record/waits.ts';
import type { ObjectChange } from '../steps/object-query.ts';
import { type ExplainedOutage, NEAR_MS } from './chain.ts';

export interface OfficialRecord {
  readonly events: readonly TimelineEvent[];
  readonly outages: readonly ExplainedOutage[];
  /** The changes of a resource's objects, in the order of time. */
  changesOf(resource: 'leases' | 'nodes' | 'pods'): readonly ObjectChange[];
}

export function officialWaits(record: OfficialRecord): readonly RecordedWait[] {
  const logsWaits = new Set(record.events.filter(({ wait }) => wait !== undefined).map(({ lane }) => lane));
  const events = record.events.filter(({ lane }) => !logsWaits.has(lane));
  return events.flatMap(
    (event) => gracePeriod(event) ?? toleration(event, record) ?? lease(event, record) ?? election(event, record) ?? [],
  );
}

const field = ({ details = [] }: TimelineEvent, name: string): string | undefined =>
  details.find((line) => line.startsWith(`${name}: `))?.slice(name.length + 2);

function gracePeriod(event: TimelineEvent): RecordedWait | undefined {
  const key = /^Node hasn't been updated: (\S+)/.exec(event.text)?.[1];
  const ms = key === undefined ? undefined : parseDuration(field(event, 'duration') ?? '');
  if (ms === undefined) {
    return undefined;
  }
  const name = { reason: "the node's Lease was not renewed", setting: '--node-monitor-grace-period' };
  return { kind: 'silence', ...name, lane: event.lane, key, fromMs: event.atMs - ms, toMs: event.atMs };
}

function toleration(event: TimelineEvent, { changesOf }: OfficialRecord): RecordedWait | undefined {
  const key = /^Deleting pod: (\S+)/.exec(event.text)?.[1];
  if (key === undefined || field(event, 'controller') !== 'taint-eviction-controller') {
    return undefined;
  }
  const before = (resource: 'nodes' | 'pods', name: string | undefined) =>
    changesOf(resource).filter(({ atMs, after }) => atMs <= event.atMs && after && objectKey(after) === name);
  const nodeName = (before('pods', key).at(-1)?.after as Pod | undefined)?.spec?.nodeName;
  const tainted = before('nodes', nodeName).findLast((change) => evicts(change.after) && !evicts(change.before));
  if (tainted === undefined) {
    return undefined;
  }
  const name = { reason: 'the pod tolerated the taint', setting: 'tolerationSeconds' };
  const period = { fromMs: tainted.atMs, toMs: event.atMs };
  return { kind: 'delay', ...name, lane: event.lane, key, ...period, objects: [`nodes/${nodeName}`] };
}

const evicts = (node: ApiObject | undefined): boolean =>
  (node as Node | undefined)?.spec?.taints?.some(({ effect }) => effect === 'NoExecute') === true;

function lease({ text, lane, atMs }: TimelineEvent, { changesOf }: OfficialRecord): RecordedWait | undefined {
  if (text !== 'became leader' && text !== 'leaderelection lost') {
    return undefined;
  }
  const key = `kube-system/kube-${lane.replace(/-\d+$/, '')}`;
  const changes = changesOf('leases').filter(({ after }) => after !== undefined && objectKey(after) === key);
  const specOf = (object: ApiObject | undefined) => (object as Lease | undefined)?.spec;
  const isTakeover = ({ before, after }: ObjectChange) =>
    specOf(before)?.holderIdentity !== specOf(after)?.holderIdentity;

  if (text === 'leaderelection lost') {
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
  const toMs = Math.min(atMs, renewed.atMs + leaseDurationSeconds * 1000);
  return { kind: 'silence', ...name, lane, fromMs: renewed.atMs, toMs, followedMs: atMs };
}

/** etcd campaigns only when its election timeout runs out. Its log does not say when it last heard its leader. */
function election(event: TimelineEvent, { events, outages }: OfficialRecord): RecordedWait | undefined {
  const { text, lane, atMs } = event;
  if (!/^(preCandidate|candidate) in term/.test(text)) {
    return undefined;
  }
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
    reason: 'a member heard no Raft leader',
    setting: '--election-timeout',
    lane,
    fromMs,
    toMs: atMs,
  };
}
