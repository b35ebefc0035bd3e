/** Of a longer list only so many items are compared with each other for warnings. */
const ITEMS_MAX = 500;
/** More than the headers of an answer can hold. */
const WARNINGS_MAX = 200;

/** What the item at `index` is compared with. */
export function earlierItems<T>(items: readonly T[], index: number, warnings: readonly string[]): readonly T[] {
  return index < ITEMS_MAX && warnings.length < WARNINGS_MAX ? items.slice(0, index) : [];
}
