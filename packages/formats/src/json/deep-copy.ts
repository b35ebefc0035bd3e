import { setOwn } from './own-keys.ts';
import { isList, type Json } from './values.ts';

/** A deep copy. Faster than `JSON.parse(JSON.stringify(value))`, and it keeps bigints. */
export function privateCopy(value: Json): Json {
  if (isList(value)) return value.map(privateCopy);
  if (typeof value !== 'object' || value === null) return value;
  const copy: Record<string, Json> = {};
  for (const name of Object.keys(value)) setOwn(copy, name, privateCopy(value[name] as Json));
  return copy;
}
