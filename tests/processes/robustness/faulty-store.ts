import { freePorts, StoreProcesses } from '../../harness/store-processes.ts';
import { PeerNetwork } from './peer-network.ts';

/** Store members as processes that can be killed, paused and cut off from each other. */
export class FaultyStore {
  readonly store: StoreProcesses;
  readonly network: PeerNetwork;
  readonly #innerPorts: readonly number[];
  readonly #paused = new Set<number>();

  static async start(count: number, flags: readonly string[] = []): Promise<FaultyStore> {
    const store = await StoreProcesses.make(count, flags);
    const cluster = new FaultyStore(store, await freePorts(count));
    for (const [index, { peerUrl }] of store.members.entries()) {
      await cluster.network.serve(index, Number(new URL(peerUrl).port), cluster.#innerPorts[index] ?? 0, count);
    }
    for (const index of store.members.keys()) {
      cluster.startMember(index);
    }
    return cluster;
  }

  private constructor(store: StoreProcesses, innerPorts: readonly number[]) {
    this.store = store;
    this.network = new PeerNetwork((index) => store.pid(index));
    this.#innerPorts = innerPorts;
  }

  get size(): number {
    return this.store.members.length;
  }

  startMember(index: number): void {
    this.store.start(index, `--listen-peer-urls=https://127.0.0.1:${this.#innerPorts[index]}`);
  }

  async restart(index: number): Promise<void> {
    await this.store.stop(index, 'SIGKILL');
    this.startMember(index);
  }

  pause(index: number): void {
    process.kill(this.store.pid(index), 'SIGSTOP');
    this.#paused.add(index);
  }

  resume(index: number): void {
    process.kill(this.store.pid(index), 'SIGCONT');
    this.#paused.delete(index);
  }

  /** The leader, according to the members that are neither paused nor in `except`. */
  leader(...except: readonly number[]): Promise<number> {
    const asked = [...this.store.members.keys()].filter((index) => !this.#paused.has(index) && !except.includes(index));
    return this.store.leader(asked);
  }

  async close(): Promise<void> {
    await this.store.close();
    await this.network.close();
  }
}
