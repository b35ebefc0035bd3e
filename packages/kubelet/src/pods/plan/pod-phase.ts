// Computes a pod's phase from its container statuses.
// Upstream: pkg/kubelet/kubelet_pods.go, getPhase.
import { type Container, type ContainerStateTerminated, type ContainerStatus, isSidecar, type Pod } from '@wherry/api';
import { restartsAfterExit } from './restart.ts';
import { RESTARTING_ALL } from './restart-all.ts';

export type PodPhase = 'Pending' | 'Running' | 'Succeeded' | 'Failed';

export interface PhaseInputs {
  readonly init: readonly ContainerStatus[];
  readonly regular: readonly ContainerStatus[];
  /** The pod will never start another container, whatever its restart policy says. */
  readonly terminal: boolean;
  /** Whether the pod's containers have been allowed to run before. */
  readonly initialized: boolean;
}

function runsAgain(pod: Pod, container: Container, end: ContainerStateTerminated): boolean {
  return end.reason === RESTARTING_ALL || restartsAfterExit(pod, container, end.exitCode);
}

function isFinalFailure(pod: Pod, container: Container, end: ContainerStateTerminated): boolean {
  return end.exitCode !== 0 && !runsAgain(pod, container, end);
}

function tallyInit(pod: Pod, statuses: readonly ContainerStatus[]) {
  // `failed` counts those that will not be started again.
  const tally = { pending: 0, failed: 0, sidecarPending: 0, running: 0, waiting: 0, unknown: 0 };
  for (const container of pod.spec?.initContainers ?? []) {
    const status = statuses.find((candidate) => candidate.name === container.name);
    const state = status?.state;
    const last = status?.lastState?.terminated;
    if (isSidecar(container)) {
      if (state?.running !== undefined) {
        if (status?.started !== true) {
          tally.sidecarPending++;
        }
        tally.running++;
      } else if (state?.waiting !== undefined) {
        if (last === undefined) {
          tally.sidecarPending++;
          tally.waiting++;
        }
      } else if (state?.terminated === undefined) {
        tally.sidecarPending++;
        tally.unknown++;
      }
      continue;
    }
    if (state?.terminated !== undefined) {
      if (isFinalFailure(pod, container, state.terminated)) {
        tally.failed++;
      }
    } else if (state?.waiting !== undefined && last !== undefined) {
      if (isFinalFailure(pod, container, last)) {
        tally.failed++;
      }
    } else {
      tally.pending++;
    }
  }
  return tally;
}

function tallyRegular(pod: Pod, statuses: readonly ContainerStatus[]) {
  const tally = { running: 0, waiting: 0, stopped: 0, succeeded: 0, restarting: 0, unknown: 0 };
  for (const container of pod.spec?.containers ?? []) {
    const status = statuses.find((candidate) => candidate.name === container.name);
    const state = status?.state;
    if (state?.running !== undefined) {
      tally.running++;
    } else if (state?.terminated !== undefined) {
      tally.stopped++;
      if (state.terminated.exitCode === 0) {
        tally.succeeded++;
      }
      if (runsAgain(pod, container, state.terminated)) {
        tally.restarting++;
      }
    } else if (state?.waiting !== undefined) {
      const last = status?.lastState?.terminated;
      if (last === undefined) {
        tally.waiting++;
      } else {
        tally.stopped++;
        if (runsAgain(pod, container, last)) {
          tally.restarting++;
        }
      }
    } else {
      tally.unknown++;
    }
  }
  return tally;
}

export function podPhase(pod: Pod, inputs: PhaseInputs): PodPhase {
  const init = tallyInit(pod, inputs.init);
  const regular = tallyRegular(pod, inputs.regular);
  const running = regular.running + init.running;
  const waiting = regular.waiting + init.waiting;
  const unknown = regular.unknown + init.unknown;
  if (init.failed > 0) {
    return 'Failed';
  }
  if (inputs.terminal && running === 0) {
    // A container that never ran has not succeeded either.
    return regular.succeeded === pod.spec?.containers.length ? 'Succeeded' : 'Failed';
  }
  if (init.pending > 0) {
    return 'Pending';
  }
  if (init.sidecarPending > 0 && !inputs.initialized) {
    return 'Pending';
  }
  if (waiting > 0) {
    return 'Pending';
  }
  if (running > 0 && unknown === 0) {
    return 'Running';
  }
  if (running === 0 && regular.stopped > 0 && unknown === 0) {
    if (regular.restarting > 0) {
      return 'Running';
    }
    return regular.stopped === regular.succeeded ? 'Succeeded' : 'Failed';
  }
  return 'Pending';
}
