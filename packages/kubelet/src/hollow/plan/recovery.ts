// Rebuilds a hollow node's runtime state from pod statuses, so a restarted process restarts no container.
import {
  type BoundPod,
  type Container,
  type ContainerStateTerminated,
  type ContainerStatus,
  isPodTerminal,
} from '@wherry/api';
import { parseApiTime, withoutUndefined } from '@wherry/formats';
import { podGraceSeconds } from '../../pods/plan/termination.ts';
import { containerHash } from '../../podspec/container-hash.ts';
import { everyContainer, everyStatus } from '../../podspec/pod-containers.ts';
import type { RuntimeContainer, RuntimePod } from '../../runtime/plan/runtime-state.ts';

function bareId(containerId: string): string {
  return containerId.slice(containerId.indexOf('://') + 3);
}

function ended(base: RuntimeContainer, terminated: ContainerStateTerminated): RuntimeContainer {
  const startedAtMs = parseApiTime(terminated.startedAt) ?? base.createdAtMs;
  return {
    ...base,
    id: bareId(terminated.containerID ?? ''),
    phase: 'exited',
    createdAtMs: startedAtMs,
    startedAtMs,
    finishedAtMs: parseApiTime(terminated.finishedAt) ?? startedAtMs,
    exitCode: terminated.exitCode,
    ...withoutUndefined({ reason: terminated.reason, message: terminated.message }),
  };
}

function recoveredContainers(
  pod: BoundPod,
  spec: Container,
  status: ContainerStatus,
  sandboxId: string,
): RuntimeContainer[] {
  const { containerID, state, lastState, restartCount } = status;
  if (containerID === undefined) {
    return [];
  }
  const base: RuntimeContainer = {
    id: bareId(containerID),
    podUid: pod.metadata.uid,
    name: spec.name,
    attempt: restartCount,
    specHash: containerHash(spec),
    phase: 'created',
    createdAtMs: parseApiTime(pod.status?.startTime) ?? 0,
    image: status.image,
    imageId: status.imageID,
    sandboxId,
    graceSeconds: podGraceSeconds(pod),
  };
  const before = lastState?.terminated;
  const previous = { ...base, attempt: restartCount - 1 };
  if (state?.running !== undefined) {
    const startedAtMs = parseApiTime(state.running.startedAt) ?? base.createdAtMs;
    const now: RuntimeContainer = { ...base, phase: 'running', createdAtMs: startedAtMs, startedAtMs };
    return before?.containerID === undefined || restartCount === 0 ? [now] : [now, ended(previous, before)];
  }
  if (state?.terminated?.containerID !== undefined) {
    return [ended(base, state.terminated)];
  }
  // The container waits for a restart, so its last run is the newest one.
  return before?.containerID === undefined ? [] : [ended(base, before)];
}

/** The runtime state that the pod's status implies; undefined if the pod has not started or has terminated. */
export function recoveredPod(pod: BoundPod): RuntimePod | undefined {
  const { uid, name, namespace } = pod.metadata;
  const { podIPs = [] } = pod.status ?? {};
  if (isPodTerminal(pod)) {
    return undefined;
  }
  const sandboxId = uid.replaceAll('-', '').repeat(2);
  const statuses = everyStatus(pod);
  const containers = everyContainer(pod).flatMap((spec) => {
    const status = statuses.find((candidate) => candidate.name === spec.name);
    return status === undefined ? [] : recoveredContainers(pod, spec, status, sandboxId);
  });
  const hostNetwork = pod.spec?.hostNetwork === true;
  if (containers.length === 0 && (podIPs.length === 0 || hostNetwork)) {
    return undefined;
  }
  const sandbox = {
    id: sandboxId,
    podUid: uid,
    attempt: 0,
    ready: true,
    createdAtMs: parseApiTime(pod.status?.startTime) ?? 0,
    hostNetwork,
    pid: 1,
    ...(!hostNetwork && podIPs.length > 0 && { ips: podIPs.map(({ ip }) => ip) }),
  };
  return { uid, name, namespace, sandboxes: [sandbox], containers };
}
