// Runs one worker for each probe of each running container, and keeps their statuses.
// Upstream: pkg/kubelet/prober/prober_manager.go.

import { allContainers, type BoundPod, type Container, isConditionTrue, objectKey, type Probe } from '@wherry/api';
import { type Clock, type Logger, logWait, type Random, type Scope } from '@wherry/daemon';
import type { PodEvents } from '../apiclient/pod-events.ts';
import { everyStatus } from '../podspec/pod-containers.ts';
import type { Family } from '../prometheus/exposition.ts';
import { latestContainer, type RuntimeContainer, type RuntimePod } from '../runtime/plan/runtime-state.ts';
import {
  firstProbeDelayMs,
  initialProbeState,
  nextProbeDelayMs,
  nextProbeState,
  type ProbeResult,
  type ProbeState,
  type ProbeTiming,
  probeOf,
  probeTiming,
} from './plan/probe-state.ts';
import { type ProbeKind, type ProbeStatus, type ProbeStatuses, probeKinds } from './plan/probe-status.ts';
import { type ProbeTimes, probeWaits, withRun } from './plan/probe-waits.ts';
import { ProbeSchedule } from './probe-schedule.ts';
import { ProbeTickers } from './probe-tickers.ts';
import type { RunProbe } from './prober.ts';

export interface ProbeManagerOptions {
  readonly run: RunProbe;
  readonly events: PodEvents;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly scope: Scope;
  /** The mitigation `prompt-kubelet`: a container's first probe runs as soon as its initial delay is over. */
  readonly isPrompt: boolean;
  /** Each sync of a pod also runs the readiness probes of its containers that are not ready. Without `isPrompt` it always does. */
  readonly probesOnSync?: boolean | undefined;
  /** Called when a probe's status changes, so that the pod is synced. */
  readonly onStatusChange: (podUid: string) => void;
}

interface Worker {
  readonly podUid: string;
  readonly kind: ProbeKind;
  readonly probe: Probe;
  readonly containerId: string;
  readonly container: Container;
  pod: BoundPod;
  podIp: string;
  state: ProbeState;
  times: ProbeTimes;
  readonly schedule: ProbeSchedule;
  /** Number of results, by upstream's `result` label. */
  readonly resultCounts: Map<string, number>;
  /** Stops the worker's loop. Undefined while no loop runs, because the result cannot change. */
  controller: AbortController | undefined;
}

const labels: Readonly<Record<ProbeKind, string>> = {
  startup: 'Startup',
  readiness: 'Readiness',
  liveness: 'Liveness',
};
const resultLabels: Readonly<Record<ProbeResult['kind'], string>> = {
  success: 'successful',
  failure: 'failed',
  error: 'unknown',
};
/** A kubelet younger than this may have adopted running containers, and spreads their first probes. */
const FRESH_KUBELET_MS = 10_000;
/** With `isPrompt`, how often a probe looks whether the startup probe of its container has passed. */
const STARTUP_CHECK_MS = 200;

export class ProbeManager implements ProbeStatuses {
  readonly #options: ProbeManagerOptions;
  readonly #bornAtMs: number;
  readonly #tickers: ProbeTickers | undefined;
  readonly #workers = new Map<string, Worker>();
  readonly #byPod = new Map<string, Set<string>>();

  constructor(options: ProbeManagerOptions) {
    this.#options = options;
    this.#bornAtMs = options.clock.now();
    this.#tickers = options.isPrompt ? undefined : new ProbeTickers(options.clock, options.random);
    options.scope.signal.addEventListener('abort', () => {
      for (const { controller } of this.#workers.values()) controller?.abort(options.scope.signal.reason);
    });
  }

  startup(containerId: string): ProbeStatus | undefined {
    return this.#status('startup', containerId);
  }

  readiness(containerId: string): ProbeStatus | undefined {
    return this.#status('readiness', containerId);
  }

  liveness(containerId: string): ProbeStatus | undefined {
    return this.#status('liveness', containerId);
  }

  #status(kind: ProbeKind, containerId: string): ProbeStatus | undefined {
    return this.#workers.get(`${kind} ${containerId}`)?.state.status;
  }

  /** For `/metrics/probes`. Covers running containers only. */
  families(): readonly Family[] {
    const samples = [...this.#workers.values()].flatMap(({ pod, podUid, container, kind, resultCounts }) =>
      [...resultCounts].map(([result, value]) => {
        const { name, namespace } = pod.metadata;
        const series = { container: container.name, namespace, pod: name, pod_uid: podUid, probe_type: labels[kind] };
        return { labels: { ...series, result }, value };
      }),
    );
    const help = '[BETA] Cumulative number of a liveness, readiness or startup probe for a container by result.';
    return [{ name: 'prober_probe_total', help, type: 'counter', samples }];
  }

  /** Starts the timers of the pod's probes. */
  addPod(pod: BoundPod): void {
    this.#tickers?.add(pod);
  }

  /** Stops the pod's probes and their timers. */
  removePod(podUid: string): void {
    this.stop(podUid);
    this.#tickers?.remove(podUid);
  }

  /** Starts workers for running containers and stops all others. */
  sync(pod: BoundPod, runtime: RuntimePod, podIp: string): void {
    const uid = runtime.uid;
    const wanted = new Set<string>();
    for (const container of allContainers(pod.spec)) {
      const latest = latestContainer(runtime, container.name);
      if (latest?.phase !== 'running') continue;
      for (const kind of probeKinds) {
        const probe = probeOf(container, kind);
        if (probe === undefined) continue;
        const key = `${kind} ${latest.id}`;
        wanted.add(key);
        const known = this.#workers.get(key);
        if (known === undefined) this.#begin(key, { kind, probe, pod, container, podIp }, latest);
        else this.#continue(known, pod, podIp);
      }
    }
    for (const key of this.#byPod.get(uid) ?? []) if (!wanted.has(key)) this.#end(key);
  }

  /** Stops the probes that could kill a container. Readiness probes continue during termination. */
  stopLiveness(podUid: string): void {
    for (const key of this.#byPod.get(podUid) ?? []) {
      const worker = this.#workers.get(key);
      // A successful startup status is kept, because readiness depends on it.
      const isNeeded =
        worker?.kind === 'readiness' || (worker?.kind === 'startup' && worker.state.status === 'success');
      if (!isNeeded) this.#end(key);
    }
  }

  stop(podUid: string): void {
    for (const key of this.#byPod.get(podUid) ?? []) this.#end(key);
  }

  #begin(
    key: string,
    target: Pick<Worker, 'kind' | 'probe' | 'pod' | 'container' | 'podIp'>,
    latest: RuntimeContainer,
  ): void {
    const { kind, probe, pod } = target;
    const { clock, random, isPrompt } = this.#options;
    const startedAtMs = latest.startedAtMs ?? latest.createdAtMs;
    const runningForMs = clock.now() - startedAtMs;
    const timing = probeTiming(probe);
    const isAdopted = isPrompt && clock.now() - this.#bornAtMs < FRESH_KUBELET_MS && runningForMs > FRESH_KUBELET_MS;
    // Upstream reads the start from the pod's status, which has whole seconds.
    const roundedOffMs = isPrompt ? 0 : startedAtMs % 1000;
    const firstDelayMs = firstProbeDelayMs(timing, runningForMs + roundedOffMs, isAdopted, random.next());
    const ticker = this.#tickers?.of(pod, kind, target.container.name, timing.periodMs);
    const schedule = new ProbeSchedule({
      clock,
      periodMs: timing.periodMs,
      firstAtMs: clock.monotonicMs() + firstDelayMs,
      ticker,
      hasTriggers: this.#runsOnSync(kind),
    });
    const worker: Worker = {
      ...target,
      podUid: latest.podUid,
      containerId: latest.id,
      state: initialProbeState(kind, reportedStatus(pod, kind, latest.id)),
      times: { containerStartedMs: clock.monotonicMs() - runningForMs, firstTickFromMs: ticker && clock.monotonicMs() },
      schedule,
      resultCounts: new Map(),
      controller: undefined,
    };
    this.#workers.set(key, worker);
    const keys = this.#byPod.get(latest.podUid) ?? new Set<string>();
    this.#byPod.set(latest.podUid, keys.add(key));
    this.#run(worker, firstDelayMs);
    if (ticker !== undefined) {
      this.#runOnSync(worker);
    }
  }

  /** The pod's annotations may have changed a simulated result, so an idle worker probes again. */
  #continue(worker: Worker, pod: BoundPod, podIp: string): void {
    const changed = worker.pod !== pod;
    Object.assign(worker, { pod, podIp });
    this.#runOnSync(worker);
    if (changed && worker.controller === undefined && !worker.state.stopped) this.#run(worker, 0);
  }

  #run(worker: Worker, firstDelayMs: number): void {
    const controller = new AbortController();
    worker.controller = controller;
    this.#options.scope.run('probe', async () => {
      await this.#loop(worker, firstDelayMs, controller.signal);
      worker.controller = undefined;
    });
  }

  #end(key: string): void {
    const worker = this.#workers.get(key);
    if (worker === undefined) return;
    worker.controller?.abort();
    this.#workers.delete(key);
    const keys = this.#byPod.get(worker.podUid);
    keys?.delete(key);
    if (keys?.size === 0) this.#byPod.delete(worker.podUid);
  }

  async #loop(worker: Worker, firstDelayMs: number, signal: AbortSignal): Promise<void> {
    const timing = probeTiming(worker.probe);
    const heldMs = this.#options.isPrompt ? Math.min(timing.periodMs, STARTUP_CHECK_MS) : timing.periodMs;
    let waitMs = firstDelayMs;
    while (!worker.state.stopped && Number.isFinite(waitMs) && (await worker.schedule.turn(waitMs, signal))) {
      const held = worker.kind !== 'startup' && !this.#hasStarted(worker);
      waitMs = held ? heldMs : await this.#probeOnce(timing, worker, signal);
    }
  }

  #runsOnSync(kind: ProbeKind): boolean {
    const { isPrompt, probesOnSync } = this.#options;
    return kind === 'readiness' && (!isPrompt || probesOnSync === true);
  }

  /** Upstream: UpdatePodStatus. */
  #runOnSync(worker: Worker): void {
    if (this.#runsOnSync(worker.kind) && worker.state.status !== 'success' && this.#hasStarted(worker)) {
      worker.schedule.trigger();
    }
  }

  #hasStarted(worker: Worker): boolean {
    return worker.container.startupProbe === undefined || this.startup(worker.containerId) === 'success';
  }

  /** @returns milliseconds until the next run */
  async #probeOnce(timing: ProbeTiming, worker: Worker, signal: AbortSignal): Promise<number> {
    const startedAtMs = this.#options.clock.monotonicMs();
    let result: ProbeResult;
    try {
      result = await this.#options.run(worker.probe, worker, signal);
    } catch (error) {
      if (signal.aborted) return Number.POSITIVE_INFINITY;
      throw error;
    }
    if (signal.aborted) return Number.POSITIVE_INFINITY;
    const label = resultLabels[result.kind];
    worker.resultCounts.set(label, (worker.resultCounts.get(label) ?? 0) + 1);
    this.#report(worker, result);
    const before = worker.state.status;
    if (result.kind !== 'error')
      worker.times = withRun(worker.times, startedAtMs, result.kind === worker.state.lastKind);
    worker.state = nextProbeState(worker.kind, timing, worker.state, result);
    if (worker.state.status !== before || worker.state.stopped) {
      const { podUid, kind, containerId } = worker;
      this.#logWaits(worker, timing);
      this.#options.logger.info(
        { podUid, container: worker.container.name, containerId, kind, verdict: worker.state.status },
        'probe status changed',
      );
      this.#options.onStatusChange(podUid);
    }
    const tookMs = this.#options.clock.monotonicMs() - startedAtMs;
    return Math.max(0, nextProbeDelayMs(timing, worker.state, result) - tookMs);
  }

  #logWaits(worker: Worker, timing: ProbeTiming): void {
    const { clock, logger } = this.#options;
    const { kind, state, times, pod } = worker;
    const nowMs = clock.monotonicMs();
    for (const wait of probeWaits(kind, timing, state.lastKind ?? 'success', times, nowMs)) {
      logWait(logger, { ...wait, controller: 'kubelet', key: objectKey(pod) });
    }
    worker.times = { sinceMs: nowMs, latestMs: nowMs };
  }

  #report({ pod, container, kind }: Worker, result: ProbeResult): void {
    const warn = (reason: string, what: string) =>
      this.#options.events.container(pod, container.name, 'Warning', reason, `${labels[kind]} probe ${what}`);
    switch (result.kind) {
      case 'success':
        if (result.warning !== undefined) warn('ProbeWarning', `warning: ${result.warning}`);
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
  if (kind === 'readiness' && isReady) return 'success';
  if (kind === 'startup' && status?.started === true) return 'success';
  return undefined;
}
