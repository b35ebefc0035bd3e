// One probe of one container: a loop around a ticker. The ticker starts with the pod and outlasts the restarts of the
// container, so a container's first probe comes up to a period after its start.
//
// The loop sleeps through the ticks at which upstream's finds nothing to do, so a probe that is idle has no timer.
//
// Upstream: pkg/kubelet/prober/worker.go.

import { type BoundPod, type Container, isConditionTrue, objectKey, type Probe } from '@wherry/api';
import { type Clock, type Logger, logWait, type WaitLengths } from '@wherry/daemon';
import { rethrowBrokenInvariant } from '@wherry/formats';
import type { PodEvents } from '../apiclient/pod-events.ts';
import { everyStatus } from '../podspec/pod-containers.ts';
import type { RuntimeContainer } from '../runtime/plan/runtime-state.ts';
import {
  initialProbeState,
  nextProbeState,
  type ProbeResult,
  type ProbeState,
  type ProbeTiming,
  probeTiming,
  settledForMs,
} from './plan/probe-state.ts';
import type { ProbeKind, ProbeStatus } from './plan/probe-status.ts';
import { type ProbeTimes, probeWaits, withRun } from './probe-waits.ts';
import type { RunProbe } from './prober.ts';
import { FIRST_TICK } from './waits.ts';

export interface ProbeServices {
  readonly run: RunProbe;
  readonly events: PodEvents;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly lengthOf: WaitLengths;
}

export interface ProbeSubject {
  readonly pod: BoundPod;
  readonly container: Container;
  readonly kind: ProbeKind;
  readonly probe: Probe;
}

/** The run of the container that is probed. Its times are on the monotonic clock. */
interface Target {
  readonly containerId: string;
  /** The end of the initial delay. */
  readonly allowedAtMs: number;
  podIp: string;
  state: ProbeState;
  times: ProbeTimes;
}

export const probeLabels: Readonly<Record<ProbeKind, string>> = {
  startup: 'Startup',
  readiness: 'Readiness',
  liveness: 'Liveness',
};
const NEVER = Number.POSITIVE_INFINITY;

export class ProbeWorker {
  readonly resultCounts = new Map<ProbeResult['kind'], number>();
  subject: ProbeSubject;
  readonly #services: ProbeServices;
  readonly #timing: ProbeTiming;
  readonly #onStatusChange: () => void;
  readonly #firstTickMs: number;
  /** Any tick of the ticker. The others are whole periods from it. */
  #tickMs: number;
  /** The tick of the next run. */
  #dueMs = NEVER;
  #target: Target | undefined;
  /** The last result is known to hold for more than a period. */
  #isSettled = false;
  #isStopped = false;
  #wake: (() => void) | undefined;
  #running: AbortController | undefined;

  /** @param firstTickMs on the monotonic clock */
  constructor(subject: ProbeSubject, firstTickMs: number, services: ProbeServices, onStatusChange: () => void) {
    this.subject = subject;
    this.#services = services;
    this.#timing = probeTiming(subject.probe);
    this.#onStatusChange = onStatusChange;
    this.#firstTickMs = firstTickMs;
    this.#tickMs = firstTickMs;
  }

  get containerId(): string | undefined {
    return this.#target?.containerId;
  }

  get status(): ProbeStatus | undefined {
    return this.#target?.state.status;
  }

  /** Probes until `stop` is called. */
  async run(): Promise<void> {
    while (!this.#isStopped) {
      const isDue = await this.#sleep();
      const target = this.#target;
      if (isDue && target !== undefined) {
        // A tick that passes during a slow probe causes one more run at once.
        this.#dueMs = this.#tickAfter(Math.max(this.#dueMs, this.#services.clock.monotonicMs()));
        await this.#probe(target);
      }
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.detach();
  }

  /** Takes a container that has started. It is probed once `resume` is called. */
  attach(pod: BoundPod, { id, startedAtMs, createdAtMs }: RuntimeContainer, nowMs: number): void {
    const { kind } = this.subject;
    const startedAt = startedAtMs ?? createdAtMs;
    const containerMs = nowMs - (this.#services.clock.now() - startedAt);
    this.#target = {
      containerId: id,
      // Upstream reads the start from the pod's status, which has whole seconds.
      allowedAtMs: containerMs - (startedAt % 1000) + this.#timing.initialDelayMs,
      podIp: '',
      state: initialProbeState(kind, reportedStatus(pod, kind, id)),
      times: { start: { containerMs, tickerMs: this.#firstTickMs } },
    };
  }

  /** Forgets the container. The ticker goes on. */
  detach(): void {
    this.#target = undefined;
    this.#isSettled = false;
    this.#running?.abort();
    this.#setDue(NEVER);
  }

  /** Takes the pod's latest version, whose annotations may have changed a simulated result. */
  update(subject: ProbeSubject, podIp: string, nowMs: number): void {
    const hasChanged = subject.pod !== this.subject.pod;
    this.subject = subject;
    if (this.#target !== undefined) {
      this.#target.podIp = podIp;
    }
    if (hasChanged && this.#isSettled) {
      this.#schedule(nowMs);
    }
  }

  /** Lets the probe of a new container run. */
  resume(nowMs: number): void {
    const target = this.#target;
    if (target?.times.start !== undefined && target.times.start.resumedMs === undefined) {
      target.times = { ...target.times, start: { ...target.times.start, resumedMs: nowMs } };
    }
    if (this.#dueMs === NEVER && !this.#isSettled) {
      this.#schedule(nowMs);
    }
  }

  /** Runs the probe now and starts the period again. It does not shorten the initial delay. */
  trigger(nowMs: number): void {
    if (nowMs >= this.#firstTickMs) {
      this.#tickMs = nowMs;
      this.#schedule(nowMs);
    }
  }

  /** Plans a run at the first tick that the initial delay allows. */
  #schedule(nowMs: number): void {
    if (this.#target === undefined || this.#target.state.stopped) {
      return;
    }
    const earliestMs = Math.max(nowMs, this.#target.allowedAtMs, this.#firstTickMs);
    const tickMs = this.#tickFrom(earliestMs);
    this.#tickMs = Math.min(tickMs, earliestMs + this.#services.lengthOf(FIRST_TICK, this.#timing.periodMs));
    this.#isSettled = false;
    this.#setDue(this.#tickMs);
  }

  #tickFrom(earliestMs: number): number {
    const { periodMs } = this.#timing;
    return this.#tickMs + Math.ceil((earliestMs - this.#tickMs) / periodMs) * periodMs;
  }

  #tickAfter(ms: number): number {
    return this.#tickFrom(ms + 1);
  }

  #setDue(dueMs: number): void {
    this.#dueMs = dueMs;
    this.#wake?.();
  }

  /** @returns false if the time of the next run has changed meanwhile */
  async #sleep(): Promise<boolean> {
    const { clock } = this.#services;
    const dueMs = this.#dueMs;
    const { promise, resolve } = Promise.withResolvers<boolean>();
    this.#wake = () => resolve(false);
    const leftMs = Math.max(0, dueMs - clock.monotonicMs());
    const timer = dueMs === NEVER ? undefined : clock.setTimer(leftMs, () => resolve(true));
    const hasFired = await promise;
    timer?.cancel();
    return hasFired && this.#dueMs === dueMs;
  }

  async #probe(target: Target): Promise<void> {
    const { clock, logger, run } = this.#services;
    const { pod, container, kind, probe } = this.subject;
    const { containerId, podIp } = target;
    const startedAtMs = clock.monotonicMs();
    this.#running = new AbortController();
    const { signal } = this.#running;
    try {
      const result = await run(probe, { container, kind, containerId, podIp }, signal);
      if (!signal.aborted) {
        this.#record(target, result, startedAtMs);
      }
    } catch (error) {
      rethrowBrokenInvariant(error);
      if (!signal.aborted) {
        logger.error({ err: error, podUid: pod.metadata.uid, container: container.name, kind }, 'cannot run a probe');
      }
    } finally {
      this.#running = undefined;
    }
  }

  #record(target: Target, result: ProbeResult, startedAtMs: number): void {
    const before = target.state;
    this.resultCounts.set(result.kind, (this.resultCounts.get(result.kind) ?? 0) + 1);
    this.#recordEvent(result);
    if (result.kind !== 'error') {
      target.times = withRun(target.times, startedAtMs, result.kind === before.lastKind);
    }
    target.state = nextProbeState(this.subject.kind, this.#timing, before, result);

    const settledMs = settledForMs(target.state, result);
    this.#isSettled = settledMs > this.#timing.periodMs;
    if (target.state.stopped) {
      this.#dueMs = NEVER;
    } else if (this.#isSettled) {
      this.#dueMs = this.#tickFrom(startedAtMs + settledMs);
    }

    if (target.state.status !== before.status || target.state.stopped) {
      this.#logChange(target);
      this.#onStatusChange();
    }
  }

  #logChange(target: Target): void {
    const { clock, logger } = this.#services;
    const { pod, container, kind } = this.subject;
    const { containerId, state, times } = target;
    const nowMs = clock.monotonicMs();
    for (const wait of probeWaits(kind, this.#timing, state.lastKind ?? 'success', times, nowMs)) {
      logWait(logger, { ...wait, controller: 'kubelet', key: objectKey(pod), container: container.name, probe: kind });
    }
    target.times = { sinceMs: nowMs, latestMs: nowMs };
    logger.info(
      { podUid: pod.metadata.uid, container: container.name, containerId, kind, verdict: state.status },
      'probe status changed',
    );
  }

  #recordEvent(result: ProbeResult): void {
    const { pod, container, kind } = this.subject;
    const warn = (reason: string, what: string) =>
      this.#services.events.container(pod, container.name, 'Warning', reason, `${probeLabels[kind]} probe ${what}`);
    switch (result.kind) {
      case 'success':
        if (result.warning !== undefined) {
          warn('ProbeWarning', `warning: ${result.warning}`);
        }
        break;
      case 'failure':
        warn('Unhealthy', `failed: ${result.output}`);
        break;
      case 'error':
        warn('Unhealthy', `errored and resulted in ${result.state ?? 'unknown'} state: ${result.message}`);
    }
  }
}

/** The status that the API shows for this container. A restarted kubelet keeps it until the probe has run. */
function reportedStatus(pod: BoundPod, kind: ProbeKind, containerId: string): ProbeStatus | undefined {
  const status = everyStatus(pod).find((candidate) => candidate.containerID?.endsWith(`://${containerId}`) === true);
  // The node controller marks only the pod as not ready while its kubelet is silent.
  const isReady = status?.ready === true && isConditionTrue(pod.status?.conditions, 'Ready');
  if (kind === 'readiness' && isReady) {
    return 'success';
  }
  if (kind === 'startup' && status?.started === true) {
    return 'success';
  }
  return undefined;
}
