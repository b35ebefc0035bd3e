// Terminates a pod: stops its containers in order within the grace period, then removes its sandbox, addresses and
// files.
// Upstream: pkg/kubelet/kubelet.go, SyncTerminatingPod and SyncTerminatedPod.

import { type BoundPod, isConditionTrue, isPodTerminal, labelSelectorMatches } from '@wherry/api';
import { pause } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import { waitAtMost } from '../concurrency/deadline.ts';
import { containerNamed } from '../podspec/pod-containers.ts';
import { isStaticPod } from '../podspec/pod-kind.ts';
import type { RuntimeContainer, RuntimePod } from '../runtime/plan/runtime-state.ts';
import { runHook } from './lifecycle-hooks.ts';
import { allocatedPod } from './plan/resize.ts';
import {
  drainDelayMs,
  GRACE_AFTER_HOOK_MS_MIN,
  graceAfterHookMs,
  podGraceSeconds,
  terminationWaves,
} from './plan/termination.ts';
import { computeStatus, orAborted, type PodEnvironment, type PodState } from './pod-environment.ts';
import { logExits, logPodWait, noteExit, startPodWait } from './pod-waits.ts';
import { withTerminationMessages } from './termination-messages.ts';
import { DRAINING, EXITING, GRACE_PERIOD, PRE_STOP } from './waits/containers.ts';

/** A timer may fire this much before or after its deadline. */
const TIMER_SLACK_MS = 10;
/** The grace period, and not the hook, sets the length of this wait. */
const HOOK_CUT_OFF = { ...GRACE_PERIOD, reason: 'the preStop hook ran until the grace period was over' };
/** However little is left of the grace period, SIGKILL follows SIGTERM no sooner. */
const LEAST_GRACE = {
  ...GRACE_PERIOD,
  reason: 'the container had the least time between SIGTERM and SIGKILL',
  setting: undefined,
};

export interface ContainerKillRequest {
  readonly id: string;
  readonly name: string;
  /** Text of the Killing event. */
  readonly message: string;
  readonly graceMs: number;
  readonly runPreStop: boolean;
  /**
   * After the hook, SIGTERM waits for this promise (the containers that stop earlier), at most until the grace period
   * ends.
   */
  readonly predecessors?: Promise<unknown> | undefined;
  /** Delay of SIGTERM, concurrent with the hook, so that proxies remove the pod first. */
  readonly drainMs?: number;
}

/** Runs preStop, sends SIGTERM, and SIGKILL after the grace period. Resolves when the container has exited. */
export async function killContainer(
  state: PodState,
  pod: BoundPod | undefined,
  kill: ContainerKillRequest,
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<void> {
  const { cache, clock, events, logger, hostIps, runtime } = environment;
  if (pod !== undefined) {
    events.container(pod, kill.name, 'Normal', 'Killing', kill.message);
  }
  noteExit(state, kill.name, kill.id);
  const startedAtMs = clock.monotonicMs();
  const interrupted = AbortSignal.any([signal, state.graceOver.signal]);
  const container = containerNamed(pod, kill.name);
  const drainMs = kill.drainMs ?? 0;
  const drained = drainMs > 0 ? pause(clock, drainMs, interrupted) : undefined;
  const hook = kill.runPreStop ? container?.lifecycle?.preStop : undefined;
  if (pod !== undefined && container !== undefined && hook !== undefined) {
    const [podIp = ''] = cache.get(state.identity.uid)?.sandboxes[0]?.ips ?? hostIps;
    const target = { pod, container, containerId: kill.id, podIp };
    const hookEnded = startPodWait(state, environment);
    try {
      await orAborted(
        runHook(hook, target, { timeoutMs: kill.graceMs, signal: interrupted }, environment),
        interrupted,
      );
    } catch (error) {
      if (!interrupted.aborted) {
        events.container(pod, kill.name, 'Warning', 'FailedPreStopHook', 'PreStopHook failed');
        logger.warn({ err: error, pod: state.identity, container: kill.name }, 'PreStop hook failed');
      }
    }
    const isCutOff = interrupted.aborted || clock.monotonicMs() - startedAtMs > kill.graceMs - TIMER_SLACK_MS;
    hookEnded({ ...(isCutOff ? HOOK_CUT_OFF : PRE_STOP), container: kill.name });
  }
  const drainEnded = startPodWait(state, environment);
  await drained;
  drainEnded(DRAINING);
  if (kill.predecessors !== undefined) {
    const leftMs = Math.max(0, startedAtMs + kill.graceMs - clock.monotonicMs());
    await waitAtMost(clock, leftMs, kill.predecessors, interrupted);
  }
  signal.throwIfAborted();
  const signalledAtMs = clock.monotonicMs();
  const graceMs = graceAfterHookMs(kill.graceMs, signalledAtMs - startedAtMs);
  const stopping = runtime.stopContainer(kill.id, graceMs);
  try {
    await orAborted(stopping, interrupted);
  } catch (error) {
    if (signal.aborted || !interrupted.aborted) {
      throw error;
    }
    // A shortened grace period is over. No second SIGTERM is sent, which many programs take as an order to exit at once.
    const leftMs = Math.max(0, signalledAtMs + GRACE_AFTER_HOOK_MS_MIN - clock.monotonicMs());
    await waitAtMost(clock, leftMs, stopping, signal);
    signal.throwIfAborted();
    await orAborted(runtime.stopContainer(kill.id, 0), signal);
  }
  const ms = clock.monotonicMs() - signalledAtMs;
  // The runtime takes whole seconds.
  const wasKilled = interrupted.aborted || Math.round(ms) >= Math.max(1, Math.floor(graceMs / 1000)) * 1000;
  const isOvertime = signalledAtMs - startedAtMs + graceMs > kill.graceMs + TIMER_SLACK_MS;
  const untilKill = isOvertime ? LEAST_GRACE : GRACE_PERIOD;
  logPodWait(state, environment, { ...(wasKilled ? untilKill : EXITING), container: kill.name, ms });
}

function isSelected(pod: BoundPod, environment: PodEnvironment): boolean {
  const labels = pod.metadata.labels ?? {};
  return environment.services().some((service) => {
    const selector = service.spec?.selector;
    if (selector === undefined || Object.keys(selector).length === 0) {
      return false;
    }
    if (service.metadata?.namespace !== pod.metadata.namespace) {
      return false;
    }
    return labelSelectorMatches({ matchLabels: selector }, labels);
  });
}

/** Reads the pod's state from the runtime, with the termination messages of its exited containers. */
export async function readRuntimeState(state: PodState, environment: PodEnvironment): Promise<RuntimePod> {
  const { cache, runtime, files } = environment;
  const found = await cache.refresh(state.identity);
  logExits(state, environment, found);
  return withTerminationMessages(state, found, runtime, files);
}

/** Stops and removes containers for a restart of all of them. No preStop hook runs, and their logs stay. */
export async function resetContainers(
  state: PodState,
  pod: BoundPod,
  containers: readonly RuntimeContainer[],
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<void> {
  for (const { id, name, phase } of containers) {
    if (phase !== 'exited') {
      const kill = { id, name, message: 'killing', graceMs: 0, runPreStop: false };
      await killContainer(state, pod, kill, environment, signal);
    }
    await environment.runtime.remove(id);
  }
}

/** The pod's current grace period. */
export function currentGraceMs(state: PodState, runtime: RuntimePod | undefined): number {
  if (state.pod !== undefined) {
    return Math.min(podGraceSeconds(state.pod) * 1000, state.graceMsMax);
  }
  return Math.max(1, runtime?.containers[0]?.graceSeconds ?? 1) * 1000;
}

/** Stops all containers within one grace period. All preStop hooks begin at once; SIGTERM is sent in waves. */
export async function stopAllContainers(
  state: PodState,
  runtime: RuntimePod,
  { graceMs, drain }: { readonly graceMs: number; readonly drain: boolean },
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<void> {
  const pod = state.pod ?? podOfHooks(runtime);
  // After a kubelet restart only the API's conditions are known.
  const conditions = environment.status.get(state.identity.uid)?.conditions ?? pod?.status?.conditions;
  const ready = isConditionTrue(conditions, 'Ready');
  const selected = drain && pod !== undefined && isSelected(pod, environment);
  const drainMs = drainDelayMs({ ready, selected, graceMs, drainMs: environment.drainMs });
  const kills: Promise<void>[] = [];
  for (const wave of terminationWaves(pod, runtime)) {
    const order = kills.length === 0 ? { drainMs } : { predecessors: Promise.allSettled([...kills]) };
    for (const { id, name, phase } of wave) {
      const kill = { id, name, message: `Stopping container ${name}`, graceMs, runPreStop: phase === 'running' };
      kills.push(killContainer(state, pod, { ...kill, ...order }, environment, signal));
    }
  }
  await Promise.all(kills);
}

/**
 * As much of an orphan as its preStop hooks need; undefined if the runtime knows of none.
 * Upstream: pkg/kubelet/kuberuntime/kuberuntime_container.go, restoreSpecsFromContainerLabels.
 */
function podOfHooks({ uid, name, namespace, containers: found }: RuntimePod): BoundPod | undefined {
  const running = found.filter(({ phase }) => phase === 'running');
  if (running.every(({ preStop }) => preStop === undefined)) {
    return undefined;
  }
  const containers = running.map(({ name, preStop }) => ({ name, ...(preStop && { lifecycle: { preStop } }) }));
  return { metadata: { uid, name, namespace }, spec: { containers } };
}

/** Stops the pod's containers and sets its final status. The containers are kept for their logs. */
export async function syncTerminatingPod(
  state: PodState,
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<void> {
  const { cache, probes, runtime, network, status, logger } = environment;
  const { uid } = state.identity;
  const before = await cache.refresh(state.identity);
  probes.stopLiveness(uid);
  state.graceMs = currentGraceMs(state, before);
  const deleted = state.removed || state.pod?.metadata.deletionTimestamp !== undefined;
  logger.info(
    { pod: state.identity, grace: formatDuration(state.graceMs), deleted, verdict: state.termination?.reason },
    'terminating pod',
  );
  await stopAllContainers(state, before, { graceMs: state.graceMs, drain: deleted }, environment, signal);
  if (state.termination?.reason === 'Preempting') {
    logger.info({ pod: state.identity }, 'Pod evicted successfully');
  }
  probes.removePod(uid);
  const after = await readRuntimeState(state, environment);
  await network?.detachByCni(uid).catch((error: Error) => {
    const why = `failed to "KillPodSandbox" for "${uid}" with KillPodSandboxError: ${JSON.stringify(error.message)}`;
    if (state.pod !== undefined) {
      environment.events.pod(state.pod, 'Warning', 'FailedKillPod', `error killing pod: ${why}`);
    }
    throw error;
  });
  // The next version of a static pod starts before this one is removed, and may need its host ports.
  if (!deleted || state.pod === undefined || isStaticPod(state.pod)) {
    await Promise.all(after.sandboxes.filter(({ ready }) => ready).map(({ id }) => runtime.stopSandbox(id)));
    await network?.release(uid, after.sandboxes);
    await cache.refresh(state.identity);
  }
  // Before the final status, which lets the devices go to another claim.
  await environment.claims.tearDown(uid);
  if (state.pod === undefined || state.removed) {
    return;
  }
  if (isPodTerminal(state.pod) && after.containers.length === 0) {
    // The pod was terminal before this kubelet started, so its status is already final.
    status.set(state.pod, state.pod.status ?? {});
    return;
  }
  const stopped = { ...after, sandboxes: after.sandboxes.map((sandbox) => ({ ...sandbox, ready: false })) };
  status.set(
    state.pod,
    computeStatus(withAllocation(state.pod, state), stopped, environment, {
      terminal: true,
      termination: state.termination,
    }),
  );
}

/** A resize that is pending, or comes during the termination, is never allocated. */
function withAllocation(pod: BoundPod, { allocation }: PodState): BoundPod {
  return allocation === undefined ? pod : allocatedPod(pod, allocation);
}

/** Updates the status of a terminating pod: which containers still run, and whether they are ready. */
export async function reportTerminating(state: PodState, environment: PodEnvironment): Promise<void> {
  const now = await readRuntimeState(state, environment);
  if (state.phase !== 'terminating' || state.pod === undefined || state.removed || isPodTerminal(state.pod)) {
    return;
  }
  // The final status follows at once.
  if (!now.containers.some(({ phase }) => phase === 'running')) {
    return;
  }
  const next = computeStatus(withAllocation(state.pod, state), now, environment, {
    pendingResize: state.pendingResize,
  });
  // A terminal phase is reported only when all containers have stopped.
  if (next.phase === 'Running' || next.phase === 'Pending') {
    environment.status.set(state.pod, next);
  }
}

/** Releases the volumes of a terminated pod that still exists in the API, so that other pods can use them. */
export async function releaseVolumes(state: PodState, { volumes }: PodEnvironment): Promise<void> {
  if (state.released) {
    return;
  }
  await volumes.release(state.identity.uid);
  state.released = true;
}

/**
 * Removes everything of a terminated pod from this node. Its API object may be deleted as soon as the volumes are gone.
 */
export async function removePod(state: PodState, environment: PodEnvironment): Promise<void> {
  const { network, volumes, status, cache } = environment;
  const { uid } = state.identity;
  if (state.cleaned) {
    return;
  }
  await environment.claims.tearDown(uid);
  await volumes.tearDown(uid);
  state.released = true;
  status.finish(uid);
  const { sandboxes } = cache.get(uid) ?? (await cache.refresh(state.identity));
  await removeContainers(state, environment);
  await environment.logs?.removePod(uid);
  // Only now is the address certainly unused.
  await network?.release(uid, sandboxes);
  state.cleaned = true;
}

/**
 * Removes the pod's containers and sandboxes.
 * @returns whether it had any
 */
export async function removeContainers(state: PodState, { cache, runtime, logs }: PodEnvironment): Promise<boolean> {
  const { containers, sandboxes } = cache.get(state.identity.uid) ?? (await cache.refresh(state.identity));
  const left = [...containers, ...sandboxes];
  await Promise.all(left.map(({ id }) => runtime.remove(id)));
  for (const container of containers) {
    await logs?.removeContainer(state.identity, container);
  }
  await cache.refresh(state.identity);
  return left.length > 0;
}
