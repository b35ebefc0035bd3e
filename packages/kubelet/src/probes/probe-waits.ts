// The waits that led to the change of a probe's status.

import type { Wait } from '@wherry/daemon';
import type { ProbeTiming } from './plan/probe-state.ts';
import type { ProbeKind } from './plan/probe-status.ts';
import { FIRST_TICK, INITIAL_DELAY, PERIOD, START_JITTER, THRESHOLD, TIMEOUT } from './waits.ts';

/** When a probe ran, on the monotonic clock. */
export interface ProbeTimes {
  /** Present until the status has changed once. */
  readonly start?: {
    readonly containerMs: number;
    /** When the kubelet knew that the container runs, and that its startup probe has passed. */
    readonly resumedMs?: number;
    /** The first tick of the probe's timer. */
    readonly tickerMs: number;
  };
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

/** Returns the probe's waits in chronological order. */
export function probeWaits(
  kind: ProbeKind,
  timing: ProbeTiming,
  result: 'success' | 'failure',
  times: ProbeTimes,
  nowMs: number,
): readonly Wait[] {
  const { start, sinceMs = nowMs, otherResultMs, sameResultMs = nowMs } = times;
  const between = (fromMs: number, toMs: number) => ({ ms: toMs - fromMs, leftMs: toMs - nowMs });
  const field = `${kind}Probe`;
  const waits: Wait[] = [];
  const period = { setting: `${field}.periodSeconds` };
  if (start !== undefined) {
    const allowedMs = Math.min(sinceMs, start.containerMs + timing.initialDelayMs);
    const delay = { reason: `the first ${kind} probe was delayed`, setting: `${field}.initialDelaySeconds` };
    waits.push({ ...INITIAL_DELAY, ...delay, ...between(start.containerMs, allowedMs) });
    const fromMs = Math.max(allowedMs, start.resumedMs ?? allowedMs);
    const wait = start.tickerMs > fromMs ? START_JITTER : FIRST_TICK;
    const reason = "until the first tick of the probe's timer";
    waits.push({ ...wait, ...period, reason, ...between(fromMs, sinceMs) });
  }
  if (otherResultMs !== undefined) {
    const before = `the container ${result === 'success' ? 'failed' : 'passed'} its ${kind} probe`;
    // Whatever has happened in that time, a later run has had the same result.
    waits.push({ ...PERIOD, kind: 'delay', reason: before, ...between(sinceMs, otherResultMs) });
    const reason = `until the next ${kind} probe`;
    waits.push({ ...PERIOD, ...period, reason, ...between(otherResultMs, sameResultMs) });
  }
  const threshold = result === 'success' ? timing.successThreshold : timing.failureThreshold;
  const lastRuns = between(sameResultMs, nowMs);
  if (threshold > 1) {
    const reason = `${threshold} ${kind} probes in a row had to ${result === 'success' ? 'pass' : 'fail'}`;
    waits.push({ ...THRESHOLD, reason, setting: `${field}.${result}Threshold × periodSeconds`, ...lastRuns });
  } else {
    waits.push({ ...TIMEOUT, reason: `the ${kind} probe ran`, setting: `${field}.timeoutSeconds`, ...lastRuns });
  }
  return waits;
}
