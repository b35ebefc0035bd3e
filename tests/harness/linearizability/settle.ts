import type { Operation } from '@wherry/lab';
import type { Action, SeenKey, StoreInput, StoreOutput } from './store-model.ts';

type StoreOperation = Operation<StoreInput, StoreOutput>;

/** An observation of a key's value. */
interface Sighting extends SeenKey {
  readonly atMs: number;
}

/** Replaces every value that was never observed, since those are interchangeable. */
const UNSEEN = '(unseen)';

/**
 * Resolves each write of unknown outcome whose value is unique and was observed: it took effect at that revision,
 * before the observation. The remaining unknown writes are rarely observed, and cheap to place.
 */
export function settle(operations: readonly StoreOperation[]): StoreOperation[] {
  const sightings = firstSightings(operations.flatMap(seenBy));
  const writers = new Map<string, number>();
  for (const { input } of operations) {
    for (const put of [...puts(input.success), ...puts(input.failure)]) {
      writers.set(nameOf(put), (writers.get(nameOf(put)) ?? 0) + 1);
    }
  }
  const seen = (branch: readonly Action[] | undefined) =>
    puts(branch)
      .filter((put) => writers.get(nameOf(put)) === 1)
      .map((put) => sightings.get(nameOf(put)))
      .find((sighting) => sighting !== undefined);
  const blur = (action: Action) =>
    action.kind === 'put' && !sightings.has(nameOf(action)) ? { ...action, value: UNSEEN } : action;

  return operations.map((operation) => {
    const { input, output } = operation;
    if (output !== undefined) {
      return operation;
    }
    for (const branch of [input.success, input.failure ?? []]) {
      const sighting = seen(branch);
      // The response can be inferred only for a branch that consists of puts.
      if (sighting === undefined || branch.some(({ kind }) => kind !== 'put')) {
        continue;
      }
      const results = branch.map(() => undefined);
      const told = { revision: sighting.modRevision, succeeded: branch === input.success, results };
      return { ...operation, output: told, endedMs: sighting.atMs };
    }
    const { success, failure, ...conditions } = input;
    const blurred = { ...conditions, success: success.map(blur), failure: (failure ?? []).map(blur) };
    return { ...operation, input: blurred };
  });
}

function seenBy({ output, endedMs }: StoreOperation): Sighting[] {
  const results = output?.results ?? [];
  return results
    .flatMap((result) => (typeof result === 'object' ? result : []))
    .map((kv) => ({ ...kv, atMs: endedMs }));
}

function firstSightings(sightings: readonly Sighting[]): ReadonlyMap<string, Sighting> {
  const first = new Map<string, Sighting>();
  for (const sighting of sightings) {
    const known = first.get(nameOf(sighting));
    if (known === undefined || sighting.atMs < known.atMs) {
      first.set(nameOf(sighting), sighting);
    }
  }
  return first;
}

function puts(branch: readonly Action[] = []): { readonly key: string; readonly value: string }[] {
  return branch.flatMap((action) => (action.kind === 'put' ? [action] : []));
}

function nameOf({ key, value }: { readonly key: string; readonly value: string }): string {
  return `${key}=${value}`;
}
