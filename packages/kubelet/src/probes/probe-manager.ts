// Keeps one worker for each probe of each pod, tells it which container runs, and answers for the probes' statuses.
// Upstream: pkg/kubelet/prober/prober_manager.go.

import { allContainers, type BoundPod } from '@wherry/api';
import type { Random, Scope } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';
import type { Family } from '../prometheus/exposition.ts';
import { latestContainer, type RuntimePod } from '../runtime/plan/runtime-state.ts';
import { type ProbeResult, probeOf, probeTiming } from './plan/probe-state.ts';
import { type ProbeKind, type ProbeStatus, type ProbeStatuses, probeKinds } from './plan/probe-status.ts';
import { type ProbeServices, type ProbeSubject, ProbeWorker, probeLabels } from './probe-worker.ts';
import { START_JITTER } from './waits.ts';

export interface ProbeManagerOptions extends ProbeServices {
  readonly random: Random;
  readonly scope: Scope;
  /** Called when a probe's status changes, so that the pod is synced. */
  readonly onStatusChange: (podUid: string) => void;
}

const resultLabels: Readonly<Record<ProbeResult['kind'], string>> = {
  success: 'successful',
  failure: 'failed',
  error: 'unknown',
};

export class ProbeManager implements ProbeStatuses {
  readonly #options: ProbeManagerOptions;
  readonly #bornAtMs: number;
  /** The workers by the pod's UID, and then by the probe's kind and the container's name. */
  readonly #byPod = new Map<string, Map<string, ProbeWorker>>();
  /** The workers whose container runs, by the probe's kind and the container's ID. */
  readonly #attached = new Map<string, ProbeWorker>();

  constructor(options: ProbeManagerOptions) {
    this.#options = options;
    this.#bornAtMs = options.clock.now();
    options.scope.signal.addEventListener('abort', () => {
      for (const worker of this.#allWorkers()) {
        worker.stop();
      }
    });
  }

  startup(containerId: string): ProbeStatus | undefined {
    return this.#attached.get(keyOf('startup', containerId))?.status;
  }

  readiness(containerId: string): ProbeStatus | undefined {
    return this.#attached.get(keyOf('readiness', containerId))?.status;
  }

  liveness(containerId: string): ProbeStatus | undefined {
    return this.#attached.get(keyOf('liveness', containerId))?.status;
  }

  /** Returns the metrics for `/metrics/probes`. */
  families(): readonly Family[] {
    const samples = this.#allWorkers().flatMap(({ subject: { pod, container, kind }, resultCounts }) =>
      [...resultCounts].map(([result, value]) => {
        const { name, namespace, uid } = pod.metadata;
        const series = { container: container.name, namespace, pod: name, pod_uid: uid, probe_type: probeLabels[kind] };
        return { labels: { ...series, result: resultLabels[result] }, value };
      }),
    );
    const help = '[BETA] Cumulative number of a liveness, readiness or startup probe for a container by result.';
    return [{ name: 'prober_probe_total', help, type: 'counter', samples }];
  }

  /** Starts the tickers of the pod's probes. */
  addPod(pod: BoundPod): void {
    const nowMs = this.#options.clock.monotonicMs();
    for (const subject of subjectsOf(pod)) {
      this.#workerOf(subject, nowMs);
    }
  }

  removePod(podUid: string): void {
    for (const worker of this.#workersOf(podUid)) {
      this.#detach(worker);
      worker.stop();
    }
    this.#byPod.delete(podUid);
  }

  /** Gives each probe the container that runs. Upstream: UpdatePodStatus. */
  sync(pod: BoundPod, runtime: RuntimePod, podIp: string): void {
    const nowMs = this.#options.clock.monotonicMs();
    for (const subject of subjectsOf(pod)) {
      const { kind, container } = subject;
      const latest = latestContainer(runtime, container.name);
      if (latest?.phase !== 'running') {
        this.#detach(this.#byPod.get(pod.metadata.uid)?.get(keyOf(kind, container.name)));
        continue;
      }

      const worker = this.#workerOf(subject, nowMs);
      if (worker.containerId !== latest.id) {
        this.#detach(worker);
        worker.attach(pod, latest, nowMs);
        this.#attached.set(keyOf(kind, latest.id), worker);
      }
      worker.update(subject, podIp, nowMs);
      if (this.#mayRun(worker)) {
        worker.resume(nowMs);
        if (kind === 'readiness' && worker.status !== 'success') {
          worker.trigger(nowMs);
        }
      }
    }
  }

  /** Stops the probes that could kill a container. Readiness probes continue during termination. */
  stopLiveness(podUid: string): void {
    for (const worker of this.#workersOf(podUid)) {
      const { kind } = worker.subject;
      // A successful startup status is kept, because readiness depends on it.
      const isNeeded = kind === 'readiness' || (kind === 'startup' && worker.status === 'success');
      if (!isNeeded) {
        this.#detach(worker);
      }
    }
  }

  /** Stops the pod's probes until its next sync. Their tickers go on. */
  stop(podUid: string): void {
    for (const worker of this.#workersOf(podUid)) {
      this.#detach(worker);
    }
  }

  #workersOf(podUid: string): Iterable<ProbeWorker> {
    return this.#byPod.get(podUid)?.values() ?? [];
  }

  #allWorkers(): readonly ProbeWorker[] {
    return [...this.#byPod.values()].flatMap((workers) => [...workers.values()]);
  }

  #workerOf(subject: ProbeSubject, nowMs: number): ProbeWorker {
    const { scope } = this.#options;
    const { uid } = subject.pod.metadata;
    const workers = getOrInsert(this.#byPod, uid, () => new Map<string, ProbeWorker>());
    return getOrInsert(workers, keyOf(subject.kind, subject.container.name), () => {
      const firstTickMs = nowMs + this.#startJitterMs(subject);
      const worker = new ProbeWorker(subject, firstTickMs, this.#options, () => this.#statusChanged(uid));
      // A sync can still be under way when the kubelet stops.
      if (!scope.signal.aborted) {
        scope.run('probe', () => worker.run());
      }
      return worker;
    });
  }

  /** A kubelet that is younger than the period spreads the first ticks over it, since it may have found many pods. */
  #startJitterMs({ probe }: ProbeSubject): number {
    const { clock, random, lengthOf } = this.#options;
    const { periodMs } = probeTiming(probe);
    const isYoung = clock.now() - this.#bornAtMs < periodMs;
    return isYoung ? lengthOf(START_JITTER, random.next() * periodMs) : 0;
  }

  /** A container's other probes wait until its startup probe has passed. */
  #mayRun({ subject: { kind, container }, containerId = '' }: ProbeWorker): boolean {
    return kind === 'startup' || container.startupProbe === undefined || this.startup(containerId) === 'success';
  }

  #statusChanged(podUid: string): void {
    const nowMs = this.#options.clock.monotonicMs();
    for (const worker of this.#workersOf(podUid)) {
      if (this.#mayRun(worker)) {
        worker.resume(nowMs);
      }
    }
    this.#options.onStatusChange(podUid);
  }

  #detach(worker: ProbeWorker | undefined): void {
    if (worker?.containerId !== undefined) {
      this.#attached.delete(keyOf(worker.subject.kind, worker.containerId));
      worker.detach();
    }
  }
}

function keyOf(kind: ProbeKind, container: string): string {
  return `${kind} ${container}`;
}

/** A container's startup probe comes before its others. */
function subjectsOf(pod: BoundPod): readonly ProbeSubject[] {
  return allContainers(pod.spec).flatMap((container) =>
    probeKinds.flatMap((kind) => {
      const probe = probeOf(container, kind);
      return probe === undefined ? [] : [{ pod, container, kind, probe }];
    }),
  );
}
