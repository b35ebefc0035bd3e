// The action `RestartAllContainers` of a restart rule (KEP-5532): all containers of a pod are removed and start again,
// beginning with the init containers. The pod keeps its sandbox, its address and its volumes.
//
// The restart takes two syncs. The first sets the condition `AllContainersRestarting` and removes the containers. The
// second finds none, resets the condition, and starts the pod as if it were new. The container whose exit caused the
// restart is removed last, so a kubelet that is restarted in between finds that cause again.
//
// Upstream: pkg/kubelet/container/helpers.go, ShouldAllContainersRestart.
import { allContainers, type Container, getCondition, type Pod, restartRuleAction } from '@wherry/api';
import { everyStatus } from '../../podspec/pod-containers.ts';
import { latestContainer, type RuntimeContainer, type RuntimePod } from '../../runtime/plan/runtime-state.ts';

/** The reason in the status of a container that was removed for such a restart. */
export const RESTARTING_ALL = 'RestartingAllContainers';

function causesRestart(container: Container, exitCode: number | undefined): boolean {
  return exitCode !== undefined && restartRuleAction(container, exitCode) === 'RestartAllContainers';
}

function exitCodeOf(run: RuntimeContainer | undefined): number | undefined {
  return run?.phase === 'exited' ? run.exitCode : undefined;
}

/** Whether the pod's last status has the condition `AllContainersRestarting`. */
export function isMarkedRestarting(pod: Pod): boolean {
  return getCondition(pod.status?.conditions, 'AllContainersRestarting')?.status === 'True';
}

/** Whether a restart of all containers has begun, or an exit asks for one. */
export function shouldRestartAll(pod: Pod, runtime: RuntimePod): boolean {
  if (isMarkedRestarting(pod)) {
    return true;
  }
  return allContainers(pod.spec).some((container) => {
    if (container.restartPolicyRules === undefined) {
      return false;
    }
    const run = latestContainer(runtime, container.name);
    if (run?.phase !== 'exited') {
      return false;
    }
    const reported = everyStatus(pod).find(({ name }) => name === container.name)?.state?.terminated;
    return causesRestart(container, run.exitCode) || causesRestart(container, reported?.exitCode);
  });
}

/** All runs of the pod's containers and init containers, in the order of their removal. */
export function containersToReset({ spec }: Pod, runtime: RuntimePod): readonly RuntimeContainer[] {
  const causes: RuntimeContainer[] = [];
  const others: RuntimeContainer[] = [];
  for (const container of [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])]) {
    for (const run of runtime.containers.filter(({ name }) => name === container.name)) {
      const list = causesRestart(container, exitCodeOf(run)) ? causes : others;
      list.push(run);
    }
  }
  return [...others, ...causes];
}
