import { setTimeout as sleep } from 'node:timers/promises';
import { type Random, seededRandom } from '@wherry/daemon';
import type { Operation } from '@wherry/lab';
import { randomInput } from '../../harness/linearizability/random-history.ts';
import { fromResponse, toRequest } from '../../harness/linearizability/store-messages.ts';
import type { SeenKey, StoreInput, StoreOutput } from '../../harness/linearizability/store-model.ts';
import type { MemberConnection } from './member-connection.ts';

/** All keys of the traffic are in this range. */
export const traffic = { key: 'k', rangeEnd: 'l' };

/** The result of a serializable read, which may be stale. */
export interface SerializableRead {
  readonly client: string;
  readonly revision: number;
  readonly seen: readonly SeenKey[];
}

const SHAPE = { keys: 5, wide: 0.1 };
const SERIALIZABLE = 0.1;
const PAUSE_MS = 4;

/** Clients that continuously read and write a few keys, and record every request and response. */
export class Traffic {
  readonly operations: Operation<StoreInput, StoreOutput>[] = [];
  readonly serializableReads: SerializableRead[] = [];
  /** Requests that definitely had no effect. */
  readonly refused: StoreInput[] = [];
  readonly #revisions = new Map<string, number>();
  readonly #connections: readonly MemberConnection[];
  readonly #done: Promise<unknown>;
  #stopped = false;
  #answered = 0;

  constructor(connections: readonly MemberConnection[], seed: number) {
    this.#connections = connections;
    this.#done = Promise.all(connections.map((connection, i) => this.#use(connection, seededRandom(seed * 100 + i))));
  }

  /** Waits for `more` further responses, so that faults hit active clients on a machine of any speed. */
  async progress(more: number): Promise<void> {
    for (const wanted = this.#answered + more; this.#answered < wanted;) {
      await sleep(5);
    }
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#done;
    for (const connection of this.#connections) {
      connection.close();
    }
  }

  async #use(connection: MemberConnection, random: Random): Promise<void> {
    for (let count = 0; !this.#stopped; count++) {
      if (random.next() < SERIALIZABLE) {
        await this.#readOwnState(connection);
      } else {
        await this.#ask(connection, randomInput(random, SHAPE, `${connection.name}-${count}`, this.#revisions));
      }
      await sleep(PAUSE_MS);
    }
  }

  async #ask(connection: MemberConnection, input: StoreInput): Promise<void> {
    const startedMs = performance.now();
    const note = (output: StoreOutput | undefined) =>
      this.operations.push({ client: connection.name, input, output, startedMs, endedMs: performance.now() });
    try {
      const output = fromResponse(await connection.txn(toRequest(input)));
      note(output);
      this.#answered += 1;
      for (const seen of output.results.flatMap((result) => (typeof result === 'object' ? result : []))) {
        this.#revisions.set(seen.key, seen.modRevision);
      }
    } catch (error) {
      if (connection.isRefusal(error)) {
        this.refused.push(input);
      } else {
        note(undefined);
      }
    }
  }

  async #readOwnState(connection: MemberConnection): Promise<void> {
    try {
      const { revision, kvs } = await connection.range({ ...traffic, serializable: true });
      const seen = kvs.map(({ key, value, modRevision }) => ({ key: `${key}`, value: `${value}`, modRevision }));
      this.serializableReads.push({ client: connection.name, revision, seen });
    } catch {
      // The member is unavailable, so there is no response to check.
    }
  }
}
