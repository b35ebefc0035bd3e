import { isObject, type Json, type JsonObject } from '@wherry/formats';
import { PatchError } from './patch-error.ts';

/**
 * Order rules of strategic merge (Kubernetes design document "preserve order in strategic merge patch"):
 * items of the patch come in the patch's order, items only the server has keep their own order, and the two
 * are woven so that pairs both of which the server knew stay in the server's order.
 */
export function orderList(
  merged: readonly Json[],
  patchOrder: readonly Json[],
  serverOrder: readonly Json[],
  mergeKey: string | undefined,
): readonly Json[] {
  const inPatch = new Positions(patchOrder, mergeKey);
  const onServer = new Positions(serverOrder, mergeKey);
  const fromPatch = sorted(
    merged.filter((item) => inPatch.of(item) >= 0),
    inPatch,
  );
  const serverOnly = sorted(
    merged.filter((item) => inPatch.of(item) < 0),
    onServer,
  );
  return weave(serverOnly, fromPatch, onServer);
}

function sorted(items: readonly Json[], order: Positions): readonly Json[] {
  const ranked = items.map((item) => ({ item, rank: order.of(item) }));
  return ranked.sort((left, right) => left.rank - right.rank).map(({ item }) => item);
}

function weave(left: readonly Json[], right: readonly Json[], onServer: Positions): readonly Json[] {
  const result: Json[] = [];
  const leftRanks = left.map((item) => onServer.of(item));
  let next = 0;
  for (const item of right) {
    const rank = onServer.of(item);
    for (; (leftRanks[next] ?? -1) >= 0 && (leftRanks[next] ?? rank) < rank; next += 1) result.push(left[next] as Json);
    result.push(item);
  }
  return result.concat(left.slice(next));
}

/** Where items first stand in a list, by their merge key or else their value. Searching the list for each is quadratic. */
export class Positions {
  readonly #mergeKey: string | undefined;
  readonly #first = new Map<string, number>();

  constructor(list: readonly Json[], mergeKey: string | undefined) {
    this.#mergeKey = mergeKey;
    for (const [index, item] of list.entries()) this.add(item, index);
  }

  add(item: Json, index: number): void {
    const identity = this.#identityOf(item);
    if (!this.#first.has(identity)) this.#first.set(identity, index);
  }

  /** -1: nowhere. */
  of(item: Json): number {
    return this.#first.get(this.#identityOf(item)) ?? -1;
  }

  #identityOf(item: Json): string {
    const mergeKey = this.#mergeKey;
    return mergeKey !== undefined && isObject(item) ? `key ${JSON.stringify(item[mergeKey])}` : JSON.stringify(item);
  }
}

/** A list of scalars keeps the first of equal values. */
export function unionOfScalars(left: readonly Json[], right: readonly Json[]): readonly Json[] {
  return [...new Set([...left, ...right])];
}

export interface SpecialElements {
  readonly original: readonly Json[];
  readonly patch: readonly Json[];
  /** `$patch: replace` in any element replaces the list. */
  readonly replaced: boolean;
}

/** Takes `$patch: delete|replace` elements out of a patch list and carries out the deletions. */
export function takeSpecialElements(
  original: readonly Json[],
  patch: readonly Json[],
  mergeKey: string,
): SpecialElements {
  const rest: Json[] = [];
  const deleted = new Positions([], mergeKey);
  let replaced = false;
  for (const item of patch) {
    const directive = isObject(item) ? item['$patch'] : undefined;
    if (directive === undefined) {
      rest.push(item);
    } else if (directive === 'delete') {
      keyOf(item as JsonObject, mergeKey);
      deleted.add(item, 0);
    } else if (directive === 'replace') {
      replaced = true;
    } else if (directive === 'merge') {
      throw new PatchError('malformed', 'merging lists cannot yet be specified in the patch');
    } else {
      throw new PatchError('malformed', `unknown patch type found: ${String(directive)}`);
    }
  }
  return { original: original.filter((item) => deleted.of(item) < 0), patch: rest, replaced };
}

export function keyOf(item: JsonObject, mergeKey: string): Json {
  const value = item[mergeKey];
  if (value === undefined) {
    throw new PatchError('malformed', `map: ${JSON.stringify(item)} does not contain declared merge key: ${mergeKey}`);
  }
  return value;
}
