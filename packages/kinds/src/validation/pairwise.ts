/** Some warnings compare every pair of a list's items. Only this many items take part, to bound the quadratic work. */
const ITEMS_MAX = 500;
/** Comparing stops at this many warnings, which is more than the response headers can hold. */
const WARNINGS_MAX = 200;

/** The items with which the one at `index` is compared; none once a limit is reached. */
export function earlierItems<T>(items: readonly T[], index: number, warnings: readonly string[]): readonly T[] {
  return index < ITEMS_MAX && warnings.length < WARNINGS_MAX ? items.slice(0, index) : [];
}
