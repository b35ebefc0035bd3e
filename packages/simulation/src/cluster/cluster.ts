import { type Node, resources } from '@wherry/api';
import { ApiClient, readBody, type Transport } from '@wherry/client';
import { didYouMean } from '@wherry/formats';
import type { DaemonState, Member } from '@wherry/lab';
import { bugs, type ExtraFlagChanges, failureFlagsFor, heldMessage, holdOnApi, replaceFlags } from '@wherry/presets';
import { apiserverFiles, apiserverSpecs } from '../daemons/apiserver.ts';
import { balancerSpecs } from '../daemons/balancer.ts';
import { controllerManagerSpecs, schedulerSpecs } from '../daemons/leaders.ts';
import {
  apiAddress,
  type ClusterSettings,
  changeArgs,
  checkSettings,
  defaultSettings,
  machineOf,
} from '../daemons/settings.ts';
import { HttpTransport, type Identity } from '../network/http.ts';
import type { NetworkHost } from '../network/network.ts';
import { ensureAddons } from '../nodes/addons.ts';
import { SimulatedNodes } from '../nodes/nodes.ts';
import { type DaemonSpec, type SimulatedHost, SimulatedProcess } from '../process/process.ts';
import { createWorld, type World, type WorldOptions } from '../process/world.ts';
import { SimulatedStore } from '../store/store.ts';
import type { IdleTime } from '../time/idle-time.ts';
import { SimulatedFaults } from './faults.ts';
import { checkAlarm, StoreAlarm, untilNoProblem, untilReady } from './readiness.ts';

export type ClusterOptions = WorldOptions & Partial<ClusterSettings> & ExtraFlagChanges;

/** What an idle cluster writes: Leases, the status of nodes, and the record of its last compaction. */
const ROUTINE_KEYS = /^\/registry\/(leases|masterleases|minions)\/|compact_rev_key$/;

const UNREACHABLE = 'node.kubernetes.io/unreachable';

const ADMIN: Identity = { name: 'kubernetes-admin', groups: ['system:masters'] };

/** A whole cluster in this process, on virtual time. The seed determines every event. */
export class SimulatedCluster {
  readonly world: World;
  settings: ClusterSettings;
  /** The keys are the names of the processes, in the order in which they start. */
  readonly processes = new Map<string, SimulatedProcess>();
  /** The machine of the cluster's users. */
  readonly outside: NetworkHost;
  /** The administrator's. Its requests complete only while time passes: see `run`. */
  readonly client: ApiClient;
  readonly store: SimulatedStore;
  readonly nodes: SimulatedNodes;

  readonly faults: SimulatedFaults;

  /** @throws Error for settings beyond the limits */
  constructor({ seed, nextTurn, print, skipsIdleTime, ...settings }: ClusterOptions) {
    this.world = createWorld({ seed, nextTurn, print, skipsIdleTime, timeOfDay: settings.timeOfDay });
    for (const [path, text] of Object.entries(apiserverFiles(seed))) {
      this.world.files.set(path, text);
    }
    const args = changeArgs(settings.args ?? {}, settings);
    this.settings = checkSettings({ ...defaultSettings, ...settings, args });
    this.outside = { life: this.world.clock, machine: 'outside' };
    this.client = new ApiClient(this.transport());
    this.nodes = new SimulatedNodes(this.world);
    this.store = new SimulatedStore(this.world, this.settings.stores, () => this.#updateSpecs());
    this.faults = new SimulatedFaults(this);
    this.#updateSpecs();
    if (this.world.idle !== undefined) {
      this.#watchActivity(this.world.idle);
    }
  }

  /** Lets time pass until `work` settles. */
  run<T>(work: Promise<T>): Promise<T> {
    return this.world.timeline.run(work);
  }

  advance(ms: number): Promise<void> {
    const { timeline, idle } = this.world;
    idle?.allowUntil(timeline.nowMs + ms);
    return timeline.advance(ms);
  }

  /**
   * A new connection from outside.
   * @param address one API server; by default the one that all clients use
   */
  transport(address = apiAddress(this.settings), identity: Identity | 'anonymous' = ADMIN): Transport {
    const caller = identity === 'anonymous' ? undefined : identity;
    const plain = new HttpTransport(this.world.network, this.outside, address, caller);
    return {
      request: (request) => plain.request({ ...request, headers: { 'user-agent': 'wherry', ...request.headers } }),
      close: () => plain.close(),
    };
  }

  /**
   * @param name of a daemon, or of a kind that has only one
   * @throws Error if there is no such daemon
   */
  process(name: string): SimulatedProcess {
    const [ofKind, second] = [...this.processes.values()].filter(({ spec }) => spec.kind === name);
    const found = this.processes.get(name) ?? (second === undefined ? ofKind : undefined);
    if (found === undefined) {
      const choices = [...this.processes.values()].flatMap(({ spec }) => [spec.name, spec.kind]);
      const advice = didYouMean(
        name,
        choices.filter((choice) => choice !== name),
      );
      throw new Error(
        `There is no daemon "${name}"${advice ?? `: there are ${[...this.processes.keys()].join(', ')}`}`,
      );
    }
    return found;
  }

  /** The daemons as the lab sees them. A paused leader does not count, since a real one would not answer. */
  async members(): Promise<readonly Member[]> {
    const members: Member[] = [];
    for (const process of this.processes.values()) {
      const { name, spec, state, host } = process;
      const leader = state === 'running' && (spec.kind === 'store' ? this.store.leads(name) : await holdsLease(host));
      members.push({ ...this.stateOf(process), state, leader });
    }
    return members;
  }

  stateOf({ spec, state, restarts }: SimulatedProcess): DaemonState {
    const { name, kind, addresses, node, machine } = spec;
    return {
      name,
      kind,
      addresses,
      state,
      ...(node !== undefined && { node }),
      ...(machine && { machine }),
      ...(kind === 'hollow-nodes' && { hollowNodes: this.settings.hollowNodes }),
      ...restarts,
    };
  }

  /**
   * Starts the daemons that are not running, like `wherry up`. Resolves, while time passes, when all are ready that no
   * fault hinders.
   * @throws Error at once if a fault keeps the API down
   */
  async up(): Promise<void> {
    this.#rejectHeldApi();
    const all = this.#specs().map(({ name }) => this.process(name));
    const isNewCluster = all.every(({ log }) => log.count === 0);
    for (const process of all.filter(isServer)) {
      process.start();
    }
    const apiProblem = async () => {
      const response = await this.client.raw({ method: 'GET', path: '/readyz' });
      return response.status === 200 ? undefined : `the API server is not ready: ${await readBody(response)}`;
    };
    await untilNoProblem(this.world.clock, apiProblem, all.filter(isServer));
    await checkAlarm(all.filter(({ spec }) => spec.kind === 'store'));
    await ensureAddons(this.client, this.settings, isNewCluster);
    for (const process of all) {
      process.start();
    }
    await this.untilReady(all.filter((process) => !this.faults.hinders(process)));
    // Pods are refused until the controller-manager has created it.
    const account = () => this.client.get(resources.serviceaccounts, 'default', { namespace: 'default' });
    await untilNoProblem(this.world.clock, () => account().then(() => undefined));
    const isAwaited = (node: string) => !this.faults.hinders(this.process(`kubelet-${node}`));
    await untilNoProblem(this.world.clock, () => this.nodes.unreadiness(this.client, isAwaited));
  }

  #rejectHeldApi(): void {
    const hold = holdOnApi(this.faults.inForce, this.#specs());
    if (hold !== undefined) {
      throw new Error(heldMessage(hold));
    }
  }

  /** Stops all daemons gracefully, the servers last, and ends all faults. Disks and containers stay. */
  async down(): Promise<void> {
    for (const { id } of this.faults.inForce.toReversed()) {
      await this.faults.end(id);
    }
    for (const process of [...this.processes.values()].reverse()) {
      await process.stop();
    }
  }

  /** Restarts the daemons whose flags change, one by one. If one does not start, the old settings return. */
  async reconfigure(settings: ClusterSettings): Promise<void> {
    this.#rejectHeldApi();
    const before = this.settings;
    const apply = async (next: ClusterSettings): Promise<void> => {
      const old = new Map([...this.processes.values()].map((process) => [process, process.spec.args.join('\n')]));
      this.settings = next;
      this.#updateSpecs();
      for (const [process, args] of old) {
        if (process.state === 'gone' || args === process.spec.args.join('\n')) {
          continue;
        }
        await process.stop();
        process.start();
        if (!this.faults.hinders(process)) {
          await this.untilReady([process]);
        }
      }
      await this.up();
    };
    await apply(checkSettings(settings)).catch(async (error: unknown) => {
      if (!(error instanceof StoreAlarm)) {
        await apply(before);
      }
      throw error;
    });
  }

  /**
   * @param processes by default those that run
   * @throws Error if one has ended, or is not ready in two minutes
   */
  async untilReady(processes = [...this.processes.values()].filter(({ state }) => state === 'running')): Promise<void> {
    for (const process of processes) {
      await untilReady(this.world.clock, process);
    }
  }

  /**
   * Members of the store and API servers expect to hear from each other on the true clock, so there must be one of each.
   * Once a dead node has the taint that evicts its pods, the routine finds nothing more about it.
   */
  #watchActivity(idle: IdleTime): void {
    const tainted = new Set<string>();
    idle.isHealthy = () =>
      this.settings.stores === 1 &&
      this.settings.apiservers === 1 &&
      [...this.faults.active.values()].every(({ steps }) =>
        steps.every(({ step }) => step.act === 'killNode' && tainted.has(step.node)),
      ) &&
      [...this.processes.values()].every(({ state, spec }) => state === 'running' || tainted.has(spec.node ?? ''));
    this.store.followWrites(({ key, value }) => {
      const node = /^\/registry\/minions\/(.*)/.exec(key)?.[1];
      if (node !== undefined && isEvicting(value)) {
        tainted.add(node);
      } else if (node !== undefined) {
        tainted.delete(node);
      }
      const isExpiry = value === undefined && key.startsWith('/registry/events/');
      if (!isExpiry && !ROUTINE_KEYS.test(key)) {
        idle.wake();
      }
    });
  }

  /** A changed spec takes effect at the daemon's next start. */
  #updateSpecs(): void {
    for (const spec of this.#specs()) {
      const process = this.processes.get(spec.name) ?? new SimulatedProcess(this.world, spec);
      process.spec = spec;
      process.faults ??= this.faults.partOf(process);
      this.processes.set(spec.name, process);
    }
  }

  #specs(): readonly DaemonSpec[] {
    const { settings } = this;
    const specs = [
      ...this.store.specs(),
      ...apiserverSpecs(settings),
      ...balancerSpecs(settings),
      ...schedulerSpecs(settings),
      ...controllerManagerSpecs(settings, () => this.nodes.machines),
      ...this.nodes.specs(settings),
    ];
    return specs.map((spec) => {
      const own = bugs.filter(({ name, daemon }) => daemon === spec.kind && settings.bugs.includes(name));
      const args = [...spec.args, ...failureFlagsFor(spec.kind, settings), ...own.map(({ name }) => `--bug=${name}`)];
      const machine = machineOf(settings, spec.name);
      return {
        ...spec,
        ...(machine && { machine }),
        args: replaceFlags(args, settings.args[spec.kind] ?? []),
      };
    });
  }
}

/** False for a Node that is encrypted or stored in another format. Idle time then costs what it does otherwise. */
function isEvicting(storedNode: Buffer | undefined): boolean {
  const text = String(storedNode);
  const node: Node = text.startsWith('{') ? JSON.parse(text) : {};
  return node.spec?.taints?.some(({ key, effect }) => key === UNREACHABLE && effect === 'NoExecute') === true;
}

const isServer = ({ spec }: SimulatedProcess): boolean => ['store', 'apiserver', 'balancer'].includes(spec.kind);

async function holdsLease(host: SimulatedHost | undefined): Promise<boolean> {
  const gauge = await host?.metrics.registry.getSingleMetric('leader_election_master_status')?.get();
  return gauge?.values[0]?.value === 1;
}
