import { type ApiClient, withTimeout } from '@wherry/client';
import type { Clock, Random } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { ApiLoad } from '../clients/api-load.ts';
import type { ApiLoadRequest } from '../clients/request.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Step } from '../experiments/experiment.ts';
import type { Observations } from '../facts/observations.ts';
import { observedClients } from '../facts/observed-transport.ts';
import type { FaultRequest } from '../faults/request.ts';
import { FULL_RATE_MS } from '../load/pace.ts';
import { Traffic } from '../load/traffic.ts';
import type { Member } from '../members/member.ts';
import type { Loader } from '../workloads/loader.ts';
import { FaultLog } from './fault-log.ts';
import type { Outage } from './result.ts';

const VISIT_MS_MAX = 2_000;
/** How long the requests to a loaded application may take to succeed. */
const FIRST_ANSWERS_MS_MAX = 20_000;
const kindsWithLeader = ['store', 'scheduler', 'controller-manager'];

export interface ActivityOptions {
  readonly cluster: Cluster;
  readonly client: ApiClient;
  readonly clock: Clock;
  /** The name under which its faults are listed. */
  readonly owner?: string;
  /** On virtual time, this makes the background load rarer while a step lasts, and polls rarer than in real time. */
  readonly slowsDown?: boolean;
  /** Takes the error codes that `clients` steps get. */
  readonly observations?: Observations;
  /** Seeded, so that the same seed gives the same waits. */
  readonly random: Random;
  /** Called when a `clients` step begins. */
  readonly onClients?: (name: string, load: ApiLoad) => void;
}

/** The faults, clients and traffic that steps have started. Each goes on until it is stopped. */
export class Activities {
  /** The keys are step names. Stopped clients stay, because their requests are evaluated at the end. */
  readonly clients = new Map<string, ApiLoad>();
  readonly traffic = new Map<string, Traffic>();
  readonly faultLog: FaultLog;
  /** The keys are fault IDs. A `stop` step shortens the outage. */
  readonly outages: ReadonlyMap<string, Outage>;
  /** The daemons when the latest fault began. */
  members: readonly Member[] | undefined;
  /** Why a `traffic` step sends no requests, by its name. */
  readonly noTraffic = new Map<string, string>();
  /** Maps each kind of daemon to its leader at the time when the latest fault began. */
  readonly ledBefore = new Map<string, string>();
  readonly #options: ActivityOptions;
  readonly #loader: Loader;
  /** The nodes that a command has killed, as opposed to a fault. */
  readonly #killedNodes = new Set<string>();
  /** How to stop what is active, by step name or fault ID. A fault returns the time of its end. */
  readonly #active = new Map<string, () => Promise<number> | Promise<void>>();

  constructor(options: ActivityOptions, loader: Loader) {
    this.#options = options;
    this.#loader = loader;
    this.faultLog = new FaultLog(options.cluster.faults, options.clock.now());
    this.outages = this.faultLog.outages;
  }

  /** @returns when it began */
  async beginFault(request: FaultRequest, { name, optional }: Step): Promise<number> {
    const { cluster, clock, owner = 'the lab' } = this.#options;
    const { faults } = cluster;
    const members = await cluster.members();
    this.members = members;
    for (const kind of kindsWithLeader) {
      const leader = members.find((member) => member.kind === kind && member.leader);
      if (leader !== undefined) {
        this.ledBefore.set(kind, leader.name);
      }
    }
    const { id, startedAt } = await faults.begin(request, { name: owner, bound: true });
    this.faultLog.update();
    if (optional !== true) {
      this.faultLog.require(id);
    }
    this.#active.set(name ?? id, async () => {
      await faults.end(id);
      this.faultLog.update();
      return this.outages.get(id)?.toMs ?? clock.now();
    });
    return startedAt;
  }

  /** @returns for a fault, when it ended */
  async stop(name: string): Promise<number | undefined> {
    const stop = this.#active.get(name);
    if (stop === undefined) {
      throw new Error(`"${name}" is not running`);
    }
    const endedMs = await stop();
    this.#active.delete(name);
    return endedMs ?? undefined;
  }

  async startClients(name: string, request: ApiLoadRequest): Promise<void> {
    const { cluster, clock, random, observations, slowsDown: isSimulated = false } = this.#options;
    if (this.#active.has(name)) {
      throw new Error(`"${name}" is still running`);
    }
    const load = new ApiLoad({ name, request, clock, random, observations, isSimulated });
    this.clients.set(name, load);
    this.#options.onClients?.(name, load);
    this.#active.set(name, () => load.stop());
    await load.start(async (clients) => {
      const transport = await cluster.connect({ clients });
      return observations ? observedClients(transport, observations) : transport;
    });
  }

  /** Requests that fail before any fault say nothing about faults, so those to a loaded application must succeed first. */
  async startTraffic(name: string, service: string, signal: AbortSignal): Promise<void> {
    const { cluster, client, clock } = this.#options;
    if (this.traffic.has(name)) {
      throw new Error(`there is traffic called "${name}" already`);
    }
    try {
      const entry = this.#loader.entryFor(service);
      const visit = await cluster.reach(entry ?? service, client, () => this.lostNodes().union(this.#killedNodes));
      const isAnswered = async () => (await withTimeout(clock, VISIT_MS_MAX, visit)) !== undefined;
      const endMs = clock.now() + FIRST_ANSWERS_MS_MAX;
      while (entry !== undefined && !(await isAnswered())) {
        if (clock.now() > endMs) {
          throw new Error('even before a fault, the Service does not answer "GET /" with 200');
        }
        await clock.sleep(FULL_RATE_MS, signal);
      }
      const traffic = new Traffic(visit, clock);
      this.traffic.set(name, traffic);
      this.#active.set(name, () => traffic.stop());
    } catch (error) {
      this.noTraffic.set(name, messageOf(error));
      this.startNothing(name);
      throw error;
    }
  }

  /** @param command one that has succeeded */
  noteCommand(command: string): void {
    const [, verb, node = ''] = /^node (kill|start) +(\S+)/.exec(command) ?? [];
    if (verb === 'kill') {
      this.#killedNodes.add(node);
    } else {
      this.#killedNodes.delete(node);
    }
  }

  lostNodes(): ReadonlySet<string> {
    const nowMs = this.#options.clock.now();
    return new Set([...this.outages.values()].flatMap(({ nodes = [], toMs }) => (toMs > nowMs ? nodes : [])));
  }

  /** Registers a step that has nothing to start, so that its `stop` step succeeds. */
  startNothing(name: string): void {
    this.#active.set(name, async () => undefined);
  }

  /** Stops traffic and clients, and then ends the faults. */
  async stopAll(): Promise<void> {
    for (const name of [...this.traffic.keys(), ...this.clients.keys(), ...this.#active.keys()]) {
      if (this.#active.has(name)) {
        await this.stop(name);
      }
    }
  }
}
