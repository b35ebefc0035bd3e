// Computes container statuses from the runtime's state, the previous status and the last start failure.
// Upstream: pkg/kubelet/kubelet_pods.go, convertToAPIContainerStatuses.
import type { Container, ContainerState, ContainerStatus, Pod } from '@wherry/api';
import { isSidecar } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import { ephemeralContainers } from '../../podspec/pod-containers.ts';
import type { ProbeStatuses } from '../../probes/plan/probe-status.ts';
import {
  latestContainer,
  type RuntimeContainer,
  type RuntimePod,
  type StartFailure,
} from '../../runtime/plan/runtime-state.ts';
import { containerResize } from './resize.ts';
import { initContainerRestartsAfter, shouldContainerBeStarted } from './restart.ts';
import { RESTARTING_ALL } from './restart-all.ts';

export interface StatusInputs {
  /** Scheme of container ids: `docker`, `hollow`. */
  readonly runtimeName: string;
  readonly runtime: RuntimePod;
  readonly probes: ProbeStatuses;
  /** The keys are the names of containers. */
  readonly startFailures: ReadonlyMap<string, StartFailure>;
  /** Whether all init containers have completed and all sidecars have started. */
  readonly initialized: boolean;
  /** Whether a restart rule restarts all containers. */
  readonly isRestarting: boolean;
}

export const notLocated = {
  exitCode: 137,
  reason: 'ContainerStatusUnknown',
  message: 'The container could not be located when the pod was terminated',
};

function containerState(container: RuntimeContainer, runtimeName: string): ContainerState {
  const containerID = `${runtimeName}://${container.id}`;
  switch (container.phase) {
    case 'created':
      return { waiting: {} };
    case 'unknown':
      return { terminated: { ...notLocated, containerID } };
    case 'running':
      return { running: { startedAt: rfc3339(container.startedAtMs ?? container.createdAtMs) } };
    case 'exited':
      return {
        terminated: {
          exitCode: container.exitCode ?? 0,
          reason: container.reason ?? (container.exitCode === 0 ? 'Completed' : 'Error'),
          ...(container.message !== undefined && container.message !== '' && { message: container.message }),
          startedAt: rfc3339(container.startedAtMs ?? container.createdAtMs),
          finishedAt: rfc3339(container.finishedAtMs ?? container.createdAtMs),
          containerID,
        },
      };
  }
}

const lost = {
  exitCode: 137,
  reason: 'ContainerStatusUnknown',
  message: 'The container could not be located when the pod was deleted.  The container used to be Running',
};

const removed = { reason: RESTARTING_ALL, message: 'The container is removed because RestartAllContainers in place' };

function mountStatuses({ volumeMounts }: Container): Pick<ContainerStatus, 'volumeMounts'> {
  if (volumeMounts === undefined) {
    return {};
  }
  return {
    volumeMounts: volumeMounts.map(({ name, mountPath, readOnly }) => ({
      name,
      mountPath,
      ...(readOnly === true && { readOnly, recursiveReadOnly: 'Disabled' }),
    })),
  };
}

/** The status of a container that the runtime does not have: it was never created, or it was lost. */
function absentStatus(
  pod: Pod,
  container: Container,
  isInit: boolean,
  old: ContainerStatus | undefined,
  inputs: StatusInputs,
): ContainerStatus {
  const hasInit = (pod.spec?.initContainers ?? []).length > 0;
  const reason = hasInit ? 'PodInitializing' : 'ContainerCreating';
  const base = {
    name: container.name,
    image: container.image ?? '',
    imageID: old?.imageID ?? '',
    ready: false,
    restartCount: old?.restartCount ?? 0,
    ...(old?.lastState !== undefined && { lastState: old.lastState }),
    ...mountStatuses(container),
  };
  if (inputs.isRestarting && old !== undefined && old.state?.waiting === undefined) {
    const kept = old.state?.terminated === undefined ? base : old;
    const lastState = { terminated: { ...removed, exitCode: 137 } };
    return { ...kept, restartCount: old.restartCount + 1, state: { waiting: removed }, lastState };
  }
  if (old?.state?.terminated !== undefined) {
    return { ...old, ready: old.ready && isInit };
  }
  if (isInit && inputs.initialized && !isSidecar(container)) {
    const message =
      'Unable to get init container status from container runtime and pod has been initialized, treat it as exited normally';
    return { ...base, ready: true, state: { terminated: { reason: 'Completed', message, exitCode: 0 } } };
  }
  if (old?.state?.running !== undefined) {
    const deleted = pod.metadata?.deletionTimestamp !== undefined;
    return {
      ...base,
      restartCount: base.restartCount + (deleted ? 0 : 1),
      state: { waiting: { reason } },
      lastState: { terminated: lost },
    };
  }
  return { ...base, state: { waiting: { reason } } };
}

/**
 * An OOM kill may be detectable only when it happens, so a restarted kubelet keeps the reason from the previous status.
 */
function withReportedOomKill(container: RuntimeContainer, old: ContainerStatus | undefined): RuntimeContainer {
  const ends = [old?.state?.terminated, old?.lastState?.terminated];
  const known = ends.find((end) => end?.containerID?.endsWith(`://${container.id}`));
  return known?.reason === 'OOMKilled' ? { ...container, reason: known.reason } : container;
}

/** How the run before this one ended, if the runtime no longer has it. */
function reportedLastState(old: ContainerStatus | undefined, containerID: string): ContainerState {
  const ended = old?.containerID === containerID ? undefined : old?.state?.terminated;
  const terminated = ended ?? old?.lastState?.terminated;
  return terminated === undefined ? {} : { terminated };
}

function presentStatus(
  pod: Pod,
  container: Container,
  latest: RuntimeContainer,
  old: ContainerStatus | undefined,
  inputs: StatusInputs,
): ContainerStatus {
  const { runtime, runtimeName } = inputs;
  const previous = runtime.containers.find((other) => other.name === latest.name && other.id !== latest.id);
  const isResizing = latest.phase === 'running' && containerResize(pod, container, latest) !== undefined;
  // Until a resize is actuated, the status keeps the previous resources.
  const resources = isResizing ? (old?.resources ?? container.resources) : container.resources;
  const containerID = `${runtimeName}://${latest.id}`;
  const previousState =
    previous === undefined
      ? reportedLastState(old, containerID)
      : containerState(withReportedOomKill(previous, old), runtimeName);
  return {
    name: container.name,
    image: latest.image,
    imageID: latest.imageId,
    containerID,
    ready: false,
    restartCount: latest.attempt,
    state: containerState(withReportedOomKill(latest, old), runtimeName),
    lastState: previousState,
    ...(latest.user !== undefined && {
      user: { linux: { ...latest.user, supplementalGroups: [...latest.user.supplementalGroups] } },
    }),
    ...(resources !== undefined && { resources }),
    ...(container.resources?.requests !== undefined && { allocatedResources: container.resources.requests }),
    ...mountStatuses(container),
  };
}

function withStartFailure(
  pod: Pod,
  container: Container,
  isInit: boolean,
  status: ContainerStatus,
  inputs: StatusInputs,
) {
  const failure = inputs.startFailures.get(container.name);
  if (failure === undefined || !shouldContainerBeStarted(pod, container, inputs.runtime)) {
    return status;
  }
  const latest = latestContainer(inputs.runtime, container.name);
  const exited = latest?.phase === 'exited';
  if (isInit && exited && !isSidecar(container)) {
    if (!initContainerRestartsAfter(pod, container, latest.exitCode ?? 1)) {
      return status;
    }
  }
  return {
    ...status,
    ...(status.state?.terminated !== undefined && { lastState: status.state }),
    state: { waiting: { reason: failure.reason, message: failure.message } },
  };
}

function hasStarted(container: Container, latest: RuntimeContainer | undefined, probes: ProbeStatuses): boolean {
  if (latest?.phase !== 'running') {
    return false;
  }
  return container.startupProbe === undefined || probes.startup(latest.id) === 'success';
}

function isReady(container: Container, latest: RuntimeContainer | undefined, probes: ProbeStatuses): boolean {
  if (latest === undefined || !hasStarted(container, latest, probes)) {
    return false;
  }
  return container.readinessProbe === undefined || probes.readiness(latest.id) === 'success';
}

function containerStatus(
  pod: Pod,
  container: Container,
  isInit: boolean,
  old: ContainerStatus | undefined,
  inputs: StatusInputs,
): ContainerStatus {
  const latest = latestContainer(inputs.runtime, container.name);
  const base =
    latest === undefined
      ? absentStatus(pod, container, isInit, old, inputs)
      : presentStatus(pod, container, latest, old, inputs);
  const status = withStartFailure(pod, container, isInit, base, inputs);
  if (isInit && !isSidecar(container)) {
    const done = status.state?.terminated?.exitCode === 0;
    return { ...status, ready: done, started: status.state?.running !== undefined };
  }
  const started = hasStarted(container, latest, inputs.probes);
  return { ...status, ready: isReady(container, latest, inputs.probes), started };
}

export interface ContainerStatuses {
  readonly init: readonly ContainerStatus[];
  readonly regular: readonly ContainerStatus[];
  readonly ephemeral: readonly ContainerStatus[];
}

function byName(containers: readonly Container[]): readonly Container[] {
  return containers.toSorted((left, right) => (left.name < right.name ? -1 : 1));
}

/** Statuses of all containers of the pod. As upstream: init containers in the order of the spec, the others by name. */
export function containerStatuses(pod: Pod, inputs: StatusInputs): ContainerStatuses {
  const oldOf = (list: readonly ContainerStatus[] | undefined, name: string) => list?.find((old) => old.name === name);
  return {
    init: (pod.spec?.initContainers ?? []).map((container) =>
      containerStatus(pod, container, true, oldOf(pod.status?.initContainerStatuses, container.name), inputs),
    ),
    regular: byName(pod.spec?.containers ?? []).map((container) =>
      containerStatus(pod, container, false, oldOf(pod.status?.containerStatuses, container.name), inputs),
    ),
    ephemeral: byName(ephemeralContainers(pod)).map((container) => {
      const old = oldOf(pod.status?.ephemeralContainerStatuses, container.name);
      const { started: _, ...status } = containerStatus(pod, container, false, old, inputs);
      return { ...status, ready: false };
    }),
  };
}
