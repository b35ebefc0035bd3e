// One sync of a pod that should be running, in nine numbered steps.
//
// The problem. Starting a pod takes volumes, a sandbox, an address, images and containers, from several programs.
// Each step can fail or take minutes, and the pod can be deleted in the middle of any.
//
// The idea. Read the runtime, report the status, compute the actions, and execute them in the order in which they
// depend on each other. A step that cannot finish ends the sync and says when to try again. The next sync does not
// continue this one: it starts from what exists then, so nothing needs to be undone.
//
// The invariant. The status tells what the runtime reported, not what the kubelet has asked for. Services send traffic
// and rollouts proceed on that status, so a pod that was called ready too early would lose requests.
//
// While the runtime does not answer, no sync gets further, and the node becomes NotReady:
// `wherry lab run engine-hangs`.
//
// Upstream: pkg/kubelet/kubelet.go and pkg/kubelet/kuberuntime/kuberuntime_manager.go, SyncPod.

import { type BoundPod, type Container, isPodTerminal, isSidecar, resources } from '@wherry/api';
import { logPlan } from '@wherry/client';
import { exponentialBackoffMs, messageOf, parseApiTime, rfc3339 } from '@wherry/formats';
import type { CgroupLimits } from '../cgroups/plan/container-cgroup.ts';
import type { MemoryUsage } from '../cgroups/plan/resource-usage.ts';
import { containerNamed } from '../podspec/pod-containers.ts';
import { probeOf } from '../probes/plan/probe-state.ts';
import { type RuntimePod, readySandbox } from '../runtime/plan/runtime-state.ts';
import { type Runtime, RuntimeError } from '../runtime/runtime.ts';
import type { HostVolumes } from '../volumes/mount/host-volume.ts';
import { reportStart, type StartInputs, startContainer } from './container-starter.ts';
import { computePodActions, type PodActions } from './plan/pod-actions.ts';
import { withReported } from './plan/pod-status.ts';
import { allocatedPod, memoryLimitError, resizeMessage } from './plan/resize.ts';
import { podGraceSeconds, probeGraceSeconds } from './plan/termination.ts';
import { computeStatus, type PodEnvironment, type PodState } from './pod-environment.ts';
import { killContainer, readRuntimeState, resetContainers, stopAllContainers } from './pod-termination.ts';
import { logPodDifference, logPodWait } from './pod-waits.ts';
import { beginSandbox, networkProblemOf, type SandboxInUse } from './sandbox.ts';
import { syncVolumes, volumeRetryMs } from './sync-volumes.ts';
import { STARTING } from './waits/containers.ts';
import { ACTIVE_DEADLINE, CLAIM_RETRY, FAILED_SYNC, NETWORK_RETRY } from './waits/syncs.ts';

export type SyncOutcome =
  /** The pod has reached a terminal phase, exceeded its deadline, or has no room for its volumes. */
  | { readonly kind: 'terminated' }
  /** `hasActed`: it has changed something in the runtime, and nothing has failed. */
  | { readonly kind: 'again'; readonly afterMs: number; readonly hasActed: boolean };

/** Nothing is left for a later sync to do. */
const NEVER = Number.POSITIVE_INFINITY;
const CLAIM_RETRY_MS_MAX = 30_000;
/** Exited containers kept for each name: the newest for its status, and one more for `logs --previous`. */
const KEPT_PER_NAME = 2;

export async function syncPod(
  state: PodState,
  pod: BoundPod,
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<SyncOutcome> {
  // Step 1: Read the pod's state from the runtime, and start or stop the probes of its containers.
  const runtime = await readRuntimeState(state, environment);
  environment.probes.sync(pod, runtime, podIpsOf(pod, runtime, environment)[0] ?? '');

  // Step 2: Report the status, and stop if the pod is terminal or past its activeDeadlineSeconds.
  const phase = reportStatus(state, pod, runtime, environment);
  if (phase === 'Succeeded' || phase === 'Failed') {
    return { kind: 'terminated' };
  }
  const deadlineMs = untilDeadline(pod, environment);
  if (deadlineMs !== undefined && deadlineMs <= 0) {
    state.termination = {
      reason: 'DeadlineExceeded',
      message: 'Pod was active on the node longer than the specified deadline',
    };
    const ms = (pod.spec?.activeDeadlineSeconds ?? 0) * 1000;
    logPodWait(state, environment, { ...ACTIVE_DEADLINE, ms, leftMs: deadlineMs });
    environment.events.pod(pod, 'Normal', 'DeadlineExceeded', state.termination.message);
    return { kind: 'terminated' };
  }

  // Step 3: Compute the sandbox and container changes.
  const reported = withReported(pod, environment.status.get(state.identity.uid));
  const actions = computePodActions(reported, runtime, environment.probes);
  if (!isEmpty(actions)) {
    logActions(state, pod, actions, environment);
  }
  const retryMs = await executeActions(state, pod, runtime, actions, environment, signal);
  if (state.termination !== undefined) {
    return { kind: 'terminated' };
  }

  const { pacing, resyncMs, needsResync } = environment;
  const periodMs = needsResync?.(pod) === false ? NEVER : pacing.afterPeriod(resyncMs);
  const leftMs = untilDeadline(pod, environment);
  const afterMs = Math.min(retryMs, periodMs, leftMs === undefined ? NEVER : pacing.atDeadline(leftMs));
  return { kind: 'again', afterMs, hasActed: !isEmpty(actions) && (retryMs === NEVER || retryMs === 0) };
}

/** Reports a probe's new status without waiting for the pod's next sync. Upstream: SetContainerReadiness. */
export function reportProbes(state: PodState, environment: PodEnvironment): void {
  if (state.reported !== undefined) {
    reportStatus(state, state.reported.pod, state.reported.runtime, environment);
  }
}

function podIpsOf(pod: BoundPod, runtime: RuntimePod, environment: PodEnvironment): readonly string[] {
  if (pod.spec?.hostNetwork === true) {
    return environment.hostIps;
  }
  return readySandbox(runtime)?.ips ?? [];
}

/**
 * Computes the pod's status and queues it for the API server.
 * @returns the phase
 */
function reportStatus(
  state: PodState,
  pod: BoundPod,
  runtime: RuntimePod,
  environment: PodEnvironment,
): string | undefined {
  const { startFailures, pendingResize, resizeInProgress } = state;
  const next = computeStatus(pod, runtime, environment, { startFailures, pendingResize, resizeInProgress });
  // Upstream keeps the previous phase until the pod's worker has stopped the sandbox: mergePodStatus.
  const { phase: previous = 'Pending' } = environment.status.get(state.identity.uid) ?? pod.status ?? {};
  environment.status.set(pod, isPodTerminal({ status: next }) ? { ...next, phase: previous } : next);
  state.reported = { pod, runtime };
  return next.phase;
}

/**
 * Reports a new sandbox's address before its containers start. NetworkPolicies block addresses that they do not know
 * yet, and a dropped first DNS query costs an application five seconds. Hollow pods send no traffic.
 */
function reportAddress(
  state: PodState,
  pod: BoundPod,
  runtime: RuntimePod,
  sandbox: { readonly id: string; readonly ips: readonly string[]; readonly attempt: number },
  environment: PodEnvironment,
): void {
  if (pod.spec?.hostNetwork === true || environment.files === undefined) {
    return;
  }
  const createdAtMs = environment.clock.now();
  const starting = { ...sandbox, podUid: state.identity.uid, ready: true, hostNetwork: false, createdAtMs };
  reportStatus(state, pod, { ...runtime, sandboxes: [starting, ...runtime.sandboxes] }, environment);
}

function untilDeadline(pod: BoundPod, environment: PodEnvironment): number | undefined {
  const seconds = pod.spec?.activeDeadlineSeconds;
  if (seconds === undefined) {
    return undefined;
  }
  const known = environment.status.get(pod.metadata.uid)?.startTime ?? pod.status?.startTime;
  const startMs = parseApiTime(known ?? rfc3339(environment.clock.now())) ?? environment.clock.now();
  return startMs + seconds * 1000 - environment.clock.now();
}

function isEmpty(actions: PodActions): boolean {
  return (
    !actions.killPod &&
    !actions.createSandbox &&
    actions.kill.length === 0 &&
    actions.reset === undefined &&
    actions.update.length === 0 &&
    actions.podResize === undefined &&
    containersToStart(actions).length === 0
  );
}

/** Names of containers to start, in order. */
function containersToStart(actions: PodActions): readonly string[] {
  return [...actions.startEphemeral, ...actions.startInit, ...actions.start];
}

function logActions(state: PodState, pod: BoundPod, actions: PodActions, environment: PodEnvironment): void {
  const { namespace, name } = state.identity;
  const key = `${resources.pods.resource}/${namespace}/${name}`;
  logPlan(environment.logger, {
    controller: 'kubelet',
    key: `${namespace}/${name}`,
    inputs: [{ key, resourceVersion: pod.metadata.resourceVersion }],
    why: actions.why,
    actions: [
      ...(actions.killPod ? [{ verb: 'kill-pod', key }] : []),
      ...(actions.createSandbox ? [{ verb: 'create-sandbox', key }] : []),
      ...actions.kill.map((kill) => ({ verb: 'kill-container', key: `${key}/${kill.name}` })),
      ...(actions.reset ?? []).map(({ name }) => ({ verb: 'remove-container', key: `${key}/${name}` })),
      ...(actions.podResize === undefined ? [] : [{ verb: 'resize-pod', key }]),
      ...actions.update.map(({ name }) => ({ verb: 'resize-container', key: `${key}/${name}` })),
      ...containersToStart(actions).map((container) => ({ verb: 'start-container', key: `${key}/${container}` })),
    ],
  });
}

/** @returns milliseconds until the next sync */
async function executeActions(
  state: PodState,
  pod: BoundPod,
  runtime: RuntimePod,
  actions: PodActions,
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<number> {
  // Step 4: Kill the pod if its sandbox has changed or nothing is left to run, and else the containers that must not
  // stay.
  if (actions.reset !== undefined) {
    await resetContainers(state, pod, actions.reset, environment, signal);
    return 0;
  }
  if (actions.createSandbox && runtime.sandboxes.length > 0) {
    environment.events.pod(pod, 'Normal', 'SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.');
    // The probes' target address is gone with the sandbox.
    environment.probes.stop(state.identity.uid);
  }
  if (actions.killPod) {
    await stopAllContainers(
      state,
      runtime,
      { graceMs: podGraceSeconds(pod) * 1000, drain: false },
      environment,
      signal,
    );
    if (actions.createSandbox) {
      await Promise.all(runtime.sandboxes.map(({ id }) => environment.runtime.remove(id)));
    } else {
      // A pod that has ended keeps its stopped sandbox, which its conditions tell of.
      const ready = runtime.sandboxes.filter((sandbox) => sandbox.ready);
      await Promise.all(ready.map(({ id }) => environment.runtime.stopSandbox(id)));
    }
    await environment.network?.release(state.identity.uid, runtime.sandboxes);
    // If there was nothing to kill, as for a damaged pod without containers, the next sync would plan the same.
    const hasChanged = runtime.sandboxes.length + runtime.containers.length > 0;
    if (!actions.createSandbox) {
      return hasChanged ? 0 : NEVER;
    }
  }
  const now = await killContainers(state, pod, runtime, actions, environment, signal);

  // Step 5: Set up or refresh the volumes. A container that starts later than the pod gets current ConfigMaps and Secrets.
  const isLater = runtime.containers.length > 0 || state.startFailures.size > 0;
  if (isLater && containersToStart(actions).length > 0) {
    state.changedAtMs = environment.clock.monotonicMs();
  }
  const mounted = await syncVolumes(state, pod, environment, signal);
  if (mounted.kind === 'waiting') {
    return mounted.retryAfterMs;
  }
  const { volumes } = mounted;
  environment.probes.addPod(pod);

  // Step 6: Resize the pod and its running containers.
  const isResizing = state.resizeInProgress !== undefined || actions.update.length > 0;
  const resizeWaitMs = await resize(state, pod, actions, environment);
  if (!actions.createSandbox && containersToStart(actions).length === 0) {
    if (isResizing) {
      reportStatus(state, pod, await readRuntimeState(state, environment), environment);
    }
    await pruneContainers(runtime, environment);
    return resizeWaitMs;
  }

  // Step 7: Prepare the pod's ResourceClaims and create a sandbox, if it needs one. The sandbox starts in the
  // background while the containers are created.
  const needsClaims = actions.createSandbox && pod.spec?.resourceClaims !== undefined;
  if (needsClaims && !(await prepareClaims(state, pod, environment, signal))) {
    const retryMs = exponentialBackoffMs(CLAIM_RETRY.ms, CLAIM_RETRY_MS_MAX, state.claimFailures);
    state.claimFailures++;
    logPodDifference(state, environment, CLAIM_RETRY);
    return retryMs;
  }
  const { attempt } = actions;
  const onSandboxRunning = (id: string, ips: readonly string[]) =>
    reportAddress(state, pod, now, { id, ips, attempt }, environment);
  const begunMs = environment.clock.monotonicMs();
  const sandbox = actions.createSandbox
    ? await beginSandbox(pod, attempt, environment, onSandboxRunning, signal)
    : { id: actions.sandboxId ?? '', podIps: podIpsOf(pod, runtime, environment), runs: Promise.resolve(true) };
  const sandboxMs = environment.clock.monotonicMs() - begunMs;
  logPodWait(state, environment, { ...STARTING, ms: sandboxMs });
  if (sandbox === undefined) {
    return sandboxRetryMs(state, pod, environment);
  }

  try {
    // Step 8: Start the ephemeral, init and regular containers, in this order.
    const inputs = { runtime: now, planned: runtime, volumes, sandbox, sandboxMs };
    const waitMs = await startContainers(state, pod, actions, inputs, environment, signal);
    if (!(await sandbox.runs)) {
      return sandboxRetryMs(state, pod, environment);
    }

    // Step 9: Remove old containers. The new state, and the reason of a failed start, are left to the next sync.
    await pruneContainers(now, environment);
    return Math.min(waitMs, resizeWaitMs);
  } finally {
    // Awaited even if the sync is cancelled, so that termination never meets a sandbox that is still starting.
    if (!(await sandbox.runs)) {
      await environment.runtime.remove(sandbox.id);
    }
  }
}

function sandboxRetryMs(state: PodState, pod: BoundPod, environment: PodEnvironment): number {
  const wait = networkProblemOf(pod, environment) === undefined ? FAILED_SYNC : NETWORK_RETRY;
  const ms = environment.pacing.afterError(wait.ms);
  const reason = "until the next attempt to create the pod's sandbox";
  logPodWait(state, environment, { ...wait, awaits: 'runtime', reason, ms, leftMs: ms });
  return ms;
}

interface StartsInputs extends Pick<StartInputs, 'runtime' | 'planned' | 'volumes' | 'sandboxMs'> {
  readonly sandbox: SandboxInUse;
}

/** @returns milliseconds until the next sync */
async function startContainers(
  state: PodState,
  pod: BoundPod,
  actions: PodActions,
  { sandbox, sandboxMs, ...inputs }: StartsInputs,
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<number> {
  const waits = [NEVER];
  for (const [index, name] of containersToStart(actions).entries()) {
    signal.throwIfAborted();
    const container = containerNamed(pod, name);
    if (container === undefined) {
      continue;
    }

    // An ephemeral container may use a volume that no other has needed.
    const isEphemeral = actions.startEphemeral.includes(name);
    if (isEphemeral && state.volumeFailures > 0 && lacksVolume(pod, container, inputs.volumes)) {
      waits.push(volumeRetryMs(state));
      continue;
    }

    const inSandbox = {
      sandboxId: sandbox.id,
      podIps: sandbox.podIps,
      sandboxRuns: sandbox.runs,
      sandboxMs: index === 0 ? sandboxMs : undefined,
    };
    const outcome = await startContainer(state, { ...inputs, ...inSandbox, pod, container }, environment, signal);
    if (!(await sandbox.runs)) {
      break;
    }
    reportStart(state, pod, name, environment);
    if (outcome.kind === 'failed') {
      waits.push(outcome.retryAfterMs);
      if (actions.startInit.includes(name) && !isSidecar(container)) {
        break;
      }
    }
  }
  return Math.min(...waits);
}

function lacksVolume(
  pod: BoundPod,
  { volumeMounts = [], volumeDevices = [] }: Container,
  volumes: HostVolumes,
): boolean {
  const isImage = (name: string) => pod.spec?.volumes?.some((volume) => volume.name === name && volume.image);
  return [...volumeMounts, ...volumeDevices].some(({ name }) => !volumes.has(name) && !isImage(name));
}

/** @returns the runtime state after the kills, since a restart depends on how the container exited */
async function killContainers(
  state: PodState,
  pod: BoundPod,
  runtime: RuntimePod,
  actions: PodActions,
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<RuntimePod> {
  const kills = actions.kill.map(({ id, name, message, reason }) => {
    const container = containerNamed(pod, name);
    const kind = reason === 'liveness-probe' ? 'liveness' : reason === 'startup-probe' ? 'startup' : undefined;
    const seconds = kind && container ? probeGraceSeconds(pod, probeOf(container, kind)) : podGraceSeconds(pod);
    const kill = { id, name, message, graceMs: seconds * 1000, runPreStop: true };
    return killContainer(state, pod, kill, environment, signal);
  });
  await Promise.all(kills);
  return kills.length > 0 ? environment.cache.refresh(state.identity) : runtime;
}

/** @returns milliseconds until the next sync, which retries a failed resize */
async function resize(
  state: PodState,
  pod: BoundPod,
  actions: PodActions,
  environment: PodEnvironment,
): Promise<number> {
  const { events, pacing } = environment;
  // A resize that was allocated since this sync began is left to the next.
  const isCurrent = () => state.allocation === undefined || allocatedPod(pod, state.allocation) === pod;

  try {
    await resizeInOrder(actions, environment.runtime);
  } catch (error) {
    if (!(error instanceof RuntimeError)) {
      throw error;
    }
    if (!isCurrent()) {
      return 0;
    }
    const known = state.resizeInProgress;
    state.resizeInProgress = { generation: known?.generation ?? pod.metadata.generation, error: error.message };
    if (known?.error !== error.message) {
      events.pod(pod, 'Warning', 'ResizeError', resizeMessage('error', pod, state.resizeInProgress));
    }
    return pacing.afterError();
  }

  if (state.resizeInProgress !== undefined && isCurrent()) {
    const { generation } = state.resizeInProgress;
    events.pod(pod, 'Normal', 'ResizeCompleted', resizeMessage('completed', pod, { generation }));
    state.resizeInProgress = undefined;
  }
  return NEVER;
}

/** Grows the pod's cgroup before the containers' and shrinks it after them, so it is never the smaller one. */
async function resizeInOrder(actions: PodActions, runtime: Runtime): Promise<void> {
  const { podResize, update, sandboxId = '' } = actions;
  const change = (subject: string, { memoryBytes }: CgroupLimits, used: MemoryUsage | undefined) => ({
    subject,
    limitBytes: memoryBytes,
    usageBytes: used?.usageBytes ?? 0,
  });
  const rejection = memoryLimitError([
    ...(podResize === undefined ? [] : [change('pod', podResize.after, runtime.podUsage(sandboxId)?.memory)]),
    ...update.map(({ id, name, cgroup }) => change(`container "${name}"`, cgroup, runtime.usage(id)?.memory)),
  ]);
  if (rejection !== undefined) {
    throw new RuntimeError('refused', rejection);
  }

  if (podResize !== undefined) {
    await runtime.resizePod(sandboxId, podResize.before);
  }
  for (const { id, name, cgroup } of update) {
    try {
      await runtime.updateContainer(id, cgroup);
    } catch (error) {
      if (!(error instanceof RuntimeError)) {
        throw error;
      }
      throw new RuntimeError(error.failure, `failed to resize container "${name}": ${error.message}`, { cause: error });
    }
  }
  if (podResize !== undefined) {
    await runtime.resizePod(sandboxId, podResize.after);
  }
}

/** @returns whether the claims are prepared */
async function prepareClaims(
  state: PodState,
  pod: BoundPod,
  { claims, events, logger }: PodEnvironment,
  signal: AbortSignal,
): Promise<boolean> {
  try {
    await claims.prepare(pod, signal);
    state.claimFailures = 0;
    return true;
  } catch (error) {
    signal.throwIfAborted();
    logger.warn({ err: error, pod: state.identity }, 'cannot prepare the resource claims of a pod');
    const message = `Failed to prepare dynamic resources: prepare dynamic resources: ${messageOf(error)}`;
    events.pod(pod, 'Warning', 'FailedPrepareDynamicResources', message);
    return false;
  }
}

/** Removes old exited containers and dead sandboxes. */
async function pruneContainers(runtime: RuntimePod, environment: PodEnvironment): Promise<void> {
  const excess = [...Map.groupBy(runtime.containers, ({ name }) => name).values()]
    .flatMap((runs) => runs.slice(KEPT_PER_NAME))
    .filter((container) => container.phase !== 'running');
  const sandboxes = runtime.sandboxes.slice(1).filter((sandbox) => !sandbox.ready);
  await Promise.all([...excess, ...sandboxes].map(({ id }) => environment.runtime.remove(id)));
  for (const container of excess) {
    await environment.logs?.removeContainer(runtime, container);
  }
}
