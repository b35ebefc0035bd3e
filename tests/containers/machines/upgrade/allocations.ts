import { setTimeout as sleep } from 'node:timers/promises';
import { resources } from '@wherry/api';

export const NAMESPACE = 'allocations';
const PAUSE_MS = 4000;
const ROUNDS_MAX = 300;
const REQUEST_MS_MAX = 15_000;

/**
 * Creates NodePort Services on each API server in turn, and then asks the next server for the same address and the same
 * port. Whatever a server acknowledges is kept, so that a value that was given out twice shows.
 */
export class Allocations {
  readonly granted: { name: string; clusterIP: string; nodePort: number }[] = [];
  /** Each pair of versions of which the second has refused what the first had granted, as `v1.36.4 v1.37.0`. */
  readonly refusals = new Set<string>();
  #isRunning = true;
  readonly #done: Promise<void>;

  constructor(clients) {
    this.#done = this.#run(clients);
  }

  async stop(): Promise<void> {
    this.#isRunning = false;
    await this.#done;
  }

  async #run(clients): Promise<void> {
    for (let round = 0; this.#isRunning && round < ROUNDS_MAX; round++) {
      // A server that is being replaced does not answer, and the next round asks others.
      await this.#round(clients[round % clients.length], clients[(round + 1) % clients.length], round).catch(() => {});
      await sleep(PAUSE_MS);
    }
  }

  async #round(first, second, round: number): Promise<void> {
    const versions = `${await versionOf(first)} ${await versionOf(second)}`;
    const { clusterIP, nodePort } = await this.#create(first, `new-${round}`, {});
    const isRefused = (error) => /already allocated/.test(error.message);
    const refused = [
      await this.#create(second, `address-${round}`, { clusterIP }).then(() => false, isRefused),
      await this.#create(second, `port-${round}`, { nodePort }).then(() => false, isRefused),
    ];
    if (refused.every(Boolean)) {
      this.refusals.add(versions);
    }
  }

  async #create(client, name: string, { clusterIP, nodePort }: { clusterIP?: string; nodePort?: number }) {
    const service = { metadata: { name }, spec: { type: 'NodePort', clusterIP, ports: [{ port: 80, nodePort }] } };
    const options = { namespace: NAMESPACE, signal: AbortSignal.timeout(REQUEST_MS_MAX) };
    const { spec } = await client.create(resources.services, service, options);
    const granted = { name, clusterIP: spec.clusterIP, nodePort: spec.ports[0].nodePort };
    this.granted.push(granted);
    return granted;
  }
}

async function versionOf(client): Promise<string> {
  const { body } = await client.raw({ method: 'GET', path: '/version', signal: AbortSignal.timeout(REQUEST_MS_MAX) });
  return (await body.json()).gitVersion;
}
