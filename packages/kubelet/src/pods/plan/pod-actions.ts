// Which containers of a pod to stop and start. This is a pure function, `computePodActions`; sync-pod.ts executes it.
//
// The problem. Containers exit, fail probes and change their image; init containers come first; the sandbox that holds
// the pod's network can die. And the kubelet may restart at any time, while its containers go on running.
//
// The idea. Keep no progress in memory. Compare the spec with what the runtime reports: each container's labels say which
// pod, which run and which version of the spec it belongs to. The sandbox is decided first, since all containers depend
// on it, then the init containers, then each of the others.
//
// The invariant. A container that runs, matches its spec and passes its probes is left alone while its sandbox is ready.
// So restarting or upgrading a kubelet restarts no container.
//
// A container that keeps exiting is planned again each time, and only its start is delayed: `wherry lab run crash-loop`.
//
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_manager.go, computePodActions.

import type { Container, Pod } from '@wherry/api';
import { type PodResize, podCgroup, podResize } from '../../cgroups/plan/pod-cgroup.ts';
import { isHashOf } from '../../podspec/container-hash.ts';
import { ephemeralContainers } from '../../podspec/pod-containers.ts';
import type { ProbeStatuses } from '../../probes/plan/probe-status.ts';
import {
  KILLED_EXIT_CODE,
  latestContainer,
  type RuntimeContainer,
  type RuntimePod,
} from '../../runtime/plan/runtime-state.ts';
import { type ContainerKill, type ContainerUpdate, containerKill, type KillReason } from './container-actions.ts';
import { computeInitActions } from './init-actions.ts';
import { containerResize } from './resize.ts';
import { restartsAfterExit, shouldContainerBeStarted, shouldRestartOnFailure } from './restart.ts';
import { containersToReset, isMarkedRestarting } from './restart-all.ts';

export interface PodActions {
  /** One sentence for the plan's log line. */
  readonly why: string;
  /** Stop all containers and the sandbox first. With `createSandbox` the pod then starts again. */
  readonly killPod: boolean;
  readonly createSandbox: boolean;
  /** Attempt number of the sandbox to create, or of the one in use. */
  readonly attempt: number;
  readonly sandboxId?: string;
  readonly kill: readonly ContainerKill[];
  /** Containers to stop and remove, one after another, before all start again. A plan with these has nothing else. */
  readonly reset?: readonly RuntimeContainer[];
  readonly update: readonly ContainerUpdate[];
  /** New limits for the pod's cgroup. */
  readonly podResize?: PodResize;
  /** Container names, in order. `start` is empty while the pod is not initialized. */
  readonly startInit: readonly string[];
  readonly start: readonly string[];
  /** Ephemeral containers need only a sandbox, so that an init container can be debugged. */
  readonly startEphemeral: readonly string[];
}

export interface SandboxDecision {
  readonly create: boolean;
  readonly attempt: number;
  readonly sandboxId?: string;
  readonly why: string;
}

/** Whether the pod needs a (new) sandbox. */
export function decideSandbox(pod: Pod, runtime: RuntimePod): SandboxDecision {
  const latest = runtime.sandboxes[0];
  if (latest === undefined) {
    return { create: true, attempt: 0, why: 'no sandbox exists' };
  }
  const next = { create: true, attempt: latest.attempt + 1, sandboxId: latest.id };
  const readyCount = runtime.sandboxes.filter((sandbox) => sandbox.ready).length;
  if (readyCount > 1) {
    return { ...next, why: 'more than one sandbox is ready' };
  }
  if (!latest.ready) {
    return { ...next, why: 'the sandbox is not ready' };
  }
  const hostNetwork = pod.spec?.hostNetwork === true;
  if (latest.hostNetwork !== hostNetwork) {
    return { ...next, why: 'the network namespace mode changed' };
  }
  if (!hostNetwork && latest.ips === undefined) {
    return { ...next, why: 'the sandbox has no address' };
  }
  return { create: false, attempt: latest.attempt, sandboxId: latest.id, why: 'the sandbox is ready' };
}

/** Whether a pod whose sandbox is gone starts again: one container that would be restarted is enough. */
function mayRunAgain(pod: Pod, runtime: RuntimePod): boolean {
  if (shouldRestartOnFailure(pod)) {
    return true;
  }
  return (pod.spec?.containers ?? []).some((container) =>
    restartsAfterExit(pod, container, latestContainer(runtime, container.name)?.exitCode ?? KILLED_EXIT_CODE),
  );
}

function containersForNewSandbox(pod: Pod, runtime: RuntimePod): readonly string[] {
  return (pod.spec?.containers ?? [])
    .filter((container) => {
      const latest = latestContainer(runtime, container.name);
      const succeeded = latest?.phase === 'exited' && latest.exitCode === 0;
      return !(succeeded && !restartsAfterExit(pod, container, 0) && shouldRestartOnFailure(pod));
    })
    .map((container) => container.name);
}

function emptyPlan(sandbox: SandboxDecision): PodActions {
  return {
    why: sandbox.why,
    killPod: false,
    createSandbox: false,
    attempt: sandbox.attempt,
    ...(sandbox.sandboxId !== undefined && { sandboxId: sandbox.sandboxId }),
    kill: [],
    update: [],
    startInit: [],
    start: [],
    startEphemeral: [],
  };
}

function planNewSandbox(pod: Pod, runtime: RuntimePod, sandbox: SandboxDecision): PodActions {
  const base = { ...emptyPlan(sandbox), killPod: true, createSandbox: true };
  if (!mayRunAgain(pod, runtime) && sandbox.attempt !== 0 && runtime.containers.length > 0) {
    return { ...base, createSandbox: false, why: `${sandbox.why}; restartPolicy Never forbids another run` };
  }

  const start = containersForNewSandbox(pod, runtime);
  if (start.length === 0) {
    return { ...base, createSandbox: false, why: 'all containers have completed' };
  }
  const firstInit = pod.spec?.initContainers?.[0];
  if (firstInit !== undefined) {
    return { ...base, startInit: [firstInit.name] };
  }
  return { ...base, start };
}

type ContainerDecision =
  | { readonly kind: 'keep'; readonly update?: ContainerUpdate }
  | { readonly kind: 'start'; readonly kill?: ContainerKill }
  | { readonly kind: 'kill'; readonly kill: ContainerKill; readonly restart: boolean }
  | { readonly kind: 'leave' };

function decideContainer(
  pod: Pod,
  container: Container,
  runtime: RuntimePod,
  probes: ProbeStatuses,
): ContainerDecision {
  const latest = latestContainer(runtime, container.name);
  if (latest === undefined || latest.phase !== 'running') {
    if (!shouldContainerBeStarted(pod, container, runtime)) {
      return { kind: 'leave' };
    }
    if (latest?.phase !== 'unknown') {
      return { kind: 'start' };
    }
    return { kind: 'start', kill: containerKill('Container', latest, 'unknown-state') };
  }

  const name = container.name;
  const restart = restartsAfterExit(pod, container, KILLED_EXIT_CODE);
  const kill = (reason: KillReason) => containerKill('Container', latest, reason);
  if (!isHashOf(latest.specHash, container)) {
    return { kind: 'kill', kill: kill('definition-changed'), restart: true };
  }
  if (probes.liveness(latest.id) === 'failure') {
    return { kind: 'kill', kill: kill('liveness-probe'), restart };
  }
  if (probes.startup(latest.id) === 'failure') {
    return { kind: 'kill', kill: kill('startup-probe'), restart };
  }

  const resize = containerResize(pod, container, latest);
  if (resize === undefined) {
    return { kind: 'keep' };
  }
  if (resize.needsRestart) {
    return { kind: 'start', kill: kill('resize') };
  }
  return { kind: 'keep', update: { id: latest.id, name, cgroup: resize.cgroup } };
}

/** The plan for a pod that is meant to run. */
export function computePodActions(pod: Pod, runtime: RuntimePod, probes: ProbeStatuses): PodActions {
  const sandbox = decideSandbox(pod, runtime);
  if (isMarkedRestarting(pod)) {
    return {
      ...emptyPlan(sandbox),
      why: 'a restart rule restarts all containers',
      reset: containersToReset(pod, runtime),
    };
  }
  if (sandbox.create) {
    return planNewSandbox(pod, runtime, sandbox);
  }

  const group = runtime.sandboxes[0]?.cgroup;
  const resize = group && podResize(podCgroup(pod).limits, group);
  const base = {
    createSandbox: false,
    attempt: sandbox.attempt,
    ...(resize !== undefined && { podResize: resize }),
    ...(sandbox.sandboxId !== undefined && { sandboxId: sandbox.sandboxId }),
    startEphemeral: ephemeralContainers(pod)
      .map(({ name }) => name)
      .filter((name) => latestContainer(runtime, name) === undefined),
  };
  const terminating = { ...base, killPod: true, update: [], startInit: [], start: [], startEphemeral: [] };

  const init = computeInitActions(pod, runtime, probes);
  if (init.podFailed) {
    return { ...terminating, why: init.why, kill: [] };
  }
  if (!init.initialized) {
    const { why, kill, update } = init;
    return { ...base, why, killPod: false, kill, update, startInit: init.start, start: [] };
  }

  // `docker restart` can bring back a container that the kubelet has already replaced. It would hold its successor's ports.
  const superseded = runtime.containers
    .filter((each) => each.phase === 'running' && each !== latestContainer(runtime, each.name))
    .map((each) => containerKill('Container', each, 'superseded'));
  const kill: ContainerKill[] = [...init.kill, ...superseded];
  const update: ContainerUpdate[] = [...init.update];
  const start: string[] = [];
  const reasons = superseded.map(({ message }) => message);
  let kept = 0;
  for (const container of pod.spec?.containers ?? []) {
    const decision = decideContainer(pod, container, runtime, probes);
    if (decision.kind === 'keep') {
      kept++;
      if (decision.update !== undefined) {
        update.push(decision.update);
      }
    }
    if (decision.kind === 'start') {
      start.push(container.name);
      if (decision.kill !== undefined) {
        kill.push(decision.kill);
      }
      reasons.push(decision.kill?.message ?? `${container.name} is not running`);
    }
    if (decision.kind === 'kill') {
      const { message } = decision.kill;
      kill.push(decision.restart ? { ...decision.kill, message: `${message}, will be restarted` } : decision.kill);
      if (decision.restart) {
        start.push(container.name);
      }
      reasons.push(message);
    }
  }

  if (kept === 0 && start.length === 0) {
    // Sidecars must not keep a pod alive whose containers are all done.
    return { ...terminating, why: 'all containers have completed', kill };
  }

  if (base.startEphemeral.length > 0) {
    reasons.push(`debugging with ${base.startEphemeral.join(', ')}`);
  }
  if (update.length > 0) {
    reasons.push(`resizing ${update.map(({ name }) => name).join(', ')}`);
  }
  if (resize !== undefined) {
    reasons.push('resizing the pod');
  }
  const why = [...reasons, ...(init.start.length > 0 ? [init.why] : [])].join('; ') || 'nothing to do';
  return { ...base, why, killPod: false, kill, update, startInit: init.start, start };
}
