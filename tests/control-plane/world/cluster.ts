import { ApiClient } from '@wherry/client';
import { Life } from '@wherry/simulation';
import { createMemoryStore, type StoreClient } from '@wherry/store/client';
import type { HollowNodes } from '../../../packages/kubelet/src/hollow/hollow-nodes.ts';
import type { RuntimePod } from '../../../packages/kubelet/src/runtime/plan/runtime-state.ts';
import type { Runtime } from '../../../packages/kubelet/src/runtime/runtime.ts';
import { runApiServer } from './api-server.ts';
import { runControllerManager, runNode, runScheduler } from './daemons.ts';
import { Network, type NetworkConditions } from './network.ts';
import { type ProcessParts, SimulatedProcess } from './process.ts';
import type { StoreConditions } from './slow-store.ts';
import { Truth } from './truth.ts';

export interface ClusterOptions extends ProcessParts {
  readonly apiServers: number;
  readonly nodes: number;
  readonly network: NetworkConditions;
  readonly store: StoreConditions;
}

export interface RunningPod extends RuntimePod {
  readonly runtime: Runtime | undefined;
}

/** Two instances of each daemon that uses leader election. */
const INSTANCES = [1, 2];

/** A whole control plane and its nodes. Only the store is simplified, because it has its own simulation. */
export class Cluster {
  readonly network: Network;
  readonly truth = new Truth();
  readonly apiServers: readonly SimulatedProcess[];
  readonly controllerManagers: readonly SimulatedProcess[];
  readonly schedulers: readonly SimulatedProcess[];
  readonly nodes: readonly SimulatedProcess[];
  readonly #hollow = new Map<SimulatedProcess, HollowNodes>();
  /** The users' client. Its requests and responses are never lost. */
  readonly users: ApiClient;
  /** Shared by all API servers. */
  readonly storeConditions: StoreConditions;
  readonly #store: StoreClient;

  constructor(options: ClusterOptions) {
    const { timeline, random, trace } = options;
    const outside = new Life(timeline, 1);
    this.#store = createMemoryStore({ clock: outside });
    this.storeConditions = options.store;
    this.network = new Network(timeline, random, trace, options.network);
    const { network } = this;
    const make = (name: string, program: ConstructorParameters<typeof SimulatedProcess>[2]) => {
      const made = new SimulatedProcess(name, options, program);
      made.onDeath = (life) => network.ended(life);
      return made;
    };
    this.apiServers = Array.from({ length: options.apiServers }, (_, index) =>
      make(`apiserver-${index + 1}`, (host) =>
        runApiServer(host, {
          store: this.#store,
          conditions: options.store,
          random,
          address: `10.0.0.${index + 1}`,
          onReady: (handle) => network.serve(host.life, handle),
        }),
      ),
    );
    this.controllerManagers = INSTANCES.map((index) => {
      const name = `controllers-${index}`;
      return make(name, (host) => runControllerManager(network, name, host));
    });
    this.schedulers = INSTANCES.map((index) => {
      const name = `scheduler-${index}`;
      return make(name, (host) => runScheduler(network, name, host));
    });
    this.nodes = Array.from({ length: options.nodes }, (_, index) => {
      const name = `node-${String.fromCharCode(97 + index)}`;
      const made: SimulatedProcess = make(name, (host) => this.#hollow.set(made, runNode(network, name, index, host)));
      return made;
    });
    const admin = { name: 'users', identity: { name: 'kubernetes-admin', groups: ['system:masters'] }, life: outside };
    this.users = new ApiClient(network.transport(admin));
  }

  get processes(): readonly SimulatedProcess[] {
    return [...this.apiServers, ...this.controllerManagers, ...this.schedulers, ...this.nodes];
  }

  /** The pods that actually run on the nodes, regardless of their state in the API. */
  async running(): Promise<readonly RunningPod[]> {
    const found = this.nodes.map(async (node, index) => {
      const runtime = node.isRunning ? this.#hollow.get(node)?.servedAt(`127.128.${index}.1`)?.runtime : undefined;
      return (await runtime?.list())?.map((pod) => ({ ...pod, runtime })) ?? [];
    });
    return (await Promise.all(found)).flat();
  }

  start(): void {
    void this.truth.follow(this.#store);
    for (const process of this.processes) process.start();
  }
}
