import { canonicalJson } from '../pods/template-hash.ts';

/**
 * Omits zero counts from a status where upstream's `omitempty` does, because clients compare and print what is stored.
 * @param fields the counts that are optional in upstream's type
 */
export function omitZeros<T extends object>(status: T, fields: readonly (keyof T & string)[]): T {
  const kept = Object.entries(status).filter(
    ([field, value]) => !(value === 0 && (fields as readonly string[]).includes(field)),
  );
  return Object.fromEntries(kept) as T;
}

/** Whether two statuses are equal, treating a missing count as zero. */
export function sameStatus(next: object, old: object | undefined): boolean {
  if (old === undefined) return false;
  const meaningful = (status: object) =>
    Object.fromEntries(Object.entries(status).filter(([, value]) => value !== 0 && value !== ''));
  return canonicalJson(meaningful(next)) === canonicalJson(meaningful(old));
}
