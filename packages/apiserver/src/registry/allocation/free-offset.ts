// Upstream: pkg/registry/core/service/allocator/bitmap.go, randomScanStrategyWithOffset.

export interface Offsets {
  readonly count: number;
  /** The number of lowest offsets that are allocated last, so that users can choose them without conflicts. */
  readonly staticBand: number;
}

/** A random free offset above the static band, or else within it; undefined when all are taken. */
export function freeOffset(
  { count, staticBand }: Offsets,
  isTaken: (offset: number) => boolean,
  randomInteger: (maxExclusive: number) => number,
): number | undefined {
  const upper = { from: staticBand, count: count - staticBand };
  for (const part of [upper, { from: 0, count: staticBand }]) {
    const start = part.count > 0 ? randomInteger(part.count) : 0;
    for (let step = 0; step < part.count; step += 1) {
      const offset = part.from + ((start + step) % part.count);
      if (!isTaken(offset)) {
        return offset;
      }
    }
  }
  return undefined;
}
