import {
  type Count,
  type DaemonView,
  type LoadReading,
  nextCount,
  nextLoad,
  type RaftView,
  requestCounters,
  sumOf,
} from '@wherry/console';
import type { Clock } from '@wherry/daemon';
import { withoutUndefined } from '@wherry/formats';
import type { Cluster, ClusterSetup, DaemonState, DaemonStatus } from '@wherry/lab';
import type { Restarts } from '@wherry/presets';
import { SAMPLE_TIMEOUT_MS } from '../context/wait-limit.ts';
import { standIns } from '../state/stand-ins.ts';

/** A probe costs a daemon a TLS handshake and all its metrics, so only the store is asked for every sample. */
const PROBE_EVERY_MS = 2_500;

interface Measured {
  readonly count?: Count | undefined;
  readonly reading?: LoadReading | undefined;
  readonly raft?: RaftView | undefined;
}

/** Asks the daemons of a real cluster directly, so that it works without the API and without a quorum. */
export class DaemonSampler {
  /** The cluster's setup at the time of the latest sample. */
  setup: ClusterSetup;
  states: readonly DaemonState[] = [];
  readonly #cluster: Cluster;
  readonly #clock: Clock;
  #statuses: readonly (DaemonStatus & Restarts)[] = [];
  #probedMs = Number.NEGATIVE_INFINITY;
  readonly #measured = new Map<string, Measured>();

  constructor(cluster: Cluster, setup: ClusterSetup, clock: Clock) {
    this.#cluster = cluster;
    this.setup = setup;
    this.#clock = clock;
  }

  async sample(): Promise<readonly DaemonView[]> {
    const states = await this.#cluster.daemons();
    const hasChanged = states.some(({ name, state }) => this.#statusOf(name)?.state !== state);
    const isDue = hasChanged || this.#clock.monotonicMs() - this.#probedMs >= PROBE_EVERY_MS;
    const measured = states.filter(({ kind }) => isDue || (kind === 'store' && this.#cluster.raftState !== undefined));
    await Promise.all([isDue && this.#probe(), ...measured.map((daemon) => this.#measure(daemon))]);
    this.states = states;
    return states.map((daemon) => this.#viewOf(daemon));
  }

  #statusOf(name: string): (DaemonStatus & Restarts) | undefined {
    return this.#statuses.find((status) => status.name === name);
  }

  async #probe(): Promise<void> {
    this.#probedMs = this.#clock.monotonicMs();
    this.#statuses = (await this.#cluster.status(true)).daemons;
    this.setup = await this.#cluster.setup();
  }

  async #measure(daemon: DaemonState): Promise<void> {
    const { name, kind, state } = daemon;
    const last = this.#measured.get(name);
    const atMs = this.#clock.monotonicMs();
    if (state !== 'running') {
      this.#measured.delete(name);
      return;
    }
    if (kind === 'store') {
      const page = await this.#briefly(this.#cluster.raftState?.(name));
      const raft = page === undefined ? etcdRaft(await this.#briefly(this.#cluster.metrics?.(name))) : JSON.parse(page);
      this.#measured.set(name, { raft, count: raft && nextCount(last?.count, raft.committed ?? 0, atMs) });
      return;
    }
    // Each scrape of the official API server makes etcd log a warning about a connection that is closed early.
    const counter = this.#isOfficial(daemon) ? undefined : requestCounters[kind];
    const metrics = counter && (await this.#briefly(this.#cluster.metrics?.(name)));
    if (!counter || !metrics) {
      this.#measured.delete(name);
      return;
    }
    const reading = kind === 'apiserver' ? nextLoad(last?.reading, metrics, atMs) : undefined;
    this.#measured.set(name, { reading, count: nextCount(last?.count, sumOf(metrics, counter), atMs) });
  }

  /** @returns undefined if the daemon is late or does not answer, which its health shows */
  #briefly(answer: Promise<string | undefined> | undefined): Promise<string | undefined> {
    const late = this.#clock.sleep(SAMPLE_TIMEOUT_MS).then(() => undefined);
    return Promise.race([answer?.catch(() => undefined), late]);
  }

  #isOfficial({ kind }: DaemonState): boolean {
    return Object.entries(standIns).some(([program, own]) => own === kind && this.setup.official?.[program]);
  }

  #viewOf(daemon: DaemonState): DaemonView {
    const { name, kind, node, machine, state, memoryBytes } = daemon;
    const {
      healthy = false,
      leader = false,
      isUnanswered,
      restarts,
      lastExit,
      backingOff,
    } = this.#statusOf(name) ?? {};
    const { count, reading, raft } = this.#measured.get(name) ?? {};
    const optional = { node, machine, isUnanswered, restarts, lastExit, backingOff, rate: count?.rate, raft };
    return {
      name,
      kind,
      state,
      healthy,
      leader: raft === undefined ? leader : raft.role === 'leader',
      official: this.#isOfficial(daemon),
      injectable: daemon.hasHooks === true,
      ...withoutUndefined(optional),
      ...(kind === 'kubelet' && { runsContainers: daemon.isHollow !== true }),
      ...(kind === 'apiserver' && { load: { ...reading?.view, ...withoutUndefined({ memoryBytes }) } }),
    };
  }
}

/** etcd has no /raft. */
function etcdRaft(metrics: string | undefined): RaftView | undefined {
  if (metrics === undefined) {
    return undefined;
  }
  return {
    role: sumOf(metrics, 'etcd_server_is_leader') === 1 ? 'leader' : 'follower',
    committed: sumOf(metrics, 'etcd_server_proposals_committed_total'),
    applied: sumOf(metrics, 'etcd_server_proposals_applied_total'),
  };
}
