// Turns the experiment files of earlier releases, which users and saved studies hold, into today's.
import { isObject, ownValue } from '@wherry/formats';
import { migrateFaultName } from '../faults/migrate.ts';
import type { Schema } from './file-schema.ts';

/** Today's name of each former key, by the title of its mapping's schema. */
export const formerKeys: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  experiment: { learn: 'description', forgets: 'allowDataLoss' },
  step: {
    as: 'name',
    mend: 'stop',
    holds: 'assert',
    crowd: 'clients',
    slowly: 'slowRead',
    says: 'matches',
    remember: 'saveAs',
  },
  condition: { other: 'changed', happened: 'logged', says: 'matches', crowd: 'clients', answered: 'status' },
  expectation: { what: 'name' },
};

const formerValues: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  measure: { pause: 'writeGap' },
  'traffic state': { answered: 'succeeding' },
};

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

/** Gives a parsed file today's keys. Whatever does not fit the schema stays as it is, for the check to report. */
export function migrateKeys(schema: Schema, document: unknown): unknown {
  const isOfFirstRelease = isObject(document) && 'learn' in document;
  return migratePart(schema, document, isOfFirstRelease ? keysOfAnyOldStep : []);
}

/** For one of the values of an `enum`. It is apart from `migrateKeys`, because a parameter may give the value. */
export function migrateValue({ title = '' }: Schema, value: unknown): unknown {
  if (typeof value !== 'string') {
    return value;
  }
  return title === 'fault' ? migrateFaultName(value) : (ownValue(formerValues[title], value) ?? value);
}

function migratePart(given: Schema, value: unknown, ignoredStepKeys: readonly string[]): unknown {
  const schema = given.oneOf === undefined ? given : alternativeFor(given.oneOf, value);
  const { items, properties } = schema;
  if (items !== undefined && Array.isArray(value)) {
    return value.map((item) => migratePart(items, item, ignoredStepKeys));
  }
  if (properties === undefined || !isObject(value)) {
    return value;
  }
  const entries = Object.entries(value).flatMap(([key, item]) => {
    const name = presentKey(schema, key);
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
    return Object.keys(value).some((key) => presentKey(schema, key) === kind);
  };
  return mappings.find(isMeant) ?? mappings[0] ?? {};
}

function presentKey({ title = '' }: Schema, key: string): string {
  return ownValue(formerKeys[title], key) ?? key;
}
