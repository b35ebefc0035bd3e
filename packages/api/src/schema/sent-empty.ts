// Go tells an empty list or map from a nil one until the object is stored, and a few of upstream's rules do too.
// Decoding gives both the stored form, and notes on the struct which fields were sent empty. The note's key is a symbol,
// so it follows a spread, and JSON and `for…in` do not see it. It says nothing about an object that has been stored.

const SENT_EMPTY = Symbol('sent empty');

interface Noted {
  [SENT_EMPTY]?: readonly string[] | undefined;
}

/** Replaces the note, which a patched copy may have from an earlier request. */
export function noteSentEmpty(struct: object, fields: readonly string[] | undefined): void {
  const noted: Noted = struct;
  if (noted[SENT_EMPTY] !== fields) {
    noted[SENT_EMPTY] = fields;
  }
}

/**
 * The lists and maps of a struct that the request had as `[]` or `{}`, and the quantities that it left out. Of a map of
 * bytes, the keys that had null.
 */
export function sentEmptyFields(struct: object | undefined): readonly string[] {
  return (struct as Noted | undefined)?.[SENT_EMPTY] ?? [];
}

/** Go's `!= nil`: the request had the field, if only as an empty list or map. */
export function wasSent<T extends object>(struct: T | undefined, field: keyof T & string): boolean {
  return struct?.[field] !== undefined || sentEmptyFields(struct).includes(field);
}

/** Whether the request had an empty list or map anywhere in the value, which is stored as none. */
export function holdsSentEmpty(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) {
    return false;
  }
  return sentEmptyFields(value).some((field) => !(field in value)) || Object.values(value).some(holdsSentEmpty);
}

/** Whether the request left out a quantity anywhere in the value. It is stored as 0, but has no format until then. */
export function holdsOmittedQuantity(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) {
    return false;
  }
  const isZero = (field: string): boolean => Reflect.get(value, field) === '0';
  return sentEmptyFields(value).some(isZero) || Object.values(value).some(holdsOmittedQuantity);
}

/** A copy without notes, as the value would be read from the store. */
export function withoutSentEmpty<T>(value: T): T {
  if (typeof value !== 'object' || value === null) {
    return value;
  }
  if (Array.isArray(value)) {
    return value.map(withoutSentEmpty) as T;
  }
  return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, withoutSentEmpty(child)])) as T;
}
