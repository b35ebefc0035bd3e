import { isList, isObject, type Json } from '../json/values.ts';

/** A value as Go prints it (`%+v`): `map[data:map[a:1]]`. Upstream quotes strategic merge patches so. */
export function goText(value: Json): string {
  if (isList(value)) {
    return `[${value.map(goText).join(' ')}]`;
  }
  if (isObject(value)) {
    const fields = Object.keys(value).sort();
    return `map[${fields.map((name) => `${name}:${goText(value[name] ?? null)}`).join(' ')}]`;
  }
  return value === null ? '<nil>' : String(value);
}
