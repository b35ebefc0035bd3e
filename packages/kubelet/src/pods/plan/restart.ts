// Whether a container that is not running must be started or restarted.
// Upstream: pkg/kubelet/container/helpers.go, ShouldContainerBeRestarted.
import { type Container, containerShouldRestart, type Pod } from '@wherry/api';
import { latestContainer, type RuntimePod } from '../../runtime/plan/runtime-state.ts';

export function shouldRestartOnFailure(pod: Pod): boolean {
  return pod.spec?.restartPolicy !== 'Never';
}

export function restartsAfterExit(pod: Pod, container: Container, exitCode: number): boolean {
  return containerShouldRestart(container, pod.spec?.restartPolicy, exitCode);
}

/** True if the container was never started, is in no known state, or its restart policy asks for another run. */
export function shouldContainerBeStarted(pod: Pod, container: Container, runtime: RuntimePod): boolean {
  if (pod.metadata?.deletionTimestamp !== undefined) {
    return false;
  }
  const latest = latestContainer(runtime, container.name);
  if (latest === undefined) {
    return true;
  }
  switch (latest.phase) {
    case 'running':
      return false;
    case 'created':
    case 'unknown':
      return true;
    case 'exited':
      return restartsAfterExit(pod, container, latest.exitCode ?? 1);
  }
}

/** The restart policy of an init container: a pod's `Always` means `OnFailure` for it. */
export function initContainerRestartsAfter(pod: Pod, container: Container, exitCode: number): boolean {
  if (exitCode === 0) {
    return false;
  }
  if (container.restartPolicy === undefined) {
    return shouldRestartOnFailure(pod);
  }
  return restartsAfterExit(pod, container, exitCode);
}
