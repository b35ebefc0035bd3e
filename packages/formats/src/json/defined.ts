/** `T`, with the fields that may be undefined made optional. */
export type Defined<T> = { [K in keyof T as undefined extends T[K] ? never : K]: T[K] } & {
  [K in keyof T]?: Exclude<T[K], undefined>;
};

/** A copy without the fields whose value is undefined, which the API's types do not allow. */
export function withoutUndefined<T extends object>(fields: T): Defined<T> {
  const defined: Record<string, unknown> = {};
  for (const key in fields) {
    if (fields[key] !== undefined) {
      defined[key] = fields[key];
    }
  }
  return defined as Defined<T>;
}
