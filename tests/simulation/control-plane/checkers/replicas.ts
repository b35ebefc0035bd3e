import {
  controllerOf,
  type DaemonSet,
  type Deployment,
  isPodActive,
  isPodTerminal,
  type Pod,
  type ReplicaSet,
  type StatefulSet,
  scaledValue,
} from '@wherry/api';
import type { Check, CheckContext } from './invariants.ts';
import { Recent } from './recent.ts';

/** No workload ever has more pods than its spec allows, whatever events the controllers missed. */
export function checkReplicas(context: CheckContext): Check {
  const { stored } = context;
  const wanted = new Recent(context.steadyMs);
  const ownedBy = (uid: string) =>
    stored.list<Pod>('Pod').filter(({ metadata }) => controllerOf(metadata)?.uid === uid);

  const created = (pod: Pod): void => {
    const owner = controllerOf(pod.metadata);
    const namespace = pod.metadata?.namespace ?? '';
    if (owner === undefined) {
      return;
    }
    const active = ownedBy(owner.uid).filter(isPodActive);
    // After a lost response the controller retries before it can observe the pod that it created.
    const allowed = wanted.most(owner.uid) + context.doubtful('POST', `/namespaces/${namespace}/pods`);
    if (owner.kind === 'ReplicaSet' && active.length > allowed) {
      throw new Error(`ReplicaSet ${namespace}/${owner.name} has ${active.length} pods, ${allowed} allowed`);
    }
    if (owner.kind === 'StatefulSet') {
      const ordinal = Number(pod.metadata?.name?.split('-').at(-1));
      const most = wanted.most(owner.uid);
      if (ordinal >= most) {
        throw new Error(`StatefulSet ${owner.name} of ${most} got pod ${ordinal}`);
      }
    }
    if (owner.kind === 'DaemonSet') {
      checkNodes(context, owner.name, namespace, ownedBy(owner.uid));
    }
  };

  return ({ kind, now, before }) => {
    if (now === undefined) {
      return;
    }
    const uid = now.metadata?.uid ?? '';
    if (kind === 'Pod' && before === undefined) {
      created(now as Pod);
    }
    if (kind === 'StatefulSet') {
      wanted.set(uid, (now as StatefulSet).spec?.replicas ?? 1);
    }
    if (kind === 'Deployment') {
      wanted.set(uid, mostPods(now as Deployment));
    }
    if (kind !== 'ReplicaSet') {
      return;
    }
    const set = now as ReplicaSet;
    const replicas = set.spec?.replicas ?? 1;
    wanted.set(uid, replicas);
    const grew = replicas > ((before as ReplicaSet | undefined)?.spec?.replicas ?? 0);
    if (grew) {
      checkSurge(context, set, wanted);
    }
  };
}

function mostPods({ spec }: Deployment): number {
  const replicas = spec?.replicas ?? 1;
  return replicas + (scaledValue(spec?.strategy?.rollingUpdate?.maxSurge ?? 0, replicas, 'up') ?? 0);
}

/** All ReplicaSets of a Deployment together ask for no more than replicas + maxSurge. */
function checkSurge({ stored, doubtful }: CheckContext, grown: ReplicaSet, wanted: Recent): void {
  const owner = controllerOf(grown.metadata);
  // A controller that has not yet observed a ReplicaSet that it created cannot count it when the template changes
  // again.
  if (owner === undefined || doubtful('POST', `/namespaces/${grown.metadata?.namespace}/replicasets`) > 0) {
    return;
  }
  const sets = stored
    .list<ReplicaSet>('ReplicaSet')
    .filter(({ metadata }) => controllerOf(metadata)?.uid === owner.uid);
  const sum = sets.reduce((total, { spec }) => total + (spec?.replicas ?? 1), 0);
  const most = wanted.most(owner.uid);
  if (sum > most) {
    throw new Error(`Deployment ${owner.name} asks for ${sum} pods, ${most} allowed`);
  }
}

function checkNodes(context: CheckContext, name: string, namespace: string, pods: readonly Pod[]): void {
  const counts = new Map<string, number>();
  for (const pod of pods) {
    if (isPodTerminal(pod) || pod.metadata?.deletionTimestamp !== undefined) {
      continue;
    }
    const node = JSON.stringify(pod.spec?.affinity?.nodeAffinity ?? pod.spec?.nodeName);
    counts.set(node, (counts.get(node) ?? 0) + 1);
  }
  const { maxSurge = 0 } =
    context.stored.get<DaemonSet>('DaemonSet', `${namespace}/${name}`)?.spec?.updateStrategy?.rollingUpdate ?? {};
  // With maxSurge, a node may have an old pod and its replacement.
  const most = (maxSurge === 0 ? 1 : 2) + context.doubtful('POST', `/namespaces/${namespace}/pods`);
  for (const count of counts.values()) {
    if (count > most) {
      throw new Error(`DaemonSet ${name} has ${count} pods for one node`);
    }
  }
}
