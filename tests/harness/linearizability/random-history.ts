import { type Random, seededRandom } from '@wherry/daemon';
import type { Operation } from '@wherry/lab';
import { Mvcc } from '../../../packages/store/src/mvcc/mvcc.ts';
import { isRefusal } from '../../../packages/store/src/mvcc/refusal.ts';
import { txn } from '../../../packages/store/src/mvcc/txn.ts';
import { fromResponse, toRequest } from './store-messages.ts';
import type { Action, StoreInput, StoreOutput } from './store-model.ts';
import type { SeenEvent } from './witness.ts';

export interface HistoryShape {
  readonly operations: number;
  readonly clients: number;
  readonly keys: number;
  /** Probability that a client gets no response. */
  readonly loss: number;
  /** Chance that a request is a transaction over two keys, or a range over all. */
  readonly wide: number;
}

/**
 * Generates a linearizable history: each operation takes effect between its start and its end or, if its response is
 * lost, later or never.
 *
 * @param events receives the events that a watch would deliver
 */
export function randomHistory(
  seed: number,
  shape: HistoryShape,
  events: SeenEvent[] = [],
): Operation<StoreInput, StoreOutput>[] {
  const random = seededRandom(seed);
  const clocks = new Array<number>(shape.clients).fill(0);
  const planned = Array.from({ length: shape.operations }, (_, number) => {
    const client = random.integer(shape.clients);
    const startedMs = (clocks[client] ?? 0) + random.next();
    const isLost = random.next() < shape.loss;
    const happensMs = startedMs + random.next() * (isLost ? 20 : 5);
    const endedMs = isLost ? startedMs + 5 : happensMs + random.next() * 5;
    clocks[client] = endedMs;
    const happens = !isLost || random.next() < 0.5;
    return { number, client: `client ${client}`, startedMs, happensMs, endedMs, isLost, happens };
  });
  const store = new Mvcc();
  const revisions = new Map<string, number>();
  return planned
    .toSorted((a, b) => a.happensMs - b.happensMs)
    .map(({ number, client, startedMs, happensMs, endedMs, isLost, happens }) => {
      const input = randomInput(random, shape, `v${number}`, revisions);
      if (!happens) {
        return { client, input, output: undefined, startedMs, endedMs };
      }
      const response = txn(store, toRequest(input));
      if (isRefusal(response)) {
        throw new Error(`The store refused: ${response.refused}`);
      }
      const output = fromResponse(response);
      events.push(...eventsOf(input, output).map((event) => ({ ...event, atMs: happensMs })));
      for (const seen of output.results.flatMap((result) => (typeof result === 'object' ? result : []))) {
        revisions.set(seen.key, seen.modRevision);
      }
      return { client, input, output: isLost ? undefined : output, startedMs, endedMs };
    });
}

function eventsOf({ success, failure = [] }: StoreInput, { revision, succeeded, results }: StoreOutput) {
  return (succeeded ? success : failure).flatMap((action, i): Omit<SeenEvent, 'atMs'>[] => {
    const { kind, key } = action;
    if (kind === 'put') {
      return [{ kind, key, value: action.value, revision }];
    }
    return kind === 'delete' && results[i] === 1 ? [{ kind, key, value: '', revision }] : [];
  });
}

/** @param revisions the last seen revision of each key, for conditions */
export function randomInput(
  random: Random,
  { keys, wide }: Pick<HistoryShape, 'keys' | 'wide'>,
  value: string,
  revisions: ReadonlyMap<string, number>,
): StoreInput {
  const key = `k${random.integer(keys)}`;
  const other = `k${random.integer(keys)}`;
  const get: Action = { kind: 'get', key };
  if (random.next() < wide) {
    if (random.next() < 0.3) {
      return { success: [{ kind: 'get', key: 'k', rangeEnd: 'l' }] };
    }
    const puts = [...new Set([key, other])].map((one): Action => ({ kind: 'put', key: one, value }));
    return { success: random.next() < 0.5 ? puts : [get, { kind: 'get', key: other }] };
  }
  const choice = random.next();
  if (choice < 0.4) {
    return { success: [get] };
  }
  if (choice < 0.7) {
    return { success: [{ kind: 'put', key, value }] };
  }
  if (choice < 0.8) {
    return { success: [{ kind: 'delete', key }] };
  }
  const modRevision = revisions.get(key) ?? 0;
  return { compare: [{ key, modRevision }], success: [{ kind: 'put', key, value }], failure: [get] };
}
