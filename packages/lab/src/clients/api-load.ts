import type { Transport } from '@wherry/client';
import { pause } from '@wherry/daemon';
import { type Crowd, CrowdClient, DEFAULT_USER } from './client.ts';
import { nodeIdentity, runHeartbeat } from './heartbeat.ts';
import { runInformer } from './informer.ts';
import { runLoop } from './loop.ts';
import { runPoller } from './poller.ts';
import { Tally } from './tally.ts';

const runners = { informer: runInformer, poller: runPoller, heartbeat: runHeartbeat };

/** The clients of a `clients` step. */
export class ApiLoad {
  readonly tally: Tally;
  readonly #stop = new AbortController();
  readonly #crowd: Crowd;
  readonly #connections: Pick<Transport, 'close'>[] = [];
  readonly #running: Promise<void>[] = [];

  constructor(options: Omit<Crowd, 'tally' | 'writes' | 'signal'>) {
    this.tally = new Tally(options.request.clients, options.clock);
    this.#crowd = { ...options, tally: this.tally, writes: { count: 0 }, signal: this.#stop.signal };
  }

  get clients(): number {
    return this.#crowd.request.clients;
  }

  get isStopped(): boolean {
    return this.#stop.signal.aborted;
  }

  /** @param connect makes a transport for this many clients */
  async start(connect: (clients: number) => Promise<Transport>): Promise<void> {
    const crowd = this.#crowd;
    const { clients, pattern, user = DEFAULT_USER } = crowd.request;
    if (pattern === undefined) {
      const shared = await connect(clients);
      this.#connections.push(shared);
      for (let index = 0; index < clients; index++) {
        this.#running.push(this.#inTurn(index, () => runLoop(crowd, index, shared)));
      }
      return;
    }
    const all: CrowdClient[] = [];
    for (let index = 0; index < clients; index++) {
      const identity = pattern === 'heartbeat' ? nodeIdentity(crowd.name, index) : { user, groups: [] };
      all.push(new CrowdClient(crowd, index, await connect(1), identity));
    }
    this.#connections.push(...all);
    for (const client of all) {
      this.#running.push(this.#inTurn(client.index, () => runners[pattern](client)));
    }
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await Promise.all(this.#running);
    await Promise.all(this.#connections.map((connection) => connection.close()));
  }

  async #inTurn(index: number, run: () => Promise<void>): Promise<void> {
    const { clock, signal, request } = this.#crowd;
    if (request.overMs !== undefined) {
      await pause(clock, (request.overMs * index) / request.clients, signal);
    }
    await run();
  }
}
