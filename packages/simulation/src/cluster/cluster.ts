import { ApiClient, readBody, type Transport } from '@wherry/client';
import { messageOf } from '@wherry/formats';
import { bugs } from '@wherry/presets';
import { apiserverFiles, apiserverSpecs } from '../daemons/apiserver.ts';
import { balancerSpecs } from '../daemons/balancer.ts';
import { controllerManagerSpecs, schedulerSpecs } from '../daemons/leaders.ts';
import { apiAddress, type ClusterSettings, defaultSettings } from '../daemons/settings.ts';
import { HttpTransport, type Identity } from '../network/http.ts';
import type { NetworkHost } from '../network/network.ts';
import { type DaemonSpec, SimulatedProcess } from '../process/process.ts';
import { createWorld, type World, type WorldOptions } from '../process/world.ts';
import { SimulatedStore } from '../store/store.ts';

export type ClusterOptions = WorldOptions & Partial<ClusterSettings>;

const ADMIN: Identity = { name: 'kubernetes-admin', groups: ['system:masters'] };
const READY_MS_MAX = 120_000;
const POLL_MS = 100;

/** A whole cluster in this process, on virtual time. The seed determines every event. */
export class SimulatedCluster {
  readonly world: World;
  settings: ClusterSettings;
  /** By name, in the order in which they start. */
  readonly processes = new Map<string, SimulatedProcess>();
  /** The machine of the cluster's users. */
  readonly outside: NetworkHost;
  /** The administrator's. Its requests complete only while time passes: see `run`. */
  readonly client: ApiClient;
  readonly store: SimulatedStore;

  constructor({ seed, nextTurn, print, ...settings }: ClusterOptions) {
    this.world = createWorld({ seed, nextTurn, print });
    for (const [path, text] of Object.entries(apiserverFiles(seed))) this.world.files.set(path, text);
    this.settings = { ...defaultSettings, ...settings };
    this.outside = { life: this.world.clock, machine: 'outside' };
    this.client = new ApiClient(this.transport());
    this.store = new SimulatedStore(this.world, this.settings.stores, () => this.#updateSpecs());
    this.#updateSpecs();
  }

  /** Lets time pass until `work` settles. */
  run<T>(work: Promise<T>): Promise<T> {
    return this.world.timeline.run(work);
  }

  advance(ms: number): Promise<void> {
    return this.world.timeline.advance(ms);
  }

  /** A new connection from outside. @param address one API server; by default the one that all clients use */
  transport(address = apiAddress(this.settings), identity: Identity | undefined = ADMIN): Transport {
    return new HttpTransport(this.world.network, this.outside, address, identity);
  }

  /** @throws Error if there is no such daemon */
  process(name: string): SimulatedProcess {
    const found = this.processes.get(name);
    if (found === undefined)
      throw new Error(`There is no daemon "${name}": there are ${[...this.processes.keys()].join(', ')}`);
    return found;
  }

  /** Starts the daemons that are not running, like `wherry up`. Resolves, while time passes, when all are ready. */
  async up(): Promise<void> {
    const all = [...this.processes.values()];
    const isServer = ({ spec }: SimulatedProcess) => ['store', 'apiserver', 'balancer'].includes(spec.kind);
    for (const process of all.filter(isServer)) process.start();
    await this.#until(async () => {
      const response = await this.client.raw({ method: 'GET', path: '/readyz' });
      return response.status === 200 ? undefined : `the API server is not ready: ${await readBody(response)}`;
    });
    for (const process of all) process.start();
    for (const process of all) await this.#until(() => unreadiness(process));
  }

  /** @param problem says what is still missing */
  async #until(problem: () => Promise<string | undefined>): Promise<void> {
    const { clock } = this.world;
    for (const endMs = clock.now() + READY_MS_MAX; ; await clock.sleep(POLL_MS)) {
      const found = await problem().catch(messageOf);
      if (found === undefined) return;
      if (clock.now() > endMs) throw new Error(`The simulated cluster does not start: ${found}`);
    }
  }

  /** A changed spec takes effect at the daemon's next start. */
  #updateSpecs(): void {
    for (const spec of this.#specs()) {
      const process = this.processes.get(spec.name) ?? new SimulatedProcess(this.world, spec);
      this.processes.set(spec.name, Object.assign(process, { spec }));
    }
  }

  #specs(): readonly DaemonSpec[] {
    const { settings } = this;
    const specs = [
      ...this.store.specs(),
      ...apiserverSpecs(settings),
      ...balancerSpecs(settings),
      ...schedulerSpecs(settings),
      ...controllerManagerSpecs(settings),
    ];
    return specs.map((spec) => {
      const own = bugs.filter(({ name, daemon }) => daemon === spec.kind && settings.bugs.includes(name));
      return {
        ...spec,
        args: [...spec.args, ...own.map(({ name }) => `--bug=${name}`), ...(settings.args[spec.kind] ?? [])],
      };
    });
  }
}

async function unreadiness({ name, host, log }: SimulatedProcess): Promise<string | undefined> {
  if (host === undefined) return `${name} has ended: ${log.lines().at(-1)}`;
  const answer = await host.health?.answer('/readyz', true);
  return answer === undefined || answer.status === 200 ? undefined : `${name} is not ready: ${answer.body}`;
}
