// What schemas ask of parts as a whole: elements of sets and maps are there once, embedded objects say what they are.
import {
  dns1035LabelProblems,
  duplicate,
  type FieldError,
  invalidValue,
  parseGroupVersion,
  required,
} from '@wherry/api';
import { isObject, type Json, type JsonObject } from '@wherry/formats';
import type { StructuralSchema } from './structural.ts';

/** @param path of the value; '' for a whole object */
export function checkRepeated(findings: FieldError[], structure: StructuralSchema, value: Json, path = ''): void {
  walk(structure, value, path, (one, part, at) => {
    if (!Array.isArray(part)) return;
    const type = one.schema['x-kubernetes-list-type'];
    if (type === 'set')
      findings.push(...repeated(part as Json[]).map((index) => duplicate(`${at}[${index}]`, part[index])));
    else if (type === 'map') checkKeys(findings, one, part as Json[], at);
  });
}

function checkKeys(findings: FieldError[], { schema }: StructuralSchema, list: readonly Json[], path: string): void {
  const stranger = list.findIndex((item) => item !== null && !isObject(item));
  if (stranger !== -1) {
    const detail = 'must be an object for an array of list-type map';
    findings.push(invalidValue(`${path}[${stranger}]`, list[stranger], detail));
    return;
  }
  const names = schema['x-kubernetes-list-map-keys'] ?? [];
  const keys = list.map((item): JsonObject => {
    const given = isObject(item) ? item : {};
    return Object.fromEntries(
      names.filter((name) => Object.hasOwn(given, name)).map((name) => [name, given[name] as Json]),
    );
  });
  for (const index of repeated(keys)) findings.push(duplicate(`${path}[${index}]`, keys[index]));
}

/** Where a value stands for the second time; more often is no more wrong. */
function repeated(list: readonly Json[]): readonly number[] {
  if (list.length < 2) return [];
  const times = new Map<string, number>();
  const found: number[] = [];
  for (const [index, item] of list.entries()) {
    const text = canonicalText(item);
    const before = times.get(text) ?? 0;
    times.set(text, before + 1);
    if (before === 1) found.push(index);
  }
  return found;
}

function canonicalText(value: Json): string {
  return JSON.stringify(value, (_name, part: Json) =>
    isObject(part) ? Object.fromEntries(Object.entries(part).sort(([left], [right]) => (left < right ? -1 : 1))) : part,
  );
}

export function checkEmbedded(findings: FieldError[], structure: StructuralSchema, value: Json, path = ''): void {
  walk(structure, value, path, (one, part, at) => {
    if (one.isEmbedded && isObject(part)) checkType(findings, part, at);
  });
}

function checkType(findings: FieldError[], { apiVersion, kind }: JsonObject, path: string): void {
  if (apiVersion === undefined) findings.push(required(`${path}.apiVersion`));
  if (kind === undefined) findings.push(required(`${path}.kind`));
  if (apiVersion === '') findings.push(invalidValue(`${path}.apiVersion`, apiVersion, 'must not be empty'));
  else if (typeof apiVersion === 'string' && parseGroupVersion(apiVersion) === undefined) {
    findings.push(invalidValue(`${path}.apiVersion`, apiVersion, `unexpected GroupVersion string: ${apiVersion}`));
  }
  if (kind === '') findings.push(invalidValue(`${path}.kind`, kind, 'must not be empty'));
  else if (typeof kind === 'string') {
    const problems = dns1035LabelProblems(kind.toLowerCase());
    if (problems.length === 0) return;
    const detail = `may have mixed case, but should otherwise match: ${problems.join(',')}`;
    findings.push(invalidValue(`${path}.kind`, kind, detail));
  }
}

type Visit = (structure: StructuralSchema, value: Json, path: string) => void;

function walk(structure: StructuralSchema, value: Json, path: string, visit: Visit): void {
  if (typeof value !== 'object' || value === null || !structure.isRuled) return;
  visit(structure, value, path);
  if (Array.isArray(value)) {
    const { items } = structure;
    if (items?.isRuled !== true) return;
    for (const [index, item] of (value as Json[]).entries()) walk(items, item, `${path}[${index}]`, visit);
    return;
  }
  for (const [name, part] of Object.entries(value as JsonObject)) {
    const known = structure.properties.get(name);
    const below = known ?? structure.values;
    if (below?.isRuled !== true) continue;
    const at = known === undefined ? `${path}[${name}]` : path === '' ? name : `${path}.${name}`;
    walk(below, part, at, visit);
  }
}
