// From the names in a URL to the container of the runtime they mean.

import { type Container, isPodTerminal, type Pod } from '@wherry/api';
import type { PodDirectory } from '../pods/pod-directory.ts';
import { containerNamed, everyStatus } from '../podspec/pod-containers.ts';
import type { RuntimeContainer, RuntimePod } from '../runtime/plan/runtime-state.ts';
import { HttpError } from './http-error.ts';

export interface FoundContainer {
  readonly pod: Pod;
  readonly spec: Container;
  readonly runtime: RuntimePod;
}

/** Upstream's `/runningpods`: what the runtime runs, whether or not the API has it. */
export function runningPods(pods: readonly RuntimePod[]): readonly Pod[] {
  return pods.flatMap(({ uid, name, namespace, sandboxes, containers }) => {
    const running = containers.filter(({ phase }) => phase === 'running');
    if (running.length === 0 && !sandboxes.some(({ ready }) => ready)) return [];
    const spec = { containers: running.map((one) => ({ name: one.name, image: one.image, resources: {} })) };
    return [{ metadata: { name, namespace, uid }, spec, status: {} }];
  });
}

export function findPod(directory: PodDirectory, namespace: string, name: string): Pod {
  const pod = directory.find(namespace, name);
  if (pod === undefined) throw new HttpError(404, `pod "${name}" not found in namespace "${namespace}"`);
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
  if (spec === undefined) throw new HttpError(404, `container not found ("${name}") in pod "${podName}"`);
  const uid = pod.metadata?.uid ?? '';
  const runtime = directory.runtimePod(uid) ?? { uid, name: podName, namespace, sandboxes: [], containers: [] };
  return { pod, spec, runtime };
}

export function runningContainer(found: FoundContainer): RuntimeContainer {
  const running = found.runtime.containers.find(({ name, phase }) => name === found.spec.name && phase === 'running');
  if (running === undefined) throw new HttpError(404, `container not found ("${found.spec.name}")`);
  return running;
}

const pullTroubles = new Map([
  ['ErrImagePull', "image can't be pulled"],
  ['ImagePullBackOff', 'trying and failing to pull image'],
]);

/** The run whose log is meant. @throws HttpError with upstream's words when there is none */
export function loggedContainer(found: FoundContainer, previous: boolean): RuntimeContainer {
  const name = found.spec.name;
  const podName = found.pod.metadata?.name ?? '';
  const begun = found.runtime.containers.filter((one) => one.name === name && one.phase !== 'created');
  const state = everyStatus(found.pod).find((status) => status.name === name)?.state;
  const waits = state?.waiting !== undefined;
  // While a container waits to be restarted, the run that ended last is its previous one and all it has to show.
  const answer = begun[previous && !waits ? 1 : 0];
  if (answer !== undefined) return answer;
  if (previous) throw new HttpError(400, `previous terminated container "${name}" in pod "${podName}" not found`);
  const subject = `container "${name}" in pod "${podName}"`;
  if (state?.terminated !== undefined) throw new HttpError(400, `${subject} is terminated`);
  if (state === undefined && isPodTerminal(found.pod)) throw new HttpError(400, `${subject} is not available`);
  const reason = state?.waiting?.reason ?? 'ContainerCreating';
  const trouble = pullTroubles.get(reason) ?? reason;
  throw new HttpError(400, `${subject} is waiting to start: ${trouble}`);
}
