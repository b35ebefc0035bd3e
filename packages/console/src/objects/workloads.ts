import type { ApiObject, ControllerRevision, DaemonSet, Deployment, Job, Pod } from '@wherry/api';
import type { PodGroup, ReplicaView, Some, WorkloadView } from '../view/view.ts';
import { byKey, some } from './lists.ts';
import type { ObjectRecord } from './record.ts';

const WORKLOADS_MAX = 12;
const GROUPS_MAX = 4;
/** If a group has more pods than this, only the first ones are sent. */
const PODS_MAX = 30;
const DELETED_MAX = 4;
const DEPLOYMENT_REVISION = 'deployment.kubernetes.io/revision';

/** The resources that workloads are made of, besides pods. */
export const workloadTypes: readonly string[] = [
  'deployments.apps',
  'replicasets.apps',
  'statefulsets.apps',
  'daemonsets.apps',
  'jobs.batch',
  'replicationcontrollers',
];

type Owned = ReadonlyMap<string | undefined, readonly ObjectRecord[]>;

const typeOf = ({ item }: ObjectRecord): string => item.key.slice(0, item.key.indexOf('/'));
const isPod = (record: ObjectRecord): boolean => typeOf(record) === 'pods';
const isSystem = ({ item }: ObjectRecord): number => Number(item.namespace === 'kube-system');

/**
 * Each workload with its pods, and the pods that have no owner. Any owner of pods counts as a workload, except a Node,
 * whose static pods are on its card.
 * @param deleted pods that were deleted a moment ago, the latest last
 */
export function workloadsOf(
  records: readonly ObjectRecord[],
  deleted: readonly ObjectRecord[],
): { readonly workloads: Some<WorkloadView>; readonly unowned: Some<ReplicaView> } {
  const owned: Owned = Map.groupBy(records, ({ parent }) => parent);
  const lost: Owned = Map.groupBy(deleted, ({ parent }) => parent);
  const deployments = new Set(records.filter((each) => typeOf(each) === 'deployments.apps').map(({ uid }) => uid));
  const isWorkload = (record: ObjectRecord): boolean =>
    workloadTypes.includes(typeOf(record)) ||
    (typeOf(record) !== 'nodes' && owned.get(record.uid)?.some(isPod) === true);
  const roots = records
    .filter((each) => isWorkload(each) && !deployments.has(each.parent ?? ''))
    .sort((a, b) => isSystem(a) - isSystem(b) || byKey(a.item, b.item));
  const podsOf = (owner: string | undefined) => replicas(owned.get(owner)?.filter(isPod), lost.get(owner));
  const items = roots.slice(0, WORKLOADS_MAX).map((root): WorkloadView => {
    const children = owned.get(root.uid) ?? [];
    const type = typeOf(root);
    const object: ApiObject = JSON.parse(root.json);
    const summary = { ...root.item, ...(workloadTypes.includes(type) && summaryOf(type, object)) };
    if (type === 'deployments.apps') {
      return { ...summary, groups: replicaSetGroups(children, podsOf) };
    }
    if (type === 'statefulsets.apps' || type === 'daemonsets.apps') {
      return { ...summary, groups: revisionGroups(children, podsOf(root.uid)) };
    }
    return { ...summary, groups: [{ pods: podsOf(root.uid) }] };
  });
  const uids = new Set(records.map(({ uid }) => uid));
  const unowned = records.filter((each) => isPod(each) && (each.parent === undefined || !uids.has(each.parent)));
  return { workloads: { items, total: roots.length }, unowned: replicas(unowned, lost.get(undefined)) };
}

type Summary = Pick<WorkloadView, 'status' | 'tone' | 'problem'>;

function summaryOf(type: string, object: ApiObject): Summary {
  if (object.metadata?.deletionTimestamp !== undefined) {
    return { status: 'Terminating', tone: 'busy' };
  }
  if (type === 'jobs.batch') {
    return jobSummary(object as Job);
  }
  if (type === 'daemonsets.apps') {
    const { numberReady = 0, desiredNumberScheduled = 0 } = (object as DaemonSet).status ?? {};
    return readiness(numberReady, desiredNumberScheduled);
  }
  const { spec, status } = object as Deployment;
  const summary = readiness(status?.readyReplicas ?? 0, spec?.replicas ?? 0);
  const stalled = status?.conditions?.find(({ type, status }) => type === 'Progressing' && status === 'False');
  return stalled?.reason === undefined ? summary : { ...summary, tone: 'bad', problem: stalled.reason };
}

function readiness(ready: number, wanted: number): Summary {
  const status = `${ready} of ${wanted} ready`;
  if (ready !== wanted) {
    return { status, tone: 'busy' };
  }
  return { status, tone: wanted === 0 ? 'idle' : 'good' };
}

function jobSummary({ spec, status }: Job): Summary {
  const text = `${status?.succeeded ?? 0} of ${spec?.completions ?? 1} done`;
  const reached = (type: string) => status?.conditions?.find((each) => each.type === type && each.status === 'True');
  const failure = reached('Failed');
  if (failure !== undefined) {
    return { status: text, tone: 'bad', problem: failure.reason ?? 'Failed' };
  }
  return { status: text, tone: reached('Complete') === undefined ? 'busy' : 'good' };
}

/** The newest ReplicaSet, and the older ones that have or want pods. */
function replicaSetGroups(
  children: readonly ObjectRecord[],
  podsOf: (owner: string) => Some<ReplicaView>,
): readonly PodGroup[] {
  const sets = children
    .filter((child) => typeOf(child) === 'replicasets.apps')
    .map(({ item, json, uid }) => {
      const object: Deployment = JSON.parse(json);
      const revision = Number(object.metadata?.annotations?.[DEPLOYMENT_REVISION] ?? 0);
      const replicaSet = { ...item, ...summaryOf('replicasets.apps', object) };
      return { replicaSet, revision, wanted: object.spec?.replicas ?? 0, pods: podsOf(uid) };
    })
    .sort((a, b) => a.revision - b.revision);
  const isInUse = ({ wanted, pods }: (typeof sets)[number]) => wanted > 0 || pods.items.some((pod) => !pod.isDeleted);
  return sets.filter((set) => set === sets.at(-1) || isInUse(set)).slice(-GROUPS_MAX);
}

/** A StatefulSet's pods carry the name of their ControllerRevision, and a DaemonSet's the end of that name. */
function revisionGroups(children: readonly ObjectRecord[], pods: Some<ReplicaView>): readonly PodGroup[] {
  const revisions = children.filter((child) => typeOf(child) === 'controllerrevisions.apps');
  const records = new Map(children.map((child) => [child.item.key, child]));
  const revisionOf = ({ key }: ReplicaView): number | undefined => {
    const pod: Pod = JSON.parse(records.get(key)?.json ?? '{}');
    const hash = pod.metadata?.labels?.['controller-revision-hash'];
    const found = revisions.find(({ item }) => item.name === hash || item.name.endsWith(`-${hash}`));
    return found && Number((JSON.parse(found.json) as ControllerRevision).revision);
  };
  const byRevision = Map.groupBy(
    pods.items.filter(({ isDeleted }) => !isDeleted),
    revisionOf,
  );
  // With more pods than were sent, the sizes of the groups are not known.
  if (byRevision.size < 2 || pods.total > pods.items.length) {
    return [{ pods }];
  }
  return [...byRevision]
    .map(([revision = 0, own]) => ({ revision, pods: some(own, PODS_MAX) }))
    .sort((a, b) => a.revision - b.revision)
    .slice(-GROUPS_MAX);
}

/** Lists the pods oldest first, so that a new pod moves no other. Of a larger group, the first by name are shown. */
function replicas(live: readonly ObjectRecord[] = [], deleted: readonly ObjectRecord[] = []): Some<ReplicaView> {
  const first = live.toSorted((a, b) => byKey(a.item, b.item)).slice(0, PODS_MAX);
  const gone = deleted.slice(-DELETED_MAX).map((record): ReplicaView => {
    return { ...replicaOf(record), status: 'deleted', tone: 'idle', isDeleted: true };
  });
  const items = [...first.map(replicaOf), ...gone].sort((a, b) => a.createdMs - b.createdMs || byKey(a, b));
  return { items, total: live.length + gone.length };
}

function replicaOf({ item, json, node }: ObjectRecord): ReplicaView {
  const { metadata, status }: Pod = JSON.parse(json);
  const restarts = (status?.containerStatuses ?? []).reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);
  const createdMs = Date.parse(metadata?.creationTimestamp ?? '') || 0;
  return { ...item, createdMs, restarts, ...(node !== undefined && { node }) };
}
