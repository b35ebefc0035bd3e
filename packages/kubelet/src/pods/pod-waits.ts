// The log's record of what a pod has waited for on this node.
import { logWait, type Wait, type WaitName } from '@wherry/daemon';
import type { RuntimePod } from '../runtime/plan/runtime-state.ts';
import type { PodEnvironment, PodState } from './pod-environment.ts';

type Host = Pick<PodEnvironment, 'clock' | 'logger'>;

export const STARTING: WaitName = { kind: 'delay', reason: 'the runtime started the container' };
export const NEXT_RELIST: WaitName = { kind: 'period', reason: "until the kubelet's next list of its containers" };
/** The PLEG's period, and some time for its list. */
const RELIST_MS_MAX = 1_500;

export function logPodWait({ identity }: PodState, { logger }: Host, wait: Wait): void {
  logWait(logger, { ...wait, controller: 'kubelet', key: `${identity.namespace}/${identity.name}` });
}

/** @returns a function that logs the time since this call as a wait */
export function startPodWait(state: PodState, host: Host): (name: WaitName) => void {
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
    const reason = 'the container ran until it exited';
    logPodWait(state, host, { kind: 'delay', reason, setting: 'command', ms: finishedAtMs - startedAtMs, leftMs });
    logPodWait(state, host, { ...NEXT_RELIST, ms: Math.min(-leftMs, RELIST_MS_MAX) });
  }
}

export function noteExit(state: PodState, name: string, id: string): void {
  state.knownExits ??= new Map();
  state.knownExits.set(name, id);
}
