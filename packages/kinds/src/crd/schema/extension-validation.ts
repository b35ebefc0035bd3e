// Validates values against x-kubernetes-list-type (no duplicates in sets and maps) and x-kubernetes-embedded-resource
// (apiVersion and kind are present; they and the metadata are valid).
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype/validation.go;
// k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta/validation.go.
import {
  dns1035LabelProblems,
  duplicate,
  type FieldError,
  invalidValue,
  type ObjectMeta,
  parseGroupVersion,
  required,
} from '@wherry/api';
import { isObject, type Json, type JsonObject } from '@wherry/formats';
import { validateAnnotations, validateLabels, validateWith } from '../../validation/fields.ts';
import { dns1123Label, pathSegment } from '../../validation/names.ts';
import type { StructuralSchema } from './structural.ts';

/** @param path the path of `value`; '' for a whole object */
export function validateListTypes(errors: FieldError[], structure: StructuralSchema, value: Json, path = ''): void {
  walk(structure, value, path, (node, part, at) => {
    if (!Array.isArray(part)) {
      return;
    }
    const type = node.schema['x-kubernetes-list-type'];
    if (type === 'map') {
      validateListMapKeys(errors, node, part as Json[], at);
    }
    if (type !== 'set') {
      return;
    }
    for (const index of duplicateIndexes(part as Json[])) {
      errors.push(duplicate(`${at}[${index}]`, part[index]));
    }
  });
}

function validateListMapKeys(
  errors: FieldError[],
  { schema }: StructuralSchema,
  list: readonly Json[],
  path: string,
): void {
  const nonObject = list.findIndex((item) => item !== null && !isObject(item));
  if (nonObject !== -1) {
    const detail = 'must be an object for an array of list-type map';
    errors.push(invalidValue(`${path}[${nonObject}]`, list[nonObject], detail));
    return;
  }
  const names = schema['x-kubernetes-list-map-keys'] ?? [];
  const keys = list.map((item): JsonObject => {
    const fields = isObject(item) ? item : {};
    return Object.fromEntries(
      names.filter((name) => Object.hasOwn(fields, name)).map((name) => [name, fields[name] as Json]),
    );
  });
  for (const index of duplicateIndexes(keys)) {
    errors.push(duplicate(`${path}[${index}]`, keys[index]));
  }
}

/** The index of each value's second occurrence. Further occurrences are not reported. */
function duplicateIndexes(list: readonly Json[]): readonly number[] {
  if (list.length < 2) {
    return [];
  }
  const counts = new Map<string, number>();
  const found: number[] = [];
  for (const [index, item] of list.entries()) {
    const text = canonicalText(item);
    const before = counts.get(text) ?? 0;
    counts.set(text, before + 1);
    if (before === 1) {
      found.push(index);
    }
  }
  return found;
}

function canonicalText(value: Json): string {
  return JSON.stringify(value, (_name, part: Json) =>
    isObject(part) ? Object.fromEntries(Object.entries(part).sort(([left], [right]) => (left < right ? -1 : 1))) : part,
  );
}

export function validateEmbeddedResources(
  errors: FieldError[],
  structure: StructuralSchema,
  value: Json,
  path = '',
): void {
  walk(structure, value, path, (node, part, at) => {
    if (node.isEmbedded && isObject(part)) {
      validateTypeMeta(errors, part, at);
    }
  });
}

/** Validates the name, namespace, labels and annotations of each embedded resource. */
export function validateEmbeddedMetadata(
  errors: FieldError[],
  structure: StructuralSchema,
  value: Json,
  path = '',
): void {
  walk(structure, value, path, (node, part, at) => {
    if (!node.isEmbedded || !isObject(part) || !isObject(part['metadata'])) {
      return;
    }
    validateMetadata(errors, part['metadata'] as ObjectMeta, `${at}.metadata`);
  });
}

export function validateMetadata(errors: FieldError[], metadata: ObjectMeta, path: string): void {
  if (metadata.name) {
    validateWith(errors, pathSegment, metadata.name, `${path}.name`);
  }
  if (metadata.namespace) {
    validateWith(errors, dns1123Label, metadata.namespace, `${path}.namespace`);
  }
  validateLabels(errors, metadata.labels, `${path}.labels`);
  validateAnnotations(errors, metadata.annotations, `${path}.annotations`);
}

function validateTypeMeta(errors: FieldError[], { apiVersion, kind }: JsonObject, path: string): void {
  if (apiVersion === undefined) {
    errors.push(required(`${path}.apiVersion`));
  }
  if (kind === undefined) {
    errors.push(required(`${path}.kind`));
  }
  if (apiVersion === '') {
    errors.push(invalidValue(`${path}.apiVersion`, apiVersion, 'must not be empty'));
  } else if (typeof apiVersion === 'string' && parseGroupVersion(apiVersion) === undefined) {
    errors.push(invalidValue(`${path}.apiVersion`, apiVersion, `unexpected GroupVersion string: ${apiVersion}`));
  }
  if (kind === '') {
    errors.push(invalidValue(`${path}.kind`, kind, 'must not be empty'));
  } else if (typeof kind === 'string') {
    const problems = dns1035LabelProblems(kind.toLowerCase());
    if (problems.length === 0) {
      return;
    }
    const detail = `may have mixed case, but should otherwise match: ${problems.join(',')}`;
    errors.push(invalidValue(`${path}.kind`, kind, detail));
  }
}

type Visit = (structure: StructuralSchema, value: Json, path: string) => void;

function walk(structure: StructuralSchema, value: Json, path: string, visit: Visit): void {
  if (typeof value !== 'object' || value === null || !structure.needsExtensionValidation) {
    return;
  }
  visit(structure, value, path);
  if (Array.isArray(value)) {
    const { items } = structure;
    if (items?.needsExtensionValidation !== true) {
      return;
    }
    for (const [index, item] of (value as Json[]).entries()) {
      walk(items, item, `${path}[${index}]`, visit);
    }
    return;
  }
  for (const [name, part] of Object.entries(value as JsonObject)) {
    const known = structure.properties.get(name);
    const child = known ?? structure.values;
    if (child?.needsExtensionValidation !== true) {
      continue;
    }
    const at = known === undefined ? `${path}[${name}]` : path === '' ? name : `${path}.${name}`;
    walk(child, part, at, visit);
  }
}
