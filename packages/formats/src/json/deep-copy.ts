import { isList, type Json } from './values.ts';

/** A deep copy. Faster than `JSON.parse(JSON.stringify(value))`, and it keeps bigints. */
export function privateCopy(value: Json): Json {
  if (isList(value)) {
    return value.map(privateCopy);
  }
  if (typeof value !== 'object' || value === null) {
    return value;
  }
  const copy: Record<string, Json> = { ...value };
  for (const name in copy) {
    const child = copy[name];
    if (typeof child === 'object') {
      copy[name] = privateCopy(child);
    }
  }
  return copy;
}
