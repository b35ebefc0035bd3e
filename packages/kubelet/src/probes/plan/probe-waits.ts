// The waits that led to the change of a probe's status.
import type { Wait } from '@wherry/daemon';
import type { ProbeTiming } from './probe-state.ts';
import type { ProbeKind } from './probe-status.ts';

/** When a probe ran, on the monotonic clock. */
export interface ProbeTimes {
  /** The container's start, until the status has changed once. */
  readonly containerStartedMs?: number | undefined;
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
    const reason = `the first ${kind} probe was delayed`;
    const period = between(containerStartedMs, Math.min(sinceMs, containerStartedMs + timing.initialDelayMs));
    waits.push({ kind: 'delay', reason, setting: `${field}.initialDelaySeconds`, ...period });
  }
  if (otherResultMs !== undefined) {
    const before = `the container ${result === 'success' ? 'failed' : 'passed'} its ${kind} probe`;
    waits.push({ kind: 'period', reason: before, ...between(sinceMs, otherResultMs) });
    const reason = `until the next ${kind} probe`;
    waits.push({ kind: 'period', reason, setting: `${field}.periodSeconds`, ...between(otherResultMs, sameResultMs) });
  }
  const threshold = result === 'success' ? timing.successThreshold : timing.failureThreshold;
  const [reason, setting] =
    threshold > 1
      ? [
          `${threshold} ${kind} probes in a row had to ${result === 'success' ? 'pass' : 'fail'}`,
          `${result}Threshold × periodSeconds`,
        ]
      : [`the ${kind} probe ran`, 'timeoutSeconds'];
  waits.push({ kind: 'delay', reason, setting: `${field}.${setting}`, ...between(sameResultMs, nowMs) });
  return waits;
}
