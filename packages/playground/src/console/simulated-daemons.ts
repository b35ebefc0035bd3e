import {
  type ClientsReading,
  type ClientsView,
  type Count,
  type DaemonView,
  type LoadReading,
  loadMetrics,
  nextClientsLoad,
  nextCount,
  nextLoad,
  type RaftView,
  requestCounters,
} from '@wherry/console';
import type { SimulatedCluster, SimulatedProcess } from '@wherry/simulation';

/** An API server's check asks the store, which costs as much as a request. */
const CHECK_EVERY_MS = 3_000;

interface Probe {
  /** By its last answer. */
  isHealthy: boolean;
  isLate: boolean;
  isAsked: boolean;
  askedMs: number;
  count?: Count;
  reading?: LoadReading;
}

/** The daemons of a simulated cluster as the console shows them. */
export class SimulatedDaemons {
  readonly #cluster: SimulatedCluster;
  /** By lifetime, so that a restarted daemon has none of its predecessor's. */
  readonly #probes = new WeakMap<object, Probe>();
  #clients: ClientsReading | undefined;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  /** Starts a health check of each daemon, which is part of the run, and reads its counter. */
  async sample(clients: readonly ClientsView[]): Promise<readonly DaemonView[]> {
    // Of several servers it is not known which one a client waits for.
    this.#clients = this.#cluster.settings.apiservers === 1 ? nextClientsLoad(this.#clients, clients) : undefined;
    const daemons = await this.now();
    for (const { name, state, raft } of daemons) {
      if (state === 'running') await this.#probe(this.#cluster.process(name), raft);
    }
    return daemons.map((daemon) => ({ ...daemon, ...this.#probed(daemon) }));
  }

  /** Only reads memory. Health and rates are those of the last sample. */
  async now(): Promise<readonly DaemonView[]> {
    const { store } = this.#cluster;
    const removed = store.slots.filter(({ isMember }) => !isMember).map(({ name }) => name);
    const members = (await this.#cluster.members()).filter(({ name }) => !removed.includes(name));
    return members.map(({ addresses: _, ...member }) => {
      const { name, kind, state } = member;
      const raft = kind === 'store' && state === 'running' ? (store.raftPage(name) as RaftView | undefined) : undefined;
      return {
        ...member,
        ...this.#probed(member),
        injectable: true,
        ...(kind === 'kubelet' && { runsContainers: true }),
        ...(raft && { raft }),
      };
    });
  }

  #probed({
    name,
    state,
  }: Pick<DaemonView, 'name' | 'state'>): Pick<DaemonView, 'healthy' | 'isUnanswered' | 'rate' | 'load'> {
    const process = this.#cluster.process(name);
    const { host } = process;
    const probe = state === 'running' ? host && this.#probes.get(host) : undefined;
    const rate = probe?.count?.rate;
    // Only a daemon with a budget is charged for its memory.
    const load = { ...probe?.reading?.view, ...this.#clients?.view, ...(host?.budget.isLimited && process.memory) };
    return {
      healthy: probe?.isHealthy === true && !probe.isLate,
      ...(probe?.isHealthy && probe.isLate && { isUnanswered: true }),
      ...(rate !== undefined && { rate }),
      ...(process.spec.kind === 'apiserver' && { load }),
    };
  }

  async #probe({ host, spec }: SimulatedProcess, raft: RaftView | undefined): Promise<void> {
    if (host?.hasStarted === undefined) return;
    const nowMs = this.#cluster.world.clock.now();
    const probe = this.#probes.get(host) ?? { isHealthy: true, isLate: false, isAsked: false, askedMs: 0 };
    this.#probes.set(host, probe);
    // The samples are a second apart.
    if (probe.isAsked) {
      probe.isLate = true;
    } else if (host.health !== undefined && (!probe.isHealthy || nowMs - probe.askedMs >= CHECK_EVERY_MS)) {
      probe.isAsked = true;
      probe.askedMs = nowMs;
      void host.health.answer('/healthz', false).then((answer) => {
        probe.isAsked = false;
        probe.isLate = false;
        probe.isHealthy = answer?.status === 200;
      });
    }
    const metric = await host.metrics.registry.getSingleMetric(requestCounters[spec.kind] ?? '')?.get();
    const requests = raft?.committed ?? metric?.values.reduce((sum, { value }) => sum + value, 0);
    if (requests !== undefined) probe.count = nextCount(probe.count, requests, nowMs);
    if (spec.kind !== 'apiserver' || nowMs - (probe.reading?.atMs ?? 0) < CHECK_EVERY_MS) return;
    const { registry } = host.metrics;
    const present = loadMetrics.filter((name) => registry.getSingleMetric(name) !== undefined);
    const texts = await Promise.all(present.map((name) => registry.getSingleMetricAsString(name)));
    // Only a daemon with a budget is charged for its CPU.
    const { isLimited, cpuMs, costs } = host.budget;
    if (isLimited) texts.push(`process_cpu_seconds_total ${(cpuMs + (nowMs * costs.idlePercent) / 100) / 1000}`);
    probe.reading = nextLoad(probe.reading, texts.join('\n'), nowMs);
  }
}
