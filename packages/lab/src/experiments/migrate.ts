// Turns the experiment files in the links of earlier releases into today's.
import { readDocuments } from '@wherry/client';
import { isObject, ownValue } from '@wherry/formats';
import { hideBraces, restoreBraces } from './bare-placeholders.ts';
import type { Schema } from './file-schema.ts';
import { renamedKey, renamedValue } from './former-names.ts';
import { experimentFile } from './schema.ts';

/** The first release ignored these on a step that has no use for them. They still are in its files, which all have `learn`. */
const keysOfAnyOldStep: readonly string[] = [
  'target',
  'for',
  'within',
  'delay',
  'jitter',
  'percent',
  'skew',
  'rate',
  'oneWay',
  'field',
  'times',
  'padding',
  'fails',
  'says',
  'remember',
  'request',
  'slowly',
];

/**
 * An experiment's file with today's keys and values. Whatever does not fit the schema is left for the reader to report.
 * @returns the same text if it has no former name or is no experiment, and JSON otherwise
 */
export function migrateExperiment(text: string): string {
  const document = onlyDocument(text);
  if (!isObject(document) || !('steps' in document && 'title' in document)) {
    return text;
  }
  const migrated = migratePart(experimentFile, document, 'learn' in document ? keysOfAnyOldStep : []);
  return JSON.stringify(migrated) === JSON.stringify(document) ? text : JSON.stringify(migrated, null, 2);
}

/** @returns undefined for a text that is not one document of YAML, as a link may hold any file */
function onlyDocument(text: string): unknown {
  try {
    const documents = readDocuments(hideBraces(text));
    return documents.length === 1 ? restoreBraces(documents[0]) : undefined;
  } catch {
    return undefined;
  }
}

function migratePart(given: Schema, value: unknown, ignoredStepKeys: readonly string[]): unknown {
  const schema = given.oneOf === undefined ? given : alternativeFor(given.oneOf, value);
  const { items, properties } = schema;
  if (schema.enum !== undefined && typeof value === 'string') {
    return renamedValue(schema, value) ?? value;
  }
  if (items !== undefined && Array.isArray(value)) {
    return value.map((item) => migratePart(items, item, ignoredStepKeys));
  }
  if (properties === undefined || !isObject(value)) {
    return value;
  }
  const entries = Object.entries(value).flatMap(([key, item]) => {
    const name = renamedKey(schema, key) ?? key;
    const itemSchema = ownValue(properties, name);
    if (itemSchema === undefined) {
      return schema.title === 'step' && ignoredStepKeys.includes(key) ? [] : [[key, item]];
    }
    const isGivenTwice = name !== key && Object.hasOwn(value, name);
    return [[isGivenTwice ? key : name, migratePart(itemSchema, item, ignoredStepKeys)]];
  });
  return Object.fromEntries(entries);
}

/** The first property of a mapping's schema is its kind. */
function alternativeFor(alternatives: readonly Schema[], value: unknown): Schema {
  if (!isObject(value)) {
    return alternatives.find(({ items }) => items !== undefined) ?? {};
  }
  const mappings = alternatives.filter(({ properties }) => properties !== undefined);
  const isMeant = (schema: Schema): boolean => {
    const [kind] = Object.keys(schema.properties ?? {});
    return Object.keys(value).some((key) => (renamedKey(schema, key) ?? key) === kind);
  };
  return mappings.find(isMeant) ?? mappings[0] ?? {};
}
