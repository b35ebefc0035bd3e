/** How many items of a sorted list pass a test that only its first items pass. */
export function countWhile<T>(list: readonly T[], test: (item: T) => boolean): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(list[middle] as T)) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

/**
 * Drops the oldest tenth of a full list.
 * @returns the last item that it has dropped
 */
export function makeRoom<T>(list: T[], max: number): T | undefined {
  return list.length >= max ? list.splice(0, max / 10).at(-1) : undefined;
}

type Timed = { readonly atMs: number };

export const countUntil = (list: readonly Timed[], untilMs: number): number =>
  countWhile(list, ({ atMs }) => atMs <= untilMs);

/**
 * Keeps a list in order of time, and within `max`.
 * @returns the last item that it has dropped
 */
export function insert<T extends Timed>(list: T[], item: T, max: number): T | undefined {
  const dropped = makeRoom(list, max);
  list.splice(countUntil(list, item.atMs), 0, item);
  return dropped;
}
