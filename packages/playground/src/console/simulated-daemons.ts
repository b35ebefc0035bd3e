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
import type { ClusterStatus } from '@wherry/lab';
import type { SimulatedCluster, SimulatedProcess } from '@wherry/simulation';

/** An API server's check asks the store, which costs as much as a request. */
const CHECK_EVERY_MS = 3_000;
const ANSWER_MS_MAX = 1_000;
/** What `checkAll` has found is not asked again for this long, so `status` needs no time at a lesson's pause. */
const CHECKED_MS_MAX = 500;
/** The samples are a second apart, so commits are counted over the last two to three seconds. */
const COMMIT_SAMPLES = 3;

type Health = Pick<DaemonView, 'healthy' | 'isUnanswered'>;

interface Probe {
  /** Whether the daemon was healthy in its last answer. */
  isHealthy: boolean;
  askedMs: number;
  /** Set while an answer is awaited. */
  answered: Promise<void> | undefined;
  /** When the last `checkAll` ended. */
  checkedMs: number;
  /** The commit counts of a store member, oldest first. */
  commits: readonly Count[];
  count?: Count;
  reading?: LoadReading;
}

/** The daemons of a simulated cluster, as both the map and `wherry status` show them. */
export class SimulatedDaemons {
  readonly #cluster: SimulatedCluster;
  /** The keys are the lifetimes of processes, so that a restarted daemon does not inherit its predecessor's probe. */
  readonly #probes = new WeakMap<object, Probe>();
  #clients: ClientsReading | undefined;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  /** Starts a health check of each daemon, which is part of the run, and reads its counter. */
  async sample(clients: readonly ClientsView[]): Promise<readonly DaemonView[]> {
    // With several API servers, it is not known which one a client waits for.
    this.#clients = this.#cluster.settings.apiservers === 1 ? nextClientsLoad(this.#clients, clients) : undefined;
    const daemons = await this.now();
    for (const { name, state, raft } of daemons) {
      if (state === 'running') {
        await this.#sample(this.#cluster.process(name), raft);
      }
    }
    return daemons.map((daemon) => ({ ...daemon, ...this.#probed(daemon) }));
  }

  /** Checks the daemons now, and resolves when each has answered or is late. It is part of the run. */
  async checkAll(): Promise<void> {
    const { clock } = this.#cluster.world;
    const due = [...this.#cluster.processes.values()].flatMap((process) => {
      const probe = this.#probeOf(process);
      return probe === undefined || clock.now() - probe.checkedMs < CHECKED_MS_MAX ? [] : { process, probe };
    });
    await Promise.all(
      due.map(({ process, probe }) => {
        this.#ask(process, probe);
        const leftMs = Math.max(0, probe.askedMs + ANSWER_MS_MAX - clock.now());
        return Promise.race([probe.answered, clock.sleep(leftMs)]);
      }),
    );
    for (const { probe } of due) {
      probe.checkedMs = clock.now();
    }
  }

  /** `Cluster.status`. The map shows the same from then on. */
  async status(): Promise<ClusterStatus> {
    await this.checkAll();
    const members = await this.#cluster.members();
    return { daemons: members.map((member) => ({ ...member, ...this.#healthOf(member.name) })), isIntact: true };
  }

  /**
   * This method only reads memory. Health is that of the last check, and the rate of requests that of the last sample.
   */
  async now(): Promise<readonly DaemonView[]> {
    const { store } = this.#cluster;
    const removed = store.slots.filter(({ isMember }) => !isMember).map(({ name }) => name);
    const members = (await this.#cluster.members()).filter(({ name }) => !removed.includes(name));
    return members.map(({ addresses: _, ...member }) => {
      const { name, kind, state } = member;
      const raft = kind === 'store' && state === 'running' ? (store.raftPage(name) as RaftView | undefined) : undefined;
      return {
        ...member,
        ...this.#probed({ name, ...(raft && { raft }) }),
        injectable: true,
        ...(kind === 'kubelet' && { runsContainers: true }),
        ...(raft && { raft }),
      };
    });
  }

  #probed({ name, raft }: Pick<DaemonView, 'name' | 'raft'>): Health & Pick<DaemonView, 'rate' | 'load'> {
    const process = this.#cluster.process(name);
    const { host } = process;
    const probe = this.#knownProbe(process);
    const nowMs = this.#cluster.world.clock.now();
    const count = raft?.committed === undefined ? probe?.count : nextCount(probe?.commits[0], raft.committed, nowMs);
    // Only a daemon with a budget is charged for its memory.
    const load = { ...probe?.reading?.view, ...this.#clients?.view, ...(host?.budget.isLimited && process.memory) };
    return {
      ...this.#healthOf(name),
      ...(count?.rate !== undefined && { rate: count.rate }),
      ...(process.spec.kind === 'apiserver' && { load }),
    };
  }

  #healthOf(name: string): Health {
    const probe = this.#knownProbe(this.#cluster.process(name));
    if (probe?.isHealthy !== true) {
      return { healthy: false };
    }
    const isLate = probe.answered !== undefined && this.#cluster.world.clock.now() >= probe.askedMs + ANSWER_MS_MAX;
    return isLate ? { healthy: false, isUnanswered: true } : { healthy: true };
  }

  #knownProbe({ host, state }: SimulatedProcess): Probe | undefined {
    return state === 'running' && host !== undefined ? this.#probes.get(host) : undefined;
  }

  /** @returns undefined unless the daemon runs and has started */
  #probeOf({ host, state }: SimulatedProcess): Probe | undefined {
    if (state !== 'running' || host?.hasStarted === undefined) {
      return undefined;
    }
    const probe = this.#probes.get(host) ?? {
      isHealthy: true,
      askedMs: 0,
      answered: undefined,
      checkedMs: 0,
      commits: [],
    };
    this.#probes.set(host, probe);
    return probe;
  }

  #ask({ host }: SimulatedProcess, probe: Probe): void {
    if (probe.answered !== undefined || host?.health === undefined) {
      return;
    }
    probe.askedMs = this.#cluster.world.clock.now();
    probe.answered = host.health.answer('/healthz', false).then((answer) => {
      probe.answered = undefined;
      probe.isHealthy = answer?.status === 200;
    });
  }

  async #sample(process: SimulatedProcess, raft: RaftView | undefined): Promise<void> {
    const { host, spec } = process;
    const probe = this.#probeOf(process);
    if (host === undefined || probe === undefined) {
      return;
    }
    const nowMs = this.#cluster.world.clock.now();
    if (!probe.isHealthy || nowMs - probe.askedMs >= CHECK_EVERY_MS) {
      this.#ask(process, probe);
    }
    if (raft?.committed !== undefined) {
      probe.commits = [...probe.commits, { atMs: nowMs, value: raft.committed }].slice(-COMMIT_SAMPLES);
    }
    const metric = await host.metrics.registry.getSingleMetric(requestCounters[spec.kind] ?? '')?.get();
    const requests = metric?.values.reduce((sum, { value }) => sum + value, 0);
    if (requests !== undefined) {
      probe.count = nextCount(probe.count, requests, nowMs);
    }
    if (spec.kind !== 'apiserver' || nowMs - (probe.reading?.atMs ?? 0) < CHECK_EVERY_MS) {
      return;
    }
    const { registry } = host.metrics;
    const present = loadMetrics.filter((name) => registry.getSingleMetric(name) !== undefined);
    const texts = await Promise.all(present.map((name) => registry.getSingleMetricAsString(name)));
    // Only a daemon with a budget is charged for its CPU.
    const { isLimited, cpuMs, costs } = host.budget;
    if (isLimited) {
      texts.push(`process_cpu_seconds_total ${(cpuMs + (nowMs * costs.idlePercent) / 100) / 1000}`);
    }
    probe.reading = nextLoad(probe.reading, texts.join('\n'), nowMs);
  }
}
