// Starts one container: back-off, image pull, creation, start, postStart hook. Each failure has upstream's reason.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_container.go, startContainer.

import type { BoundPod, Container } from '@wherry/api';
import { inGoWording } from '@wherry/daemon';
import { formatDuration, messageOf, rethrowBrokenInvariant } from '@wherry/formats';
import { podDescription } from '../apiclient/pod-events.ts';
import type { ImageOutcome } from '../images/image-puller.ts';
import type { ContainerType } from '../metrics/pod-counters.ts';
import { isHashOf } from '../podspec/container-hash.ts';
import { everyStatus } from '../podspec/pod-containers.ts';
import { type BackoffEntry, backoffLeftMs, defaultBackoff, nextBackoff } from '../runtime/plan/backoff.ts';
import {
  latestContainer,
  type RuntimeContainer,
  type RuntimePod,
  type StartFailure,
} from '../runtime/plan/runtime-state.ts';
import { identityOf, RuntimeError } from '../runtime/runtime.ts';
import type { HostVolumes } from '../volumes/mount/host-volume.ts';
import { type ImageVolumesOutcome, withImageVolumes } from './image-volumes.ts';
import { runHook } from './lifecycle-hooks.ts';
import { RESTARTING_ALL } from './plan/restart-all.ts';
import { podGraceSeconds } from './plan/termination.ts';
import { orAborted, type PodEnvironment, type PodState } from './pod-environment.ts';
import { killContainer } from './pod-termination.ts';
import { awaitedByPod, logPodWait, startPodWait } from './pod-waits.ts';
import { writeHostsFile } from './sandbox.ts';
import { logSyncError } from './sync-error.ts';
import { CRASH_BACKOFF, POST_START, PULL_BACKOFF, PULLING, STARTING, SYNC_AFTER_CRASH } from './waits/containers.ts';
import { FAILED_SYNC } from './waits/syncs.ts';

export interface StartInputs {
  readonly pod: BoundPod;
  readonly container: Container;
  readonly runtime: RuntimePod;
  /** The pod as the plan saw it, before any container was killed. */
  readonly planned: RuntimePod;
  readonly sandboxId: string;
  readonly podIps: readonly string[];
  /** Resolves to whether the sandbox started. `beginSandbox` reports a failure. */
  readonly sandboxRuns: Promise<boolean>;
  readonly volumes: HostVolumes;
  /** For the first container of a new sandbox, how long that took. Its start is logged together with the container's. */
  readonly sandboxMs?: number | undefined;
}

export type StartOutcome = { readonly kind: 'started' } | { readonly kind: 'failed'; readonly retryAfterMs: number };

/** Upstream gives a postStart hook no limit of its own. */
const POST_START_MS_MAX = 3_600_000;

/** This setting is only a limit. Nothing sets the first back-off, or its doubling. */
const CRASH_BACKOFF_LIMIT = 'crashLoopBackOff.maxContainerRestartPeriod';

/** The back-off of the last run. A changed spec resets it. */
function crashEntry(state: PodState, previous: RuntimeContainer, container: Container): BackoffEntry | undefined {
  if (!isHashOf(previous.specHash, container)) {
    return undefined;
  }
  return state.backoffs?.get(container.name);
}

function fail(state: PodState, name: string, failure: StartFailure, retryAfterMs: number): StartOutcome {
  state.startFailures.set(name, failure);
  return { kind: 'failed', retryAfterMs };
}

/** Counts an attempt to start a container, and logs it if it has failed. */
export function reportStart(state: PodState, pod: BoundPod, name: string, { logger, counters }: PodEnvironment): void {
  const failure = state.startFailures.get(name);
  const type = containerTypeOf(pod, name);
  // During the back-off after a crash nothing is attempted.
  if (failure?.reason !== 'CrashLoopBackOff') {
    counters.containerAttempted(type, failure?.reason);
  }
  if (failure === undefined) {
    return;
  }

  const { reason, message } = failure;
  if (!reason.endsWith('BackOff')) {
    const err = `${type.replace('_', ' ')} ${name} start failed in pod ${podDescription(pod)}: ${reason}: ${message}`;
    logger.warn({ err }, 'Unhandled Error');
  }
  logSyncError(
    logger,
    state.identity,
    `failed to "StartContainer" for "${name}" with ${reason}: ${JSON.stringify(message)}`,
  );
}

function containerTypeOf({ spec }: BoundPod, name: string): ContainerType {
  if (spec?.initContainers?.some((container) => container.name === name)) {
    return 'init_container';
  }
  return spec?.ephemeralContainers?.some((container) => container.name === name) ? 'ephemeral_container' : 'container';
}

export async function startContainer(
  state: PodState,
  inputs: StartInputs,
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<StartOutcome> {
  const { pod, container } = inputs;
  const { name } = container;
  const { clock, events, puller, pacing, restartBackoffMsMax = defaultBackoff.maxMs } = environment;
  const previous = latestContainer(inputs.runtime, name);
  // After a kill this is the run before the killed one: a container that ran longer than its back-off restarts at once.
  const exited = inputs.planned.containers.find((candidate) => candidate.name === name && candidate.phase === 'exited');
  const nowMs = clock.now();
  const failedAtMs = exited?.finishedAtMs ?? nowMs;
  const entry = exited && previous && !state.resized.has(name) ? crashEntry(state, previous, container) : undefined;
  const leftMs = backoffLeftMs(entry, failedAtMs, nowMs);
  if (entry !== undefined && leftMs > 0) {
    const podName = podDescription(pod);
    events.container(pod, name, 'Warning', 'BackOff', `Back-off restarting failed container ${name} in pod ${podName}`);
    const message = `back-off ${formatDuration(entry.backoffMs)} restarting failed container=${name} pod=${podName}`;
    const setting = entry.backoffMs === restartBackoffMsMax ? CRASH_BACKOFF_LIMIT : undefined;
    logPodWait(state, environment, { ...CRASH_BACKOFF, container: name, setting, ms: entry.backoffMs, leftMs });
    const nextSyncMs = pacing.afterError(Math.min(leftMs, environment.resyncMs));
    const retryMs = Math.min(nextSyncMs, leftMs + environment.lengthOf(SYNC_AFTER_CRASH, nextSyncMs));
    return fail(state, name, { reason: 'CrashLoopBackOff', message }, retryMs);
  }
  if (entry !== undefined && state.startFailures.get(name)?.reason === 'CrashLoopBackOff') {
    logPodWait(state, environment, { ...SYNC_AFTER_CRASH, container: name, ms: nowMs - failedAtMs - entry.backoffMs });
  }
  const imageFailed = ({ failure }: Extract<ImageOutcome, { kind: 'failed' }>): StartOutcome => {
    if (state.startFailures.get(name)?.reason !== failure.reason) {
      events.container(pod, name, 'Warning', 'Failed', `Error: ${failure.reason}`);
    }
    const retryMs = pacing.afterError();
    logPodWait(state, environment, { ...PULL_BACKOFF, ms: retryMs, leftMs: retryMs });
    return fail(state, name, failure, retryMs);
  };
  let volumes: ImageVolumesOutcome;
  try {
    volumes = await withImageVolumes(pod, container, inputs.volumes, environment, signal);
  } catch (error) {
    return creationFailed(state, inputs, error, environment, signal);
  }
  if (volumes.kind === 'failed') {
    return imageFailed(volumes);
  }
  const hasRun = isHashOf(previous?.specHash, container);
  const request = { image: container.image ?? '', pullPolicy: container.imagePullPolicy, container: name, hasRun };
  const pulled = startPodWait(state, environment);
  const image = await puller.ensure(pod, request, signal);
  pulled(PULLING);
  if (image.kind === 'failed') {
    return imageFailed(image);
  }
  const backoffMs = exited === undefined ? 0 : nextBackoff(entry, failedAtMs, nowMs, restartBackoffMsMax).backoffMs;
  const attempt = previous === undefined ? await firstAttempt(pod, name, environment) : previous.attempt + 1;
  const resolved = { volumes: volumes.volumes, image: image.image, imageReference: image.reference };
  const startingMs = clock.monotonicMs() - (inputs.sandboxMs ?? 0);
  let created: string;
  try {
    await writeHostsFile(pod, inputs.podIps, environment);
    const hasResolvConf = environment.runtime.providesResolvConf;
    const run = { attempt, hasResolvConf, notOlderThanMs: state.changedAtMs };
    const spec = await environment.makeSpec({ ...inputs, ...resolved, ...run });
    signal.throwIfAborted();
    created = await environment.runtime.createContainer(spec, signal);
  } catch (error) {
    return creationFailed(state, inputs, error, environment, signal);
  }
  state.resized.delete(name);
  if (backoffMs > 0) {
    state.backoffs ??= new Map();
    state.backoffs.set(name, { backoffMs, updatedAtMs: clock.now() });
  }
  if (!(await inputs.sandboxRuns)) {
    await environment.runtime.remove(created);
    return { kind: 'failed', retryAfterMs: pacing.afterError() };
  }
  events.container(pod, name, 'Normal', 'Created', 'Container created');
  try {
    await environment.runtime.startContainer(created, signal);
  } catch (error) {
    if (signal.aborted) {
      await environment.runtime.remove(created);
    }
    if (!(error instanceof RuntimeError)) {
      throw error;
    }
    events.container(pod, name, 'Warning', 'Failed', `Error: ${error.message.replaceAll(created, name)}`);
    return fail(state, name, { reason: 'RunContainerError', message: error.message }, pacing.afterError());
  }
  logPodWait(state, environment, { ...STARTING, ms: clock.monotonicMs() - startingMs });
  events.container(pod, name, 'Normal', 'Started', 'Container started');
  state.startFailures.delete(name);
  return postStart(state, inputs, created, environment, signal);
}

/**
 * The restart count of a container of which the runtime has no run, since it may have lost them. As upstream, the names
 * of its logs tell, so that no run appends to the log of another. The pod's status tells where there are no such files.
 */
async function firstAttempt(pod: BoundPod, name: string, { logs }: PodEnvironment): Promise<number> {
  const known = everyStatus(pod).find((status) => status.name === name);
  // The status has already counted the restart of a container that was lost while it ran, and has dropped its ID.
  const lastId = known?.containerID ?? known?.lastState?.terminated?.containerID;
  // It has also counted that of a container which was removed for a restart of all.
  const isCounted = lastId === undefined || known?.state?.waiting?.reason === RESTARTING_ALL;
  const byStatus = (known?.restartCount ?? 0) + (isCounted ? 0 : 1);
  const byLogs = (await logs?.runCount(identityOf(pod), name)) ?? 0;
  return Math.max(byStatus, byLogs);
}

/**
 * Records a failed creation. As upstream, whatever fails before the runtime is asked counts as the configuration's fault:
 * a missing ConfigMap, but also a file of the kubelet's that cannot be written.
 */
function creationFailed(
  state: PodState,
  { pod, container }: Pick<StartInputs, 'pod' | 'container'>,
  error: unknown,
  environment: PodEnvironment,
  signal: AbortSignal,
): StartOutcome {
  if (signal.aborted) {
    throw error;
  }
  rethrowBrokenInvariant(error);
  const message = inGoWording(messageOf(error));
  environment.events.container(pod, container.name, 'Warning', 'Failed', `Error: ${message}`);
  const refused = error instanceof RuntimeError;
  const reason = refused ? 'CreateContainerError' : 'CreateContainerConfigError';
  const retryMs = environment.pacing.afterError();
  const awaits = refused ? 'runtime' : awaitedByPod(state, error);
  const wait = { ...FAILED_SYNC, reason: 'until the next attempt to create the container' };
  logPodWait(state, environment, { ...wait, awaits, ms: retryMs, leftMs: retryMs });
  return fail(state, container.name, { reason, message }, retryMs);
}

async function postStart(
  state: PodState,
  inputs: StartInputs,
  id: string,
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<StartOutcome> {
  const { pod, container, podIps } = inputs;
  const hook = container.lifecycle?.postStart;
  if (hook === undefined) {
    return { kind: 'started' };
  }
  try {
    const target = { pod, container, containerId: id, podIp: podIps[0] ?? '' };
    const hookEnded = startPodWait(state, environment);
    await orAborted(runHook(hook, target, { timeoutMs: POST_START_MS_MAX, signal }, environment), signal);
    hookEnded({ ...POST_START, container: container.name });
    return { kind: 'started' };
  } catch (error) {
    if (signal.aborted) {
      throw error;
    }
    const message = messageOf(error);
    // As upstream, the event omits the hook's output: it may be secret, and events have more readers than logs.
    environment.events.container(pod, container.name, 'Warning', 'FailedPostStartHook', 'PostStartHook failed');
    environment.logger.warn(
      { err: error, pod: state.identity, container: container.name },
      'Failed to execute PostStartHook',
    );
    const graceMs = podGraceSeconds(pod) * 1000;
    const kill = { id, name: container.name, message: 'FailedPostStartHook', graceMs, runPreStop: true };
    // The preStop hook needs the address of a sandbox that may be newer than the cache.
    await environment.cache.refresh(state.identity);
    await killContainer(state, pod, kill, environment, signal);
    const retryMs = environment.pacing.afterError();
    return fail(state, container.name, { reason: 'PostStartHookError', message }, retryMs);
  }
}
