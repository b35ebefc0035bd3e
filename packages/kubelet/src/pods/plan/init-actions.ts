// Decides which init containers and sidecars to start or kill. They are examined from last to first, because earlier
// ones may have been removed from the runtime.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_container.go, computeInitContainerActions.

import { type Container, isSidecar, type Pod } from '@wherry/api';
import { isHashOf } from '../../podspec/container-hash.ts';
import type { ProbeStatuses } from '../../probes/plan/probe-status.ts';
import { latestContainer, type RuntimeContainer, type RuntimePod } from '../../runtime/plan/runtime-state.ts';
import { type ContainerKill, type ContainerUpdate, containerKill } from './container-actions.ts';
import { containerResize } from './resize.ts';
import { initContainerRestartsAfter } from './restart.ts';

export interface InitActions {
  /** Whether the pod's containers may run. */
  readonly initialized: boolean;
  /** An init container failed and will not be restarted. */
  readonly podFailed: boolean;
  readonly kill: readonly ContainerKill[];
  readonly update: readonly ContainerUpdate[];
  readonly start: readonly string[];
  readonly why: string;
}

interface Step {
  readonly startSelf?: boolean;
  readonly startNext?: boolean;
  readonly kill?: ContainerKill;
  readonly update?: ContainerUpdate;
  readonly podFailed?: boolean;
  readonly why: string;
}

function restart(kill: ContainerKill, startNext: boolean): Step {
  return { startSelf: true, startNext, kill, why: kill.message };
}

function stepRunningSidecar(pod: Pod, container: Container, status: RuntimeContainer, probes: ProbeStatuses): Step {
  const name = container.name;
  if (container.startupProbe !== undefined) {
    const startup = probes.startup(status.id);
    if (startup === undefined) {
      return { why: `waiting for the startup probe of ${name}` };
    }
    if (startup === 'failure') {
      return restart(containerKill('Init container', status, 'startup-probe'), false);
    }
  }
  if (!isHashOf(status.specHash, container)) {
    return restart(containerKill('Init container', status, 'definition-changed'), true);
  }
  if (container.livenessProbe !== undefined && probes.liveness(status.id) === 'failure') {
    return restart(containerKill('Init container', status, 'liveness-probe'), true);
  }
  const resize = containerResize(pod, container, status);
  if (resize?.needsRestart === true) {
    return restart(containerKill('Container', status, 'resize'), true);
  }
  const update = resize === undefined ? {} : { update: { id: status.id, name, cgroup: resize.cgroup } };
  return { startNext: true, why: `sidecar ${name} has started`, ...update };
}

function stepInitContainer(pod: Pod, container: Container, status: RuntimeContainer, probes: ProbeStatuses): Step {
  const name = container.name;
  const restartable = isSidecar(container);
  switch (status.phase) {
    case 'created':
      return { startSelf: true, why: `init container ${name} was created but never started` };
    case 'running': {
      if (restartable) {
        return stepRunningSidecar(pod, container, status, probes);
      }
      const why = `init container ${name} is running`;
      const resize = containerResize(pod, container, status);
      return resize === undefined ? { why } : { why, update: { id: status.id, name, cgroup: resize.cgroup } };
    }
    case 'exited': {
      const exitCode = status.exitCode ?? 1;
      if (restartable) {
        return { startSelf: true, why: `sidecar ${name} exited` };
      }
      if (exitCode === 0) {
        return { startNext: true, why: `init container ${name} completed` };
      }
      const why = `init container ${name} failed with exit code ${exitCode}`;
      return initContainerRestartsAfter(pod, container, exitCode) ? { startSelf: true, why } : { podFailed: true, why };
    }
    case 'unknown':
      return restart(containerKill('Init container', status, 'unknown-state'), false);
  }
}

/** What the init containers need next. A pod without any is initialized. */
export function computeInitActions(pod: Pod, all: RuntimePod, probes: ProbeStatuses): InitActions {
  const containers = pod.spec?.initContainers ?? [];
  if (containers.length === 0) {
    return { initialized: true, podFailed: false, kill: [], update: [], start: [], why: 'no init containers' };
  }
  // Containers of an earlier sandbox (before a reboot, say) do not count, since init containers also prepare the
  // sandbox.
  const runtime = { ...all, containers: all.containers.filter(({ sandboxId }) => sandboxId === all.sandboxes[0]?.id) };
  let initialized = (pod.spec?.containers ?? []).some(({ name }) => latestContainer(runtime, name) !== undefined);
  let laterSeen = initialized;
  const kill: ContainerKill[] = [];
  const update: ContainerUpdate[] = [];
  const start: string[] = [];
  const reasons: string[] = [];
  for (let index = containers.length - 1; index >= 0; index--) {
    const container = containers[index];
    if (container === undefined) {
      continue;
    }
    const restartable = isSidecar(container);
    if (laterSeen && !restartable) {
      continue;
    }
    const status = latestContainer(runtime, container.name);
    if (status === undefined) {
      if (laterSeen) {
        start.push(container.name);
      }
      continue;
    }
    const step = stepInitContainer(pod, container, status, probes);
    if (step.podFailed === true) {
      return { initialized: false, podFailed: true, kill, update: [], start: [], why: step.why };
    }
    if (step.startSelf === true) {
      start.push(container.name);
    }
    if (step.kill !== undefined) {
      kill.push(step.kill);
    }
    if (step.update !== undefined) {
      update.push(step.update);
    }
    if (step.startNext === true && !laterSeen) {
      const next = containers[index + 1];
      if (next === undefined) {
        initialized = true;
      } else {
        start.push(next.name);
      }
    }
    reasons.push(step.why);
    laterSeen = true;
  }
  const first = containers[0];
  if (!laterSeen && first !== undefined) {
    start.push(first.name);
    reasons.push(`init container ${first.name} comes first`);
  }
  return { initialized, podFailed: false, kill, update, start: start.reverse(), why: reasons.join('; ') };
}
