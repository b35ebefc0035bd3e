// Why an object is not well now, from its status, its pods and their events. The history says only how it came to that.
import {
  type ApiObject,
  type Container,
  type ContainerStatus,
  claimNameOf,
  type DaemonSet,
  type Event,
  isPodReady,
  isPodTerminal,
  type Job,
  type PersistentVolumeClaim,
  type Pod,
  type Service,
  type StatefulSet,
} from '@wherry/api';
import { counted } from '@wherry/formats';

/** Pods with the same trouble share a line, which names so many of them. */
const PODS_NAMED_MAX = 3;

/** The latest warning about an object or one of its containers whose reason and message match. */
export type FindWarning = (object: ApiObject, pattern: RegExp, container?: string) => string | undefined;

export function warningsIn(events: readonly Event[]): FindWarning {
  const timeOf = (event: Event) => event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? '';
  const sorted = events.toSorted((a, b) => timeOf(a).localeCompare(timeOf(b)));
  return ({ metadata }, pattern, container) =>
    sorted.findLast(
      ({ involvedObject, reason, message }) =>
        involvedObject?.uid === metadata?.uid &&
        (container === undefined || involvedObject?.fieldPath?.endsWith(`{${container}}`)) &&
        pattern.test(`${reason}: ${message}`),
    )?.message;
}

/** @param pods those that it controls */
export function troublesOfWorkload(
  kind: string,
  workload: ApiObject,
  pods: readonly Pod[],
  warning: FindWarning,
): readonly string[] {
  const conditions = (workload as Job).status?.conditions ?? [];
  // The failed pods of a Job that has completed are its history.
  if (kind === 'Job' && conditions.some(({ type, status }) => type === 'Complete' && status === 'True')) {
    return [];
  }
  const refusal = lacksPods(kind, workload, pods) ? warning(workload, /^FailedCreate:/) : undefined;
  return [
    ...troublesOfConditions(workload),
    ...(refusal === undefined ? [] : [refusal]),
    ...troublesOfPods(pods, warning),
  ];
}

/** A ReplicaSet and a Deployment have a condition for pods that they cannot create. The others have only an event. */
function lacksPods(kind: string, workload: ApiObject, pods: readonly Pod[]): boolean {
  switch (kind) {
    case 'StatefulSet':
      return pods.length < ((workload as StatefulSet).spec?.replicas ?? 1);
    case 'DaemonSet':
      return pods.length < ((workload as DaemonSet).status?.desiredNumberScheduled ?? 0);
    case 'Job': {
      const { spec: { parallelism = 1, completions = parallelism } = {}, status } = workload as Job;
      const wanted = Math.min(parallelism, completions - (status?.succeeded ?? 0));
      return pods.filter((pod) => !isPodTerminal(pod)).length < wanted;
    }
    default:
      return false;
  }
}

export function troublesOfPods(pods: readonly Pod[], warning: FindWarning): readonly string[] {
  const all = pods.flatMap((pod) => troublesOfPod(pod, warning).map((text) => ({ text, name: pod.metadata?.name })));
  return [...Map.groupBy(all, ({ text }) => text)].map(([text, same]) => {
    const names = same.slice(0, PODS_NAMED_MAX).map(({ name }) => name);
    const more = same.length > names.length ? ` and ${same.length - names.length} more` : '';
    return `${same.length === 1 ? 'Pod' : 'Pods'} ${names.join(', ')}${more}: ${text}`;
  });
}

/** Describes those of the pods' claims that have no volume and have a warning that says why. */
export function troublesOfClaims(
  pods: readonly Pod[],
  claims: readonly PersistentVolumeClaim[],
  warning: FindWarning,
): readonly string[] {
  const names = pods.flatMap((pod) => (pod.spec?.volumes ?? []).map((volume) => claimNameOf(pod, volume)));
  return claims.flatMap((claim) => {
    const { metadata: { name } = {}, status } = claim;
    const message = status?.phase === 'Pending' && names.includes(name) ? warning(claim, /./) : undefined;
    return message === undefined ? [] : `The claim "${name}" has no volume: ${message}`;
  });
}

function troublesOfPod(pod: Pod, warning: FindWarning): readonly string[] {
  const { metadata, spec, status } = pod;
  if (isPodReady(pod) || status?.phase === 'Succeeded' || metadata?.deletionTimestamp !== undefined) {
    return [];
  }
  if (status?.reason !== undefined) {
    return [`${status.reason}: ${status.message}`];
  }
  if (!spec?.nodeName) {
    const message = status?.conditions?.find(({ type }) => type === 'PodScheduled')?.message;
    return [`no node has been chosen${message ? `: ${message}` : ''}`];
  }
  const containers = [...(spec.initContainers ?? []), ...(spec.containers ?? [])];
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const own = containers.flatMap((container) => {
    const found = statuses.find(({ name }) => name === container.name);
    const trouble = found && troubleOfContainer(container, found, (pattern) => warning(pod, pattern, container.name));
    return trouble === undefined ? [] : `container "${container.name}" ${trouble}`;
  });
  if (own.length > 0) {
    return own;
  }
  // Until its volumes and its sandbox are there, a container only says that it is being created.
  const hasBegun = statuses.some(({ state }) => state?.waiting === undefined);
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  const held = warning(pod, hasBegun ? /^NodeNotReady:/ : /^Failed(Mount|AttachVolume|CreatePodSandBox):/);
  return [held ?? (hasBegun ? ready?.message : undefined) ?? `it is not ready yet on ${spec.nodeName}`];
}

function troubleOfContainer(
  container: Container,
  { ready, started, state = {}, lastState, restartCount = 0 }: ContainerStatus,
  warning: (pattern: RegExp) => string | undefined,
): string | undefined {
  const { waiting, running, terminated } = state;
  if (ready || terminated?.exitCode === 0) {
    return undefined;
  }
  if (running !== undefined) {
    const failure = warning(started === false ? /Startup probe (failed|errored)/ : /Readiness probe (failed|errored)/);
    return failure === undefined ? undefined : `runs, but is not ready. ${failure.trim()}`;
  }
  const ended = terminated ?? (waiting?.reason === 'CrashLoopBackOff' ? lastState?.terminated : undefined);
  if (ended !== undefined) {
    const again = restartCount === 0 ? '' : `, after ${counted(restartCount, 'restart')}`;
    if (ended.reason === 'OOMKilled') {
      const limit = container.resources?.limits?.['memory'];
      return `was killed for lack of memory (OOMKilled)${again}. ${limit ? `Its limit is ${limit}` : 'It has no limit'}`;
    }
    if (ended.reason === 'StartError' || ended.reason === 'ContainerCannotRun') {
      return `cannot be started: ${ended.message}`;
    }
    const probe = warning(/^Killing: .*failed (liveness|startup) probe/) ?? warning(/(Liveness|Startup) probe failed/);
    const isSignalled = [137, 143].includes(ended.exitCode ?? 0) || ended.exitCode === 0;
    const cause =
      probe !== undefined && isSignalled ? probe.trim() : `"logs${terminated ? '' : ' --previous'}" has its output`;
    return `exited with code ${ended.exitCode}${again}. ${cause}`;
  }
  if (waiting === undefined || ['ContainerCreating', 'PodInitializing'].includes(waiting.reason ?? '')) {
    return undefined;
  }
  const pull = waiting.reason === 'ImagePullBackOff' ? warning(/^Failed: Failed to pull image/) : undefined;
  return `waits (${waiting.reason}): ${pull ?? waiting.message ?? 'no more is known'}`;
}

/** @param pods those that its selector matches */
export function troublesOfService({ spec }: Service, pods: readonly Pod[]): readonly string[] {
  if (pods.length === 0) {
    const selector = Object.entries(spec?.selector ?? {}).map(([key, value]) => `${key}=${value}`);
    return [`No pod of its namespace has the labels of its selector: ${selector.join(',')}`];
  }
  const declared = pods
    .flatMap((pod) => [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])])
    .flatMap(({ ports = [] }) => ports);
  const list = [...new Set(declared.map(({ name, containerPort }) => `${containerPort}${name ? ` (${name})` : ''}`))];
  const theirs = list.length === 0 ? 'They declare none' : `They declare ${list.join(', ')}`;
  return (spec?.ports ?? []).flatMap(({ port, targetPort = port }) => {
    if (declared.some(({ name, containerPort }) => targetPort === name || targetPort === containerPort)) {
      return [];
    }
    if (typeof targetPort === 'string') {
      return `Port ${port} leads to the port named "${targetPort}", which no container of its pods has. ${theirs}`;
    }
    // A program may listen on a port that its container does not declare.
    return list.length === 0
      ? []
      : `Port ${port} leads to port ${targetPort}, which no container of its pods declares. ${theirs}`;
  });
}

interface WithConditions extends ApiObject {
  readonly status?: { readonly conditions?: readonly { type?: string; status?: string; message?: string }[] };
}

/** The conditions of any kind that tell of a trouble, and the status with which they do. */
const badConditions: Readonly<Record<string, string>> = {
  Ready: 'False Unknown',
  Progressing: 'False',
  ScalingActive: 'False',
  ReplicaFailure: 'True',
  Failed: 'True',
  MemoryPressure: 'True',
  DiskPressure: 'True',
  PIDPressure: 'True',
};

export function troublesOfConditions({ status }: WithConditions): readonly string[] {
  return (Array.isArray(status?.conditions) ? status.conditions : [])
    .filter(
      ({ type = '', status: value = '' }) =>
        Object.hasOwn(badConditions, type) && badConditions[type]?.split(' ').includes(value),
    )
    .map(({ type, status: value, message }) => `${type} is ${value}${message ? `: ${message}` : ''}`);
}
