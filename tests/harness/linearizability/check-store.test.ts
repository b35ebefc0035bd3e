import { seededRandom } from '@wherry/daemon';
import type { Limits, Operation } from '@wherry/lab';
import { checkLinearizable } from '@wherry/lab';
import { describe, expect, it } from 'vitest';
import { checkStore } from './check-store.ts';
import { type HistoryShape, randomHistory } from './random-history.ts';
import { type Result, type StoreInput, type StoreOutput, storeModel } from './store-model.ts';
import type { SeenEvent } from './witness.ts';

type StoreOperation = Operation<StoreInput, StoreOutput>;

const usual: HistoryShape = { operations: 300, clients: 6, keys: 3, loss: 0.1, wide: 0 };
const shapes: readonly (readonly [string, HistoryShape])[] = [
  ['single keys', usual],
  ['ranges and transactions over several keys', { ...usual, wide: 0.3 }],
  ['many answers lost', { ...usual, loss: 0.5 }],
];

/** No time limit, so that the result is the same on any machine. */
const limits: Limits = { isOver: () => false, statesMax: 5_000 };

/** Replaces one response with one from another time or another key. */
function corrupt(history: readonly StoreOperation[], seed: number): StoreOperation[] {
  const random = seededRandom(seed);
  const readings = history.flatMap(
    ({ output }) => output?.results.filter((result) => typeof result === 'object') ?? [],
  );
  for (;;) {
    const at = random.integer(history.length);
    const operation = history[at];
    const before = operation?.output;
    if (operation === undefined || before === undefined) {
      continue;
    }
    const i = before.results.findIndex((result) => typeof result === 'object');
    const other: Result = readings[random.integer(readings.length)];
    const output =
      i < 0 || random.next() < 0.1
        ? { ...before, revision: before.revision + (random.next() < 0.5 ? 7 : -7) }
        : { ...before, results: before.results.with(i, other) };
    if (JSON.stringify(output) === JSON.stringify(before)) {
      continue;
    }
    return history.with(at, { ...operation, output });
  }
}

/** A brute-force reference: tries every order, without memoization or pruning. */
function hasOrder(operations: readonly StoreOperation[], state = storeModel.initial): boolean {
  const left = operations.filter(({ output }) => output !== undefined);
  if (left.length === 0) {
    return true;
  }
  const firstEndMs = Math.min(...left.map(({ endedMs }) => endedMs));
  return operations.some((operation, i) => {
    if (operation.startedMs > firstEndMs) {
      return false;
    }
    const rest = operations.toSpliced(i, 1);
    return storeModel.step(state, operation.input, operation.output).some((next) => hasOrder(rest, next));
  });
}

describe('checkStore', () => {
  it.each(shapes)('accepts the history of a correct store: %s', (_, shape) => {
    for (let seed = 1; seed <= 8; seed++) {
      expect(checkStore(randomHistory(seed, shape), limits), `seed ${seed}`).toEqual({ kind: 'linearizable' });
    }
  });

  it.each(shapes)('rejects most histories with one wrong response: %s', (_, shape) => {
    let refused = 0;
    for (let seed = 1; seed <= 20; seed++) {
      const { kind } = checkStore(corrupt(randomHistory(seed, { ...shape, operations: 100 }), seed), limits);
      if (kind === 'violation') {
        refused += 1;
      }
    }
    expect(refused).toBeGreaterThanOrEqual(16);
  });

  it('agrees with trying every order', () => {
    const small: HistoryShape = { operations: 7, clients: 4, keys: 2, loss: 0.4, wide: 0.3 };
    const verdicts = { linearizable: 0, violation: 0, unknown: 0 };
    for (let seed = 1; seed <= 300; seed++) {
      const good = randomHistory(seed, small);
      const history = seed % 3 === 0 || good.every(({ output }) => output === undefined) ? good : corrupt(good, seed);
      const { kind } = checkLinearizable(storeModel, history, limits);
      expect(kind, `seed ${seed}`).toBe(hasOrder(history) ? 'linearizable' : 'violation');
      verdicts[kind] += 1;
    }
    expect(Math.min(verdicts.linearizable, verdicts.violation)).toBeGreaterThan(50);
  });

  it('is fast enough for ten thousand operations', () => {
    const history = randomHistory(1, { ...usual, operations: 10_000, clients: 20 });
    expect(checkStore(history, limits)).toEqual({ kind: 'linearizable' });
  });

  it('knows from watches which unanswered writes have happened', () => {
    const put = { success: [{ kind: 'put', key: 'a', value: 'x' }] } as const;
    const get = { success: [{ kind: 'get', key: 'a' }] } as const;
    const history: StoreOperation[] = [
      { client: 'A', input: put, output: undefined, startedMs: 0, endedMs: 1 },
      { client: 'B', input: get, output: { revision: 5, succeeded: true, results: [[]] }, startedMs: 3, endedMs: 4 },
    ];
    expect(checkStore(history, limits).kind).toBe('linearizable');
    const event = { kind: 'put', key: 'a', value: 'x', revision: 5, atMs: 2 } as const;
    expect(checkStore(history, limits, [event]).kind).toBe('violation');
    // If the event was seen later, the write may have happened after the read. An event with another value is
    // unexplained.
    expect(checkStore(history, limits, [{ ...event, revision: 6, atMs: 5 }]).kind).toBe('linearizable');
    expect(checkStore(history, limits, [{ ...event, value: 'y', revision: 6, atMs: 5 }]).kind).toBe('violation');
  });

  it('needs no search where a watch saw everything', () => {
    for (let seed = 1; seed <= 5; seed++) {
      const events: SeenEvent[] = [];
      const history = randomHistory(seed, { ...usual, loss: 0.5, wide: 0.3 }, events);
      expect(checkStore(history, limits, events), `seed ${seed}`).toEqual({ kind: 'linearizable' });
      expect(checkStore(corrupt(history, seed), limits, events).kind, `seed ${seed}`).toBe('violation');
    }
  });

  it('sees revisions that go back across keys', () => {
    const put = (client: string, key: string, revision: number, startedMs: number): StoreOperation => ({
      client,
      input: { success: [{ kind: 'put', key, value: 'x' }] },
      output: { revision, succeeded: true, results: [undefined] },
      startedMs,
      endedMs: startedMs + 1,
    });
    expect(checkStore([put('A', 'a', 2, 0), put('B', 'b', 3, 2)], limits).kind).toBe('linearizable');
    expect(checkStore([put('A', 'a', 3, 0), put('B', 'b', 2, 2)], limits).kind).toBe('violation');
    expect(checkStore([put('A', 'a', 3, 0), put('B', 'b', 3, 1)], limits).kind).toBe('violation');
  });
});
