// The waits that led to the change of a probe's status.
import type { Wait } from '@wherry/daemon';
import type { ProbeTiming } from './probe-state.ts';
import type { ProbeKind } from './probe-status.ts';

/** They are written out, since the table of upstream's waits names them. */
const reasons = {
  startup: {
    delay: 'the first startup probe was delayed',
    period: 'until the next startup probe',
    run: 'the startup probe ran',
  },
  readiness: {
    delay: 'the first readiness probe was delayed',
    period: 'until the next readiness probe',
    run: 'the readiness probe ran',
  },
  liveness: {
    delay: 'the first liveness probe was delayed',
    period: 'until the next liveness probe',
    run: 'the liveness probe ran',
  },
} as const;
const FIRST_TICK = "until the first tick of the probe's timer";

/** When a probe ran, on the monotonic clock. */
export interface ProbeTimes {
  /** The container's start, until the status has changed once. */
  readonly containerStartedMs?: number | undefined;
  /** When the kubelet learned of that start, if the first run had to wait for a tick. */
  readonly firstTickFromMs?: number | undefined;
  /** The first run, or the last change of the status. */
  readonly sinceMs?: number | undefined;
  /** The last run that had another result than the latest. */
  readonly otherResultMs?: number | undefined;
  /** The first of the latest runs that had one result, and the last of them. */
  readonly sameResultMs?: number | undefined;
  readonly latestMs?: number | undefined;
}

/** @param isSameResult as that of the run before */
export function withRun(times: ProbeTimes, atMs: number, isSameResult: boolean): ProbeTimes {
  const next = { ...times, sinceMs: times.sinceMs ?? atMs, latestMs: atMs };
  return isSameResult ? next : { ...next, otherResultMs: times.latestMs, sameResultMs: atMs };
}

/** In the order of time. */
export function probeWaits(
  kind: ProbeKind,
  timing: ProbeTiming,
  result: 'success' | 'failure',
  times: ProbeTimes,
  nowMs: number,
): readonly Wait[] {
  const { containerStartedMs, sinceMs = nowMs, otherResultMs, sameResultMs = nowMs } = times;
  const between = (fromMs: number, toMs: number) => ({ ms: toMs - fromMs, leftMs: toMs - nowMs });
  const field = `${kind}Probe`;
  const waits: Wait[] = [];
  if (containerStartedMs !== undefined) {
    const reason = reasons[kind].delay;
    const allowedMs = Math.min(sinceMs, containerStartedMs + timing.initialDelayMs);
    const delay = between(containerStartedMs, allowedMs);
    waits.push({ kind: 'delay', reason, setting: `${field}.initialDelaySeconds`, ...delay });
    if (times.firstTickFromMs !== undefined) {
      const period = between(Math.max(allowedMs, times.firstTickFromMs), sinceMs);
      waits.push({ kind: 'period', reason: FIRST_TICK, setting: `${field}.periodSeconds`, ...period });
    }
  }
  if (otherResultMs !== undefined) {
    const before = `the container ${result === 'success' ? 'failed' : 'passed'} its ${kind} probe`;
    waits.push({ kind: 'period', reason: before, ...between(sinceMs, otherResultMs) });
    const reason = reasons[kind].period;
    waits.push({ kind: 'period', reason, setting: `${field}.periodSeconds`, ...between(otherResultMs, sameResultMs) });
  }
  const threshold = result === 'success' ? timing.successThreshold : timing.failureThreshold;
  const [reason, setting] =
    threshold > 1
      ? [
          `${threshold} ${kind} probes in a row had to ${result === 'success' ? 'pass' : 'fail'}`,
          `${result}Threshold × periodSeconds`,
        ]
      : [reasons[kind].run, 'timeoutSeconds'];
  waits.push({ kind: 'delay', reason, setting: `${field}.${setting}`, ...between(sameResultMs, nowMs) });
  return waits;
}
