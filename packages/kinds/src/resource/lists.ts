// Lists of device claims and slices have limits; one that is too long is refused unread.
import { duplicate, type Findings, tooMany } from '../validation/errors.ts';

type Check<T> = (findings: Findings, item: T, path: string) => void;

export function checkList<T>(
  findings: Findings,
  items: readonly T[] | undefined,
  itemsMax: number,
  path: string,
  check: Check<T>,
): boolean {
  if (items === undefined) return true;
  if (items.length > itemsMax) {
    findings.push(tooMany(path, items.length, itemsMax));
    return false;
  }
  for (const [index, item] of items.entries()) check(findings, item, `${path}[${index}]`);
  return true;
}

/** As {@link checkList}, and no two items have the same key. @param keyField undefined: an item is its key */
export function checkSet<T>(
  findings: Findings,
  items: readonly T[] | undefined,
  itemsMax: number,
  path: string,
  check: Check<T>,
  keyOf: (item: T) => string,
  keyField?: string,
): void {
  if (!checkList(findings, items, itemsMax, path, check)) return;
  const keys = new Set<string>();
  for (const [index, item] of (items ?? []).entries()) {
    const key = keyOf(item);
    if (keys.has(key))
      findings.push(duplicate(`${path}[${index}]${keyField === undefined ? '' : `.${keyField}`}`, key));
    keys.add(key);
  }
}
