// Resolves the names in a URL to a pod and a container of the runtime.
import { type Container, isPodTerminal, type Pod } from '@wherry/api';
import type { PodDirectory } from '../pods/pod-directory.ts';
import { containerNamed, everyStatus } from '../podspec/pod-containers.ts';
import { hasAnythingRunning, type RuntimeContainer, type RuntimePod } from '../runtime/plan/runtime-state.ts';
import { HttpError } from './http-error.ts';

export interface FoundContainer {
  readonly pod: Pod;
  readonly spec: Container;
  readonly runtime: RuntimePod;
}

/** Upstream's `/runningpods`: what the runtime runs, whether or not the API has it. */
export function runningPods(pods: readonly RuntimePod[]): readonly Pod[] {
  return pods.filter(hasAnythingRunning).map(({ uid, name, namespace, containers }) => {
    const running = containers.filter(({ phase }) => phase === 'running');
    const spec = {
      containers: running.map((candidate) => ({ name: candidate.name, image: candidate.image, resources: {} })),
    };
    return { metadata: { name, namespace, uid }, spec, status: {} };
  });
}

export function findPod(directory: PodDirectory, namespace: string, name: string): Pod {
  const pod = directory.find(namespace, name);
  if (pod === undefined) {
    throw new HttpError(404, `pod "${name}" not found in namespace "${namespace}"`);
  }
  return pod;
}

export function findContainer(
  directory: PodDirectory,
  namespace: string,
  podName: string,
  name: string,
): FoundContainer {
  const pod = findPod(directory, namespace, podName);
  const spec = containerNamed(pod, name);
  if (spec === undefined) {
    throw new HttpError(404, `container not found ("${name}") in pod "${podName}"`);
  }
  const uid = pod.metadata?.uid ?? '';
  const runtime = directory.runtimePod(uid) ?? { uid, name: podName, namespace, sandboxes: [], containers: [] };
  return { pod, spec, runtime };
}

export function runningContainer(found: FoundContainer): RuntimeContainer {
  const running = found.runtime.containers.find(({ name, phase }) => name === found.spec.name && phase === 'running');
  if (running === undefined) {
    throw new HttpError(404, `container not found ("${found.spec.name}")`);
  }
  return running;
}

const pullFailures = new Map([
  ['ErrImagePull', "image can't be pulled"],
  ['ImagePullBackOff', 'trying and failing to pull image'],
]);

/**
 * The container run whose log is requested.
 * @throws HttpError with upstream's message when there is none
 */
export function loggedContainer(found: FoundContainer, previous: boolean): RuntimeContainer {
  const name = found.spec.name;
  const podName = found.pod.metadata?.name ?? '';
  const begun = found.runtime.containers.filter(
    (candidate) => candidate.name === name && candidate.phase !== 'created',
  );
  const state = everyStatus(found.pod).find((status) => status.name === name)?.state;
  const waits = state?.waiting !== undefined;
  // While a container waits for a restart, its last run is both the previous one and the only one with a log.
  const run = begun[previous && !waits ? 1 : 0];
  if (run !== undefined) {
    return run;
  }
  if (previous) {
    throw new HttpError(400, `previous terminated container "${name}" in pod "${podName}" not found`);
  }
  const subject = `container "${name}" in pod "${podName}"`;
  if (state?.terminated !== undefined) {
    throw new HttpError(400, `${subject} is terminated`);
  }
  if (state === undefined && isPodTerminal(found.pod)) {
    throw new HttpError(400, `${subject} is not available`);
  }
  const reason = state?.waiting?.reason ?? 'ContainerCreating';
  const detail = pullFailures.get(reason) ?? reason;
  throw new HttpError(400, `${subject} is waiting to start: ${detail}`);
}
