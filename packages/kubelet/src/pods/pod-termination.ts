// Terminates a pod: stops its containers in order within the grace period, then removes its sandbox, addresses and
// files.
// Upstream: pkg/kubelet/kubelet.go, SyncTerminatingPod and SyncTerminatedPod.
import { type Container, isPodTerminal, labelSelectorMatches, type Pod } from '@wherry/api';
import { type Clock, pause } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import { containerNamed } from '../podspec/pod-containers.ts';
import type { RuntimePod } from '../runtime/plan/runtime-state.ts';
import { runHook } from './lifecycle-hooks.ts';
import { podStatus, withReported } from './plan/pod-status.ts';
import { drainDelayMs, graceAfterHookMs, podGraceSeconds, terminationWaves } from './plan/termination.ts';
import { orAborted, type PodEnvironment, type PodState } from './pod-environment.ts';
import { withTerminationMessages } from './termination-messages.ts';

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
  pod: Pod | undefined,
  kill: ContainerKillRequest,
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<void> {
  const { clock, events, runtime } = environment;
  if (pod !== undefined) events.container(pod, kill.name, 'Normal', 'Killing', kill.message);
  const startedAtMs = clock.monotonicMs();
  const interrupted = AbortSignal.any([signal, state.graceShortened.signal]);
  const container = containerNamed(pod, kill.name);
  const drainMs = kill.drainMs ?? 0;
  const drained = drainMs > 0 ? pause(clock, drainMs, interrupted) : undefined;
  if (kill.runPreStop && pod !== undefined && container?.lifecycle?.preStop !== undefined) {
    await preStop(state, pod, container, kill, environment, interrupted);
  }
  await drained;
  if (kill.predecessors !== undefined)
    await waitAtMost(kill.predecessors, startedAtMs + kill.graceMs, clock, interrupted);
  signal.throwIfAborted();
  // If the grace period was shortened meanwhile, the new one counts from now.
  const graceMs = state.graceShortened.signal.aborted
    ? graceAfterHookMs(state.graceMs, 0)
    : graceAfterHookMs(kill.graceMs, clock.monotonicMs() - startedAtMs);
  await orAborted(runtime.stopContainer(kill.id, graceMs), signal);
}

async function waitAtMost(
  predecessors: Promise<unknown>,
  endsAtMs: number,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  const over = new AbortController();
  const leftMs = Math.max(0, endsAtMs - clock.monotonicMs());
  await Promise.race([predecessors, pause(clock, leftMs, AbortSignal.any([signal, over.signal]))]);
  over.abort();
}

async function preStop(
  state: PodState,
  pod: Pod,
  container: Container,
  kill: ContainerKillRequest,
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<void> {
  const hook = container.lifecycle?.preStop;
  if (hook === undefined) return;
  const { cache, place } = environment;
  const [podIp = ''] = cache.get(state.identity.uid)?.sandboxes[0]?.ips ?? place.hostIps;
  try {
    const limits = { timeoutMs: kill.graceMs, signal };
    await orAborted(runHook(hook, { pod, container, containerId: kill.id, podIp }, limits, environment), signal);
  } catch (error) {
    if (signal.aborted) return;
    environment.events.container(pod, container.name, 'Warning', 'FailedPreStopHook', 'PreStopHook failed');
    environment.logger.warn({ err: error, pod: state.identity, container: container.name }, 'a preStop hook failed');
  }
}

function isSelected(pod: Pod, environment: PodEnvironment): boolean {
  const labels = pod.metadata?.labels ?? {};
  return environment.services().some((service) => {
    const selector = service.spec?.selector;
    if (selector === undefined || Object.keys(selector).length === 0) return false;
    if (service.metadata?.namespace !== pod.metadata?.namespace) return false;
    return labelSelectorMatches({ matchLabels: selector }, labels);
  });
}

/** The pod's current grace period. */
export function currentGraceMs(state: PodState, runtime: RuntimePod | undefined): number {
  if (state.pod !== undefined) return Math.min(podGraceSeconds(state.pod) * 1000, state.graceMsMax);
  return Math.max(1, runtime?.containers[0]?.graceSeconds ?? 1) * 1000;
}

/** Stops all containers within one grace period. All preStop hooks begin at once; SIGTERM is sent in waves. */
export async function stopAllContainers(
  state: PodState,
  runtime: RuntimePod,
  options: { readonly graceMs: number; readonly message: (name: string) => string; readonly drain: boolean },
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<void> {
  const pod = state.pod;
  // After a kubelet restart only the API's conditions are known.
  const conditions = environment.status.get(state.identity.uid)?.conditions ?? pod?.status?.conditions;
  const ready = conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
  const drainMs =
    options.drain && pod !== undefined
      ? drainDelayMs({
          ready: ready === true,
          selected: isSelected(pod, environment),
          graceMs: options.graceMs,
          drainMs: environment.drainMs,
        })
      : 0;
  const kills: Promise<void>[] = [];
  for (const wave of terminationWaves(pod, runtime)) {
    const order = kills.length === 0 ? { drainMs } : { predecessors: Promise.allSettled([...kills]) };
    for (const { id, name, phase } of wave) {
      const kill = { id, name, message: options.message(name), graceMs: options.graceMs, ...order };
      kills.push(killContainer(state, pod, { ...kill, runPreStop: phase === 'running' }, environment, signal));
    }
  }
  await Promise.all(kills);
}

/** Stops the pod's containers and sets its final status. The containers are kept for their logs. */
export async function syncTerminatingPod(
  state: PodState,
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<void> {
  const { cache, probes, runtime, network, status, clock, logger, place } = environment;
  const { uid } = state.identity;
  const before = await cache.refresh(state.identity);
  probes.stopLiveness(uid);
  state.graceMs = currentGraceMs(state, before);
  const deleted = state.removed || state.pod?.metadata?.deletionTimestamp !== undefined;
  logger.info(
    { pod: state.identity, grace: formatDuration(state.graceMs), deleted, verdict: state.termination?.reason },
    'terminating pod',
  );
  const message = (name: string) => `Stopping container ${name}`;
  await stopAllContainers(state, before, { graceMs: state.graceMs, message, drain: deleted }, environment, signal);
  probes.stop(uid);
  const after = await withTerminationMessages(state, await cache.refresh(state.identity), runtime, place.rootDirectory);
  if (!deleted) {
    await Promise.all(after.sandboxes.filter(({ ready }) => ready).map(({ id }) => runtime.stopSandbox(id)));
    await network.release(uid, after.sandboxes);
    await cache.refresh(state.identity);
  }
  if (state.pod === undefined || state.removed) return;
  if (isPodTerminal(state.pod) && after.containers.length === 0) {
    // The pod was terminal before this kubelet started, so its status is already final.
    status.set(state.pod, state.pod.status ?? {});
    return;
  }
  const final = podStatus(withReported(state.pod, status.get(uid)), {
    runtimeName: runtime.name,
    runtime: { ...after, sandboxes: after.sandboxes.map((sandbox) => ({ ...sandbox, ready: false })) },
    probes,
    startFailures: new Map(),
    terminal: true,
    hostIps: place.hostIps,
    nowMs: clock.now(),
    ...(state.termination !== undefined && { termination: state.termination }),
  });
  status.set(state.pod, final);
}

/** Updates the status of a terminating pod: which containers still run, and whether they are ready. */
export async function reportTerminating(state: PodState, environment: PodEnvironment): Promise<void> {
  const { cache, probes, runtime, status, clock, place } = environment;
  const now = await withTerminationMessages(state, await cache.refresh(state.identity), runtime, place.rootDirectory);
  if (state.phase !== 'terminating' || state.pod === undefined || state.removed || isPodTerminal(state.pod)) return;
  // The final status follows at once.
  if (!now.containers.some(({ phase }) => phase === 'running')) return;
  const next = podStatus(withReported(state.pod, status.get(state.identity.uid)), {
    runtimeName: runtime.name,
    runtime: now,
    probes,
    startFailures: new Map(),
    terminal: false,
    hostIps: place.hostIps,
    nowMs: clock.now(),
  });
  // A terminal phase is reported only when all containers have stopped.
  if (next.phase === 'Running' || next.phase === 'Pending') status.set(state.pod, next);
}

/** Releases the volumes of a terminated pod that still exists in the API, so that other pods can use them. */
export async function releaseVolumes(state: PodState, { volumes }: PodEnvironment): Promise<void> {
  if (state.released) return;
  await volumes.release(state.identity.uid);
  state.released = true;
}

/**
 * Removes everything of a terminated pod from this node. Its API object may be deleted as soon as the volumes are gone.
 */
export async function removePod(state: PodState, environment: PodEnvironment): Promise<void> {
  const { network, volumes, status, cache } = environment;
  const { uid } = state.identity;
  if (state.cleaned) return;
  await volumes.tearDown(uid);
  status.finish(uid);
  const { sandboxes } = cache.get(uid) ?? (await cache.refresh(state.identity));
  await removeContainers(state, environment);
  // Only now is the address certainly unused.
  await network.release(uid, sandboxes);
  state.cleaned = true;
}

/** Removes the pod's containers and sandboxes. @returns whether it had any */
export async function removeContainers(state: PodState, { cache, runtime }: PodEnvironment): Promise<boolean> {
  const { containers, sandboxes } = cache.get(state.identity.uid) ?? (await cache.refresh(state.identity));
  const left = [...containers, ...sandboxes];
  await Promise.all(left.map(({ id }) => runtime.remove(id)));
  await cache.refresh(state.identity);
  return left.length > 0;
}
