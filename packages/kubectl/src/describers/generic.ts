import type { ApiObject } from '@wherry/api';
import { goText, isObject } from '@wherry/formats';
import { type Describer, describeLabels } from './describer.ts';
import { type Outline, sortedEntries } from './outline.ts';

/** Fields that are printed separately or not at all. */
const skipped = new Set([
  '.metadata.managedFields',
  '.metadata.name',
  '.metadata.namespace',
  '.metadata.labels',
  '.metadata.annotations',
]);
const acronyms = new Set(['API', 'URL', 'UID', 'GUID']);

/** Describes the kinds without their own describer. It prints every field, under a label derived from its name. */
export const describeGeneric: Describer = (object, outline) => {
  outline.field('Name', object.metadata?.name).field('Namespace', object.metadata?.namespace ?? '');
  describeLabels(outline, object);
  describeFields(outline, object as ApiObject & Readonly<Record<string, unknown>>, '');
};

function describeFields(outline: Outline, fields: Readonly<Record<string, unknown>>, path: string): void {
  for (const [name, value] of sortedEntries(fields)) {
    const at = `${path}.${name}`;
    if (skipped.has(at)) {
      continue;
    }
    const label = labelOf(name);
    if (Array.isArray(value)) {
      outline.block(label, (inner) => {
        for (const item of value as readonly unknown[]) {
          if (isObject(item)) {
            describeFields(inner, item, at);
          } else {
            inner.row(goText(item));
          }
        }
      });
    } else if (isObject(value)) {
      outline.block(label, (inner) => describeFields(inner, value, at));
    } else {
      outline.field(label, goText(value));
    }
  }
}

/** `creationTimestamp` → `Creation Timestamp`. An abbreviation stays joined to the next word, as in `HTTPServer`. */
export function labelOf(field: string): string {
  if (/[^\p{L}-]/u.test(field)) {
    return field;
  }
  const parts = field.match(/\p{Lu}{3,}\p{Ll}+|\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|-/gu) ?? [field];
  return parts
    .map((part) =>
      acronyms.has(part.toUpperCase()) ? part.toUpperCase() : part.charAt(0).toUpperCase() + part.slice(1),
    )
    .join(' ');
}
