// Writes and reads `metadata.managedFields` with each field set as text. They are about half of an object's JSON.
import type { ApiObject, ManagedFieldsEntry } from '@wherry/api';
import { parseJson } from '@wherry/formats';
import { FieldsV1 } from './fields-v1.ts';

export function entriesJson(entries: readonly ManagedFieldsEntry[]): string {
  let text = '[';
  for (const entry of entries) {
    text += `${text.length > 1 ? ',' : ''}${entryText(entry)}`;
  }
  return `${text}]`;
}

function entryText(entry: ManagedFieldsEntry): string {
  const { fieldsV1, ...others } = entry;
  const fields: unknown = fieldsV1;
  if (fields === undefined) {
    return JSON.stringify(entry);
  }
  const rest = JSON.stringify(others);
  const text = fields instanceof FieldsV1 ? fields.text : JSON.stringify(fields);
  return `${rest.slice(0, -1)}${rest === '{}' ? '' : ','}"fieldsV1":${text}}`;
}

/** The start of an object as this server encodes it, up to its first entry. */
const objectStart = /^\{"kind":"\w+","apiVersion":"[^"]*","metadata":\{(?:"resourceVersion":"\d+",)?"managedFields":\[/;
/** An entry as `entryText` writes it, if its only escapes are quotes in keys: its strings, its field set, and what follows. */
const oneEntry = /(\{(?:"\w+":"[^"\\]*",)*)"fieldsV1":(\{(?:"[^"\\]*(?:\\"[^"\\]*)*":\{|\},?)*\})\}(,(?=\{)|\])/y;

/**
 * Parses an object, but leaves its field sets as text, since most writes copy most of them unchanged. Any other layout
 * than this server's is parsed whole.
 * @throws SyntaxError
 */
export function parseWithEntries(text: string): ApiObject {
  const start = objectStart.exec(text)?.[0];
  if (start === undefined) {
    return parseJson(text) as ApiObject;
  }
  const entries: ManagedFieldsEntry[] = [];
  oneEntry.lastIndex = start.length;
  for (let found = oneEntry.exec(text); found !== null; found = oneEntry.exec(text)) {
    const [, strings, fields = '', next] = found;
    const entry = JSON.parse(`${strings}"fieldsV1":null}`);
    entry.fieldsV1 = new FieldsV1(fields);
    entries.push(entry);
    if (next === ',') {
      continue;
    }
    const object = parseJson(`${start}]${text.slice(oneEntry.lastIndex)}`) as { metadata: { managedFields: unknown } };
    object.metadata.managedFields = entries;
    return object as ApiObject;
  }
  return parseJson(text) as ApiObject;
}
