import {
  type ApiObject,
  controllerOf,
  type DaemonSet,
  type Deployment,
  type EndpointSlice,
  isConditionTrue,
  isPodReady,
  isPodTerminal,
  type Job,
  labelSelectorMatches,
  type Namespace,
  type Node,
  objectKey,
  type PersistentVolumeClaim,
  type Pod,
  type PodDisruptionBudget,
  type ReplicaSet,
  type Resource,
  resources,
  type Service,
  type StatefulSet,
} from '@wherry/api';
import { counted } from '@wherry/formats';

/** Looks up objects by their kind. */
export interface Objects {
  list<T extends ApiObject>(kind: string): readonly T[];
  /** @param key `namespace/name`, or the name */
  get(kind: string, key: string): ApiObject | undefined;
}

/** What `unmetSpecs` looks at. */
export const settledResources: readonly Resource<ApiObject>[] = [
  resources.nodes,
  resources.namespaces,
  resources.pods,
  resources.deployments,
  resources.replicasets,
  resources.statefulsets,
  resources.daemonsets,
  resources.jobs,
  resources.services,
  resources.endpointslices,
  resources.poddisruptionbudgets,
  resources.persistentvolumeclaims,
];

type Say = (what: string) => void;

/**
 * Lists every way in which the cluster differs from its specs.
 * @param wanted objects that must exist, as `Kind key`
 */
export function unmetSpecs(objects: Objects, wanted: Iterable<string> = []): readonly string[] {
  const found: string[] = [];
  for (const object of wanted) {
    const [kind = '', key = ''] = object.split(' ');
    if (objects.get(kind, key) === undefined) {
      found.push(`${object} is gone`);
    }
  }
  const checkEach = <T extends ApiObject>(kind: string, check: (object: T, say: Say) => void): void => {
    for (const object of objects.list<T>(kind)) {
      const say = (what: string) => {
        found.push(`${kind} ${objectKey(object)} ${what}`);
      };
      if (object.metadata?.deletionTimestamp !== undefined) {
        say('is still being deleted');
      } else {
        check(object, say);
      }
      checkOwner(objects, object, say);
    }
  };
  const pods = objects.list<Pod>('Pod');
  checkEach<Node>('Node', checkNode);
  checkEach<Namespace>('Namespace', ({ status }, say) => {
    if (status?.phase !== 'Active') {
      say(`is ${status?.phase}`);
    }
  });
  checkEach<Pod>('Pod', checkPod);
  checkEach<Deployment>('Deployment', checkDeployment);
  checkEach<ReplicaSet>('ReplicaSet', (set, say) => checkReplicaSet(objects, set, say));
  checkEach<StatefulSet>('StatefulSet', checkStatefulSet);
  checkEach<DaemonSet>('DaemonSet', (set, say) => checkDaemonSet(objects, set, say));
  checkEach<Job>('Job', (job, say) => checkJob(pods, job, say));
  checkEach<Service>('Service', (service, say) => checkEndpoints(objects, pods, service, say));
  checkEach<PodDisruptionBudget>('PodDisruptionBudget', (budget, say) => checkBudget(pods, budget, say));
  checkEach<PersistentVolumeClaim>('PersistentVolumeClaim', ({ status }, say) => {
    // A claim that waits for its first consumer may stay Pending, if its set was scaled down before the pod was
    // scheduled.
    if (status?.phase === 'Lost') {
      say('is lost');
    }
  });
  return found;
}

function compare(say: Say, actual: object, wanted: Readonly<Record<string, number | undefined>>): void {
  const shown = actual as Readonly<Record<string, number | undefined>>;
  for (const [name, value] of Object.entries(wanted)) {
    if ((shown[name] ?? 0) !== (value ?? 0)) {
      say(`has ${name} ${shown[name] ?? 0}, not ${value ?? 0}`);
    }
  }
}

function checkNode({ spec, status }: Node, say: Say): void {
  if (!isConditionTrue(status?.conditions, 'Ready')) {
    say('is not Ready');
  }
  if ((spec?.taints ?? []).length > 0) {
    say(`has taint ${spec?.taints?.[0]?.key}`);
  }
}

function checkOwner(objects: Objects, { metadata }: ApiObject, say: Say): void {
  const owner = controllerOf(metadata);
  if (owner === undefined || !settledResources.some(({ kind, namespaced }) => namespaced && kind === owner.kind)) {
    return;
  }
  const found = objects.get(owner.kind, `${metadata?.namespace}/${owner.name}`);
  if (found?.metadata?.uid !== owner.uid) {
    say(`has lost its ${owner.kind} ${owner.name}`);
  }
}

function checkPod(pod: Pod, say: Say): void {
  if (!isPodTerminal(pod) && !isPodReady(pod)) {
    say(`is ${pod.status?.phase} and not ready`);
  }
}

function checkDeployment({ metadata, spec, status = {} }: Deployment, say: Say): void {
  const replicas = spec?.replicas ?? 1;
  compare(say, status, {
    observedGeneration: metadata?.generation,
    replicas,
    updatedReplicas: replicas,
    readyReplicas: replicas,
    availableReplicas: replicas,
    unavailableReplicas: 0,
    terminatingReplicas: 0,
  });
  if (!isConditionTrue(status.conditions, 'Available')) {
    say('is not Available');
  }
  const progress = status.conditions?.find(({ type }) => type === 'Progressing');
  if (progress?.reason !== 'NewReplicaSetAvailable') {
    say(`progress is ${progress?.reason}`);
  }
}

function checkReplicaSet(objects: Objects, set: ReplicaSet, say: Say): void {
  const replicas = set.spec?.replicas ?? 1;
  const pods = objects.list<Pod>('Pod').filter(({ metadata }) => controllerOf(metadata)?.uid === set.metadata?.uid);
  const active = pods.filter((pod) => !isPodTerminal(pod)).length;
  if (active !== replicas) {
    say(`has ${counted(active, 'pod')}, not ${replicas}`);
  }
  const { generation: observedGeneration } = set.metadata ?? {};
  compare(say, set.status ?? {}, {
    observedGeneration,
    replicas,
    readyReplicas: replicas,
    availableReplicas: replicas,
  });
}

function checkStatefulSet({ metadata, spec, status }: StatefulSet, say: Say): void {
  const replicas = spec?.replicas ?? 1;
  compare(say, status ?? {}, {
    observedGeneration: metadata?.generation,
    replicas,
    currentReplicas: replicas,
    readyReplicas: replicas,
    availableReplicas: replicas,
  });
  if (status?.currentRevision !== status?.updateRevision) {
    say('is between two revisions');
  }
}

function checkDaemonSet(objects: Objects, { metadata, status }: DaemonSet, say: Say): void {
  const nodes = objects.list('Node').length;
  compare(say, status ?? {}, {
    observedGeneration: metadata?.generation,
    desiredNumberScheduled: nodes,
    currentNumberScheduled: nodes,
    updatedNumberScheduled: nodes,
    numberReady: nodes,
    numberMisscheduled: 0,
  });
}

function checkJob(pods: readonly Pod[], job: Job, say: Say): void {
  const { spec, status, metadata } = job;
  const isComplete = isConditionTrue(status?.conditions, 'Complete');
  if (!isComplete && !isConditionTrue(status?.conditions, 'Failed')) {
    say('has not ended');
  }
  // As upstream, more pods can succeed than are needed, for example after a lost response to a pod's creation.
  const needed = spec?.successPolicy === undefined ? (spec?.completions ?? 1) : 1;
  if (isComplete && (status?.succeeded ?? 0) < needed) {
    say(`succeeded ${counted(status?.succeeded ?? 0, 'time')}, not ${needed}`);
  }
  compare(say, status ?? {}, { active: 0, ready: 0, terminating: 0 });
  const { succeeded = [], failed = [] } = status?.uncountedTerminatedPods ?? {};
  if (succeeded.length + failed.length > 0) {
    say('has pods that it has not counted');
  }
  const held = pods.filter(
    (pod) => controllerOf(pod.metadata)?.uid === metadata?.uid && (pod.metadata?.finalizers ?? []).length > 0,
  );
  if (held.length > 0) {
    say(`holds ${counted(held.length, 'pod')}`);
  }
}

function checkEndpoints(objects: Objects, pods: readonly Pod[], service: Service, say: Say): void {
  const { namespace, name } = service.metadata ?? {};
  const selector = Object.entries(service.spec?.selector ?? {});
  if (selector.length === 0) {
    return;
  }
  const selected = pods.filter(
    (pod) =>
      pod.metadata?.namespace === namespace &&
      !isPodTerminal(pod) &&
      selector.every(([key, value]) => pod.metadata?.labels?.[key] === value),
  );
  const wanted = selected.map(({ status }) => status?.podIP).sort();
  const slices = objects
    .list<EndpointSlice>('EndpointSlice')
    .filter(
      ({ metadata }) => metadata?.namespace === namespace && metadata?.labels?.['kubernetes.io/service-name'] === name,
    );
  const told = slices.flatMap(({ endpoints }) => (endpoints ?? []).flatMap(({ addresses }) => addresses)).sort();
  if (told.join() !== wanted.join()) {
    say(`has endpoints ${told.join()}, its pods ${wanted.join()}`);
  }
}

function checkBudget(pods: readonly Pod[], budget: PodDisruptionBudget, say: Say): void {
  const { selector, minAvailable } = budget.spec ?? {};
  const healthy = pods
    .filter(
      ({ metadata }) =>
        metadata?.namespace === budget.metadata?.namespace && labelSelectorMatches(selector, metadata?.labels),
    )
    .filter(isPodReady).length;
  const wanted = typeof minAvailable === 'number' ? minAvailable : (budget.status?.desiredHealthy ?? 0);
  compare(say, budget.status ?? {}, {
    observedGeneration: budget.metadata?.generation,
    currentHealthy: healthy,
    desiredHealthy: wanted,
    disruptionsAllowed: Math.max(0, healthy - wanted),
  });
}
