/** The minimum and maximum of a size or a cost. */
export interface Range {
  readonly min: number;
  readonly max: number;
}

/** Upstream's arithmetic saturates at the largest uint64. */
const UINT64_MAX = 2 ** 64 - 1;

export const UNKNOWN: Range = { min: 0, max: UINT64_MAX };
export const exactly = (size: number): Range => ({ min: size, max: size });
export const NOTHING = exactly(0);
export const ONE = exactly(1);

const saturate = (value: number): number => Math.min(UINT64_MAX, value);

export const add = (...ranges: readonly Range[]): Range => ({
  min: saturate(ranges.reduce((sum, { min }) => sum + min, 0)),
  max: saturate(ranges.reduce((sum, { max }) => sum + max, 0)),
});
export const multiply = (one: Range, other: Range): Range => ({
  min: saturate(one.min * other.min),
  max: saturate(one.max * other.max),
});
/** Multiplies by a cost factor, rounding up. */
export const scale = (range: Range, factor: number): Range => ({
  min: saturate(Math.ceil(range.min * factor)),
  max: saturate(Math.ceil(range.max * factor)),
});
export const union = (one: Range, other: Range): Range => ({
  min: Math.min(one.min, other.min),
  max: Math.max(one.max, other.max),
});
