// The state machine of one probe: thresholds and timing. probe-worker.ts runs the probe and waits.
// Upstream: pkg/kubelet/prober/worker.go, doProbe.
import type { Container, Probe } from '@wherry/api';
import type { ProbeKind, ProbeStatus } from './probe-status.ts';

export type ProbeResult =
  | {
      readonly kind: 'success';
      readonly output: string;
      /** Passed, but the user should know of this. */
      readonly warning?: string;
      /** Simulated containers only: how long the probe would keep returning this result. */
      readonly sameForMs?: number;
    }
  | { readonly kind: 'failure'; readonly output: string }
  /** The probe could not be run, which says nothing about the container. `state` only affects the event's message. */
  | { readonly kind: 'error'; readonly message: string; readonly state?: 'failure' };

export interface ProbeTiming {
  readonly initialDelayMs: number;
  readonly timeoutMs: number;
  readonly periodMs: number;
  readonly successThreshold: number;
  readonly failureThreshold: number;
}

export interface ProbeState {
  readonly status: ProbeStatus | undefined;
  readonly lastKind: 'success' | 'failure' | undefined;
  /** Results in a row of `lastKind`. */
  readonly run: number;
  /** Set when probing ends: after a liveness or startup failure (the container is killed), or a startup success. */
  readonly stopped: boolean;
}

/** The API's defaults apply where a field is absent. */
export function probeTiming(probe: Probe): ProbeTiming {
  return {
    initialDelayMs: (probe.initialDelaySeconds ?? 0) * 1000,
    timeoutMs: (probe.timeoutSeconds ?? 1) * 1000,
    periodMs: (probe.periodSeconds ?? 10) * 1000,
    successThreshold: probe.successThreshold ?? 1,
    failureThreshold: probe.failureThreshold ?? 3,
  };
}

export function probeOf(container: Container, kind: ProbeKind): Probe | undefined {
  if (kind === 'startup') {
    return container.startupProbe;
  }
  return kind === 'readiness' ? container.readinessProbe : container.livenessProbe;
}

/**
 * Readiness starts as failed, liveness as passed, and startup as unknown.
 * @param known what the API shows for this container, after a kubelet restart
 */
export function initialProbeState(kind: ProbeKind, known?: ProbeStatus): ProbeState {
  const initial = kind === 'readiness' ? 'failure' : kind === 'liveness' ? 'success' : undefined;
  return { status: known ?? initial, lastKind: undefined, run: 0, stopped: kind === 'startup' && known === 'success' };
}

/** The state after one result. The status changes only when the result reaches its threshold. */
export function nextProbeState(
  kind: ProbeKind,
  timing: ProbeTiming,
  state: ProbeState,
  result: ProbeResult,
): ProbeState {
  if (result.kind === 'error' || state.stopped) {
    return state;
  }
  const run = state.lastKind === result.kind ? state.run + 1 : 1;
  const threshold = result.kind === 'success' ? timing.successThreshold : timing.failureThreshold;
  if (run < threshold) {
    return { ...state, lastKind: result.kind, run };
  }
  // After a final failure the container is killed, and the next container starts with a new state.
  const final =
    (kind !== 'readiness' && result.kind === 'failure') || (kind === 'startup' && result.kind === 'success');
  return { status: result.kind, lastKind: result.kind, run, stopped: final };
}

/** Returns how long further runs could change nothing. Only a simulated container can tell. */
export function settledForMs(state: ProbeState, result: ProbeResult): number {
  return result.kind === 'success' && state.status === 'success' ? (result.sameForMs ?? 0) : 0;
}
