// Upstream: k8s.io/apimachinery/pkg/util/strategicpatch/patch.go, normalizeElementOrder.
import { goText, isList, isObject, type Json } from '@wherry/formats';
import { goTypeOf, PatchError, unknownDirective, wrongType } from './patch-error.ts';

/**
 * Orders a merged list. Items in the patch follow the patch's order, and server-only items keep theirs. The two
 * sequences are interleaved so that any two items that the server had stay in the server's order.
 */
export function orderList(
  merged: readonly Json[],
  patchOrder: readonly Json[],
  serverOrder: readonly Json[],
  mergeKey: string | undefined,
): readonly Json[] {
  if (mergeKey !== undefined) {
    for (const list of [merged, patchOrder]) {
      for (const item of list) {
        keyOf(item, mergeKey);
      }
    }
  }
  if (merged.length < 2) {
    return merged;
  }
  const inPatch = new Positions(patchOrder, mergeKey);
  const onServer = new Positions(serverOrder, mergeKey);
  const { patch = [], server = [] } = Object.groupBy(merged, (item) => (inPatch.of(item) < 0 ? 'server' : 'patch'));
  return interleave(sorted(server, onServer), sorted(patch, inPatch), onServer);
}

/** Deletions come last. They are among the items when two patches are combined. */
function sorted(items: readonly Json[], order: Positions): readonly Json[] {
  const rankOf = (item: Json): number =>
    isObject(item) && item['$patch'] === 'delete' ? Number.MAX_SAFE_INTEGER : order.of(item);
  const ranked = items.map((item) => ({ item, rank: rankOf(item) }));
  return ranked.sort((left, right) => left.rank - right.rank).map(({ item }) => item);
}

/** Whether the server had an item before another. The rank of an item that it did not have is -1. */
function isBefore(rank: number | undefined, otherRank: number): boolean {
  return rank !== undefined && rank >= 0 && rank < otherRank;
}

function interleave(left: readonly Json[], right: readonly Json[], onServer: Positions): readonly Json[] {
  const result: Json[] = [];
  const leftRanks = left.map((item) => onServer.of(item));
  let next = 0;
  for (const item of right) {
    const rank = onServer.of(item);
    while (isBefore(leftRanks[next], rank)) {
      result.push(left[next] as Json);
      next += 1;
    }
    result.push(item);
  }
  return result.concat(left.slice(next));
}

/** Indexes the first position of each item by merge key, or else by value, to avoid quadratic searches. */
export class Positions {
  readonly #mergeKey: string | undefined;
  readonly #first = new Map<unknown, number>();

  constructor(list: readonly Json[], mergeKey: string | undefined) {
    this.#mergeKey = mergeKey;
    for (let index = 0; index < list.length; index++) {
      this.add(list[index] as Json, index);
    }
  }

  add(item: Json, index: number): void {
    const identity = this.#identityOf(item);
    if (!this.#first.has(identity)) {
      this.#first.set(identity, index);
    }
  }

  /** Returns -1 if the item is absent. */
  of(item: Json): number {
    return this.#first.get(this.#identityOf(item)) ?? -1;
  }

  /** A scalar key stands for itself. Anything else is JSON after a character that no name or port begins with. */
  #identityOf(item: Json): unknown {
    if (this.#mergeKey === undefined || !isObject(item)) {
      return `\0${JSON.stringify(item)}`;
    }
    const key = item[this.#mergeKey];
    return typeof key === 'object' ? `\0key ${JSON.stringify(key)}` : key;
  }
}

/** Merges lists of scalars, keeping the first of equal values. */
export function unionOfScalars(left: readonly Json[], right: readonly Json[]): readonly Json[] {
  return [...new Set([...left, ...right])];
}

export interface SpecialElements {
  readonly original: readonly Json[];
  readonly patch: readonly Json[];
  /** `$patch: replace` in any element replaces the list. */
  readonly replaced: boolean;
}

/** Removes the `$patch: delete|replace` elements from a patch list and applies the deletions. */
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
      keyOf(item, mergeKey);
      deleted.add(item, 0);
    } else if (directive === 'replace') {
      replaced = true;
    } else if (directive === 'merge') {
      throw new PatchError('unmergeable', 'merging lists cannot yet be specified in the patch');
    } else {
      throw unknownDirective(directive, item);
    }
  }
  return { original: original.filter((item) => deleted.of(item) < 0), patch: rest, replaced };
}

/**
 * The server's order, as `$setElementOrder` sees it. Upstream merges within the original array, so for each deleted
 * item a new one counts as the server's last. That decides, for example, the order of environment variables.
 */
export function serverOrderAfter(original: readonly Json[], patch: readonly Json[], mergeKey: string): readonly Json[] {
  const special = takeSpecialElements(original, patch, mergeKey);
  const order = [...special.original];
  const positions = new Positions(order, mergeKey);
  for (const item of special.replaced ? [] : special.patch) {
    if (order.length === original.length) {
      break;
    }
    if (positions.of(item) >= 0) {
      continue;
    }
    positions.add(item, order.length);
    order.push(item);
  }
  return order;
}

/** @throws PatchError unless the item is an object that has the key. A null counts as a value. */
export function keyOf(item: Json, mergeKey: string): Json {
  if (!isObject(item)) {
    throw wrongType({}, item);
  }
  const value = item[mergeKey];
  if (value === undefined) {
    throw new PatchError('unmergeable', `map: ${goText(item)} does not contain declared merge key: ${mergeKey}`);
  }
  return value;
}

/** @throws PatchError unless the lists have items, all of one type, which is neither a list nor null */
export function itemKind(left: readonly Json[], right: readonly Json[]): 'object' | 'scalar' {
  const first = left.length > 0 ? left[0] : right[0];
  if (first === undefined) {
    throw new PatchError('unmergeable', 'no elements in any of the given slices');
  }
  if (isList(first)) {
    throw new PatchError('unprocessable', 'lists of lists are not supported');
  }
  const type = goTypeOf(first);
  const isAlike = (item: Json): boolean => item !== null && goTypeOf(item) === type;
  if (!left.every(isAlike) || !right.every(isAlike)) {
    throw new PatchError('unmergeable', `list element types are not identical: ${goText([left, right])}`);
  }
  return isObject(first) ? 'object' : 'scalar';
}

/** The order list must name the items of the patch in their order, and a repeated merge key as often as they have it. */
export function checkOrder(items: readonly Json[], order: readonly Json[], mergeKey: string | undefined): void {
  if (order.length === 0) {
    return;
  }
  const positions = new Positions(order, mergeKey);
  const named = items.filter((item) => !isObject(item) || item['$patch'] === undefined);
  if (mergeKey !== undefined) {
    for (const item of named) {
      keyOf(item, mergeKey);
    }
  }
  const wanted = named.map((item) => positions.of(item));
  let foundCount = 0;
  for (const entry of order) {
    if (positions.of(entry) === wanted[foundCount]) {
      foundCount += 1;
    }
  }
  if (foundCount < wanted.length) {
    const message = `The order in patch list:\n${goText(items)}\n doesn't match $setElementOrder list:\n${goText(order)}\n`;
    throw new PatchError('unmergeable', message);
  }
}
