import type { ManagedFieldsEntry } from '@wherry/api';
import { FieldsV1 } from './fields-v1.ts';

/** Serializes `metadata.managedFields`, reusing the cached text of each FieldsV1. */
export function entriesJson(entries: readonly ManagedFieldsEntry[]): string {
  let text = '[';
  for (const entry of entries) text += `${text.length > 1 ? ',' : ''}${entryText(entry)}`;
  return `${text}]`;
}

function entryText(entry: ManagedFieldsEntry): string {
  const { fieldsV1, ...others } = entry;
  const fields: unknown = fieldsV1;
  if (!(fields instanceof FieldsV1)) return JSON.stringify(entry);
  const rest = JSON.stringify(others);
  return `${rest.slice(0, -1)}${rest === '{}' ? '' : ','}"fieldsV1":${fields.text}}`;
}
