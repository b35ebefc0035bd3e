// The one wait of every step that starts something.

import {
  activityOf,
  type ClusterLayout,
  type Context,
  type ProcessIdentity,
  STEP_MS_MAX,
  waitLimitMs,
} from '@wherry/clusters/home';
import { pause } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { LogFollower, logPath } from './logs.ts';
import { type DaemonSample, ProgressMeter } from './progress.ts';
import { observeDaemons } from './records.ts';

const POLL_MS = 40;
const SAMPLE_MS = 1_000;
const REPORT_MS = 10_000;

export interface WatchedProcess {
  readonly name: string;
  readonly process: ProcessIdentity;
  /** The path of its log. */
  readonly log: string;
}

export interface Wait {
  /** Completes "waiting for". */
  readonly what: string;
  /** The processes on whose work the wait depends. */
  readonly watched: () => readonly WatchedProcess[];
  /** The limit on the time without progress. It must outlast the timers that healthy daemons sleep on. */
  readonly idleMsMax: number;
  /**
   * The limit on the whole wait.
   * @default STEP_MS_MAX
   */
  readonly msMax?: number;
  readonly everyMs?: number;
  /** Called before each sample of the processes, also while an attempt is pending. */
  readonly onSample?: () => void;
}

export interface Attempt {
  readonly done: boolean;
  /** What is still missing; empty if that is not known. */
  readonly detail: string;
}

/** A wait has reached one of its limits. */
export class TimedOut extends Failure {}

/**
 * Polls `check` for as long as there is progress (see `ProgressMeter`), and says so on standard error every ten seconds.
 * An explicit timeout replaces both limits. One attempt may take the whole time: its signal aborts when the wait ends.
 * @throws TimedOut with the last detail; or what `check` throws
 */
export async function waitWhileProgressing(
  context: Context,
  wait: Wait,
  check: (signal: AbortSignal) => Promise<Attempt>,
): Promise<void> {
  const { clock } = context;
  const timeoutMs = waitLimitMs(context, 0);
  const hasTimeout = timeoutMs !== 0;
  const msMax = hasTimeout ? timeoutMs : (wait.msMax ?? STEP_MS_MAX);
  const startedMs = clock.monotonicMs();
  const ended = new AbortController();
  const signal = AbortSignal.any([context.signal, ended.signal]);
  const sampleProcesses = sampler(wait);
  let processes: readonly DaemonSample[] = [];
  let detail = '';

  const status = (): string => {
    const paused = processes.filter(({ state }) => state === 'paused').map(({ name }) => `${name} is paused`);
    return [detail || 'no answer', ...paused].join('; ');
  };
  const giveUp = (ms: number, limit: string): void =>
    ended.abort(new TimedOut(`Waited ${seconds(ms)} (${limit}) for ${wait.what}: ${status()}`));
  const watch = async (): Promise<void> => {
    const meter = new ProgressMeter();
    let reportedMs = 0;
    while (await pause(clock, SAMPLE_MS, signal)) {
      const elapsedMs = clock.monotonicMs() - startedMs;
      wait.onSample?.();
      processes = sampleProcesses();
      const working = meter.sample(elapsedMs, detail, processes);
      if (!hasTimeout && meter.idleMs >= wait.idleMsMax) {
        giveUp(elapsedMs, `${seconds(meter.idleMs)} without progress`);
      } else if (elapsedMs - reportedMs >= REPORT_MS) {
        reportedMs = elapsedMs;
        const idle = meter.idleMs > 0 ? `; no progress for ${seconds(meter.idleMs)}` : '';
        const activity = working.length > 0 ? `; working: ${working.join(', ')}` : idle;
        context.terminal.err(`  · waiting for ${wait.what} (${seconds(elapsedMs)}): ${status()}${activity}`);
      }
    }
  };

  const limit = clock.setTimer(msMax, () => giveUp(msMax, hasTimeout ? '--timeout' : 'the limit without --timeout'));
  const watching = watch().catch((error: unknown) => ended.abort(error));
  try {
    for (;;) {
      const attempt = await check(signal);
      if (attempt.done) {
        return;
      }
      detail = attempt.detail || detail;
      await clock.sleep(wait.everyMs ?? POLL_MS, signal);
    }
  } catch (error) {
    throw signal.aborted ? signal.reason : error;
  } finally {
    limit.cancel();
    ended.abort();
    await watching;
  }
}

/** The daemons of a cluster that `select` chooses, for `Wait.watched`. */
export function watchedDaemons(layout: ClusterLayout, select: (spec: DaemonSpec) => boolean): Wait['watched'] {
  return () =>
    observeDaemons(layout)
      .filter(({ record }) => select(record.spec))
      .map(({ record: { spec, process } }) => ({ name: spec.name, process, log: logPath(layout, spec.name) }));
}

function sampler({ watched }: Wait): () => readonly DaemonSample[] {
  const logs = new LogFollower();
  return () =>
    watched().flatMap(({ name, process, log }) => {
      const activity = activityOf(process);
      return activity === undefined ? [] : [{ name, ...activity, logged: logs.read(log) }];
    });
}

function seconds(ms: number): string {
  const rounded = ms < 1000 ? Math.round(ms) / 1000 : Math.round(ms / 1000);
  return `${rounded} s`;
}
