// The log's record of what a pod has waited for on this node, and its wait for the PLEG.

import { awaitedAfter } from '@wherry/client';
import { type Awaited, type DeclaredWait, logDifference, logWait, type Wait, type WaitName } from '@wherry/daemon';
import { waitAtMost } from '../concurrency/deadline.ts';
import { ContainerConfigError } from '../podspec/container-config-error.ts';
import type { RuntimePod } from '../runtime/plan/runtime-state.ts';
import { VolumeError } from '../volumes/plan/volume-payload.ts';
import { orAborted, type PodEnvironment, type PodState } from './pod-environment.ts';
import { RUNNING } from './waits/containers.ts';
import { RELIST } from './waits/syncs.ts';

type Host = Pick<PodEnvironment, 'clock' | 'logger'>;

/** The PLEG's period, and some time for its list. */
const RELIST_MS_MAX = 1_500;
/** A list that ended longer ago has not held up the sync. */
const JUST_LISTED_MS = 100;

export function logPodWait({ identity }: PodState, { logger }: Host, wait: Wait): void {
  logWait(logger, { ...wait, controller: 'kubelet', key: `${identity.namespace}/${identity.name}` });
}

export function logPodDifference(
  { identity }: PodState,
  { logger }: Host,
  wait: Pick<WaitName, 'id' | 'reason'>,
): void {
  logDifference(logger, wait, { controller: 'kubelet', key: `${identity.namespace}/${identity.name}` });
}

/** What has to change before a pod's volume or container that failed with this error can be set up. */
export function awaitedByPod(state: PodState, error: unknown): Awaited | undefined {
  if (!(error instanceof VolumeError || error instanceof ContainerConfigError)) {
    return awaitedAfter(error);
  }
  if (error.lacks !== undefined) {
    return [`${error.lacks.resource}/${state.identity.namespace}/${error.lacks.name}`];
  }
  return error.cause === undefined ? undefined : awaitedByPod(state, error.cause);
}

/** @returns a function that logs the time since this call as a wait */
export function startPodWait(state: PodState, host: Host): (name: WaitName & Pick<Wait, 'container'>) => void {
  const startedMs = host.clock.monotonicMs();
  return (name) => logPodWait(state, host, { ...name, ms: host.clock.monotonicMs() - startedMs });
}

/** Logs once for how long each container ran that has exited by itself. */
export function logExits(state: PodState, host: Host, { containers }: RuntimePod): void {
  const seen = new Set<string>();
  for (const { id, name, phase, startedAtMs, finishedAtMs } of containers) {
    const isLatest = !seen.has(name);
    seen.add(name);
    if (!isLatest || phase !== 'exited' || startedAtMs === undefined || finishedAtMs === undefined) {
      continue;
    }
    if (state.knownExits?.get(name) === id) {
      continue;
    }
    noteExit(state, name, id);
    const leftMs = finishedAtMs - host.clock.now();
    logPodWait(state, host, { ...RUNNING, container: name, ms: finishedAtMs - startedAtMs, leftMs });
    logPodWait(state, host, { ...RELIST, container: name, ms: Math.min(-leftMs, RELIST_MS_MAX) });
  }
}

export function noteExit(state: PodState, name: string, id: string): void {
  state.knownExits ??= new Map();
  state.knownExits.set(name, id);
}

/**
 * Notes that a sync has ended. Upstream's worker reads the runtime's state from the PLEG's cache, so its next sync waits
 * for a list that has begun since, which shows what this one has done.
 * Upstream: pkg/kubelet/pod_workers.go, podWorkerLoop; pkg/kubelet/container/cache.go, GetNewerThan.
 */
export function expectNextList(state: PodState, { cache, clock }: PodEnvironment, isRequested = false): void {
  state.nextList = {
    sinceMs: clock.monotonicMs(),
    endedAtMs: cache.noticed(isRequested ? state.identity : undefined).then(() => clock.monotonicMs()),
  };
}

/** @throws the signal's reason */
export async function waitForNextList(
  state: PodState,
  wait: DeclaredWait & WaitName,
  environment: PodEnvironment,
  stop: AbortSignal,
): Promise<void> {
  const { clock, lengthOf } = environment;
  const { nextList } = state;
  if (nextList === undefined) {
    return;
  }
  const limitMs = lengthOf(wait, Number.POSITIVE_INFINITY);
  const listed = Number.isFinite(limitMs) ? waitAtMost(clock, limitMs, nextList.endedAtMs) : nextList.endedAtMs;
  const endedAtMs = await orAborted(listed, stop);
  state.nextList = undefined;
  if (endedAtMs !== undefined && clock.monotonicMs() - endedAtMs < JUST_LISTED_MS) {
    logPodWait(state, environment, { ...wait, ms: endedAtMs - nextList.sinceMs });
  }
}
