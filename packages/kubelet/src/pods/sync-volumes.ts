// The step of a pod's sync that sets up its volumes, or refreshes them.
// Upstream: pkg/kubelet/volumemanager/volume_manager.go, WaitForAttachAndMount.

import type { BoundPod } from '@wherry/api';
import { exponentialBackoffMs } from '@wherry/formats';
import { VOLUME_BACKOFF, VOLUME_BACKOFF_MS_MAX, VOLUME_PENDING } from '../volumes/csi/waits.ts';
import type { HostVolumes } from '../volumes/mount/host-volume.ts';
import { AttachLimitExceeded, VolumeInProgress, VolumePending } from '../volumes/plan/volume-payload.ts';
import { volumeUse } from '../volumes/plan/volume-use.ts';
import type { PodEnvironment, PodState } from './pod-environment.ts';
import { awaitedByPod, logPodWait } from './pod-waits.ts';
import { logUnmountedVolumes, logVolumeFailure, SyncFailure } from './sync-error.ts';
import { MOUNT_POLL, MOUNT_TIMEOUT } from './waits/syncs.ts';

export type VolumesSync =
  | { readonly kind: 'ready'; readonly volumes: HostVolumes }
  | { readonly kind: 'waiting'; readonly retryAfterMs: number };

/** A pending volume causes an event only after several attempts. */
const SILENT_PENDING_ATTEMPTS = 8;
/** Pods that refresh their volumes together may share API responses up to this age. */
const SHARE_MS = 5_000;

export async function syncVolumes(
  state: PodState,
  pod: BoundPod,
  environment: PodEnvironment,
  signal: AbortSignal,
): Promise<VolumesSync> {
  const { clock, lengthOf } = environment;
  const startedAtMs = clock.monotonicMs();
  // Upstream's back-off belongs to the volume, so no change of the pod ends it.
  if (state.volumeRetryAtMs !== undefined && startedAtMs < state.volumeRetryAtMs) {
    return { kind: 'waiting', retryAfterMs: state.volumeRetryAtMs - startedAtMs };
  }

  const isFirst = state.volumePaths === undefined;
  state.volumesSinceMs ??= startedAtMs;
  const volumes = await setUpVolumes(state, pod, environment);
  if (volumes === undefined) {
    const ms = volumeRetryMs(state);
    const wait = state.volumesPending ? VOLUME_PENDING : VOLUME_BACKOFF;
    logPodWait(state, environment, { ...wait, awaits: state.volumesAwait, ms, leftMs: ms });
    if (!state.volumesPending) {
      state.volumeRetryAtMs = clock.monotonicMs() + ms;
    }
    return { kind: 'waiting', retryAfterMs: ms };
  }

  if (isFirst && usesVolumes(pod)) {
    const backoffMs = lengthOf(MOUNT_TIMEOUT, backoffLeftMs(clock.monotonicMs() - state.volumesSinceMs, environment));
    const pollMs = lengthOf(MOUNT_POLL, MOUNT_POLL.ms - ((clock.monotonicMs() - startedAtMs) % MOUNT_POLL.ms));
    const ms = backoffMs > 0 ? backoffMs : pollMs;
    logPodWait(state, environment, { ...(backoffMs > 0 ? MOUNT_TIMEOUT : MOUNT_POLL), ms, leftMs: ms });
    await clock.sleep(ms, signal);
  }
  return { kind: 'ready', volumes };
}

/** Upstream's worker alternates between a sync that waits for the volumes and a back-off. 0 if it is in a sync. */
function backoffLeftMs(waitedMs: number, { pacing }: PodEnvironment): number {
  let syncMs = 0;
  while (syncMs + MOUNT_TIMEOUT.ms <= waitedMs) {
    syncMs += MOUNT_TIMEOUT.ms + pacing.afterError();
  }
  return Math.max(0, syncMs - waitedMs);
}

function usesVolumes(pod: BoundPod): boolean {
  const { asFiles, asDevice } = volumeUse(pod);
  return asFiles.size + asDevice.size > 0;
}

/** Sets up or refreshes the pod's volumes. Undefined while they are not ready. */
async function setUpVolumes(
  state: PodState,
  pod: BoundPod,
  environment: PodEnvironment,
): Promise<HostVolumes | undefined> {
  const { clock, volumes, events, logger } = environment;
  const isFirst = state.volumePaths === undefined && state.volumeFailures === 0;
  // A retry must not get the answer that has made the last attempt fail.
  const shareMs = state.volumeFailures > 0 ? 0 : SHARE_MS;
  const notOlderThanMs = Math.max(state.changedAtMs, isFirst ? 0 : clock.monotonicMs() - shareMs);
  const { ready, failures } = await volumes.setUp(pod, notOlderThanMs).catch((cause: unknown) => {
    logger.warn({ err: cause, pod: state.identity }, 'Unable to make pod data directories for pod');
    throw new SyncFailure('Failed', 'error making pod data directories', cause);
  });

  const overLimit = failures.find(({ cause }) => cause instanceof AttachLimitExceeded);
  if (overLimit !== undefined) {
    const reason = 'VolumeAttachmentLimitExceeded';
    const message = `Node has reached its volume attachment limit, rejecting pod. ${overLimit.message}`;
    events.pod(pod, 'Warning', reason, message);
    environment.counters.rejected(reason);
    state.termination ??= { reason, message: `Pod was rejected: ${message}` };
    return undefined;
  }

  for (const error of failures) {
    if (error.cause instanceof VolumeInProgress) {
      continue;
    }
    const isEventDue = !(error instanceof VolumePending) || state.volumeFailures >= SILENT_PENDING_ATTEMPTS;
    logVolumeFailure(logger, state.identity, error, isEventDue);
    if (isEventDue) {
      events.pod(pod, 'Warning', 'FailedMount', error.message);
    }
  }

  state.volumesPending = failures.every((error) => error instanceof VolumePending);
  state.volumesAwait = failures[0] && awaitedByPod(state, failures[0]);
  state.volumeFailures = failures.length === 0 ? 0 : state.volumeFailures + 1;
  if (state.volumePaths === undefined && hasWaitedForVolumes(state)) {
    logUnmountedVolumes(logger, pod, ready);
  }
  if (failures.length === 0) {
    state.volumePaths = ready;
  } else if (state.volumePaths !== undefined) {
    state.volumePaths = new Map([...state.volumePaths, ...ready]);
  }
  return state.volumePaths;
}

/** True about every two minutes, which is how long upstream's sync waits for volumes before it fails. */
function hasWaitedForVolumes(state: PodState): boolean {
  const attempts = Math.ceil(VOLUME_BACKOFF_MS_MAX / volumeRetryMs(state));
  return state.volumeFailures > SILENT_PENDING_ATTEMPTS && state.volumeFailures % attempts === 0;
}

export function volumeRetryMs(state: PodState): number {
  const maxMs = state.volumesPending ? VOLUME_PENDING.ms : VOLUME_BACKOFF_MS_MAX;
  return exponentialBackoffMs(VOLUME_BACKOFF.ms, maxMs, state.volumeFailures - 1);
}
