/** How many items of a sorted list pass a test that only its first items pass. */
export function countWhile<T>(list: readonly T[], test: (item: T) => boolean): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(list[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Drops the oldest tenth of a full list. */
export function makeRoom(list: unknown[], max: number): void {
  if (list.length >= max) list.splice(0, max / 10);
}

type Timed = { readonly atMs: number };

export const countUntil = (list: readonly Timed[], untilMs: number): number =>
  countWhile(list, ({ atMs }) => atMs <= untilMs);

/** Keeps a list in order of time, and within `max`. */
export function insert<T extends Timed>(list: T[], item: T, max: number): void {
  makeRoom(list, max);
  list.splice(countUntil(list, item.atMs), 0, item);
}
