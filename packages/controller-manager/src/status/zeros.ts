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

/** The counts that are pointers in upstream's types, and that its controllers compare. */
const NULLABLE_COUNTS = new Set(['terminatingReplicas', 'ready', 'terminating']);

/** Whether two statuses are equal. A missing count is zero, unless it is nullable. */
export function sameStatus(next: object, old: object | undefined): boolean {
  if (old === undefined) {
    return false;
  }
  const isMeaningful = ([field, value]: [string, unknown]): boolean =>
    NULLABLE_COUNTS.has(field) || (value !== 0 && value !== '');
  const meaningful = (status: object) => Object.fromEntries(Object.entries(status).filter(isMeaningful));
  return canonicalJson(meaningful(next)) === canonicalJson(meaningful(old));
}
