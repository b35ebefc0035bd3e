import { noBreakSpaceHint, readDocuments, readYaml, yamlProblem } from '@wherry/client';
import { isObject, suggest } from '@wherry/formats';
import { Ajv2020 } from 'ajv/dist/2020.js';
import type { Schema } from './file-schema.ts';
import { renamedKey, renamedValue } from './former-names.ts';
import { scalarOf } from './parameters.ts';
import { lineOf } from './yaml-line.ts';

/** Checks single values. Its messages about alternatives name every way in which each fails, so structure is checked here. */
const ajv = new Ajv2020({ strict: false, validateSchema: false });

/** An invalid experiment file. The message gives the line and the reason. */
export class BadExperiment extends Error {
  override readonly name = 'BadExperiment';
}

/** Further ones are only counted. */
const MISTAKES_MAX = 10;

/**
 * `map` that goes on after a mistake, so that the author learns of all at once.
 * @throws BadExperiment with a line for each
 */
export function mapAll<T, R>(items: readonly T[], map: (item: T, index: number) => R): R[] {
  const results: R[] = [];
  const mistakes: BadExperiment[] = [];
  for (const [index, item] of items.entries()) {
    try {
      results.push(map(item, index));
    } catch (error) {
      if (!(error instanceof BadExperiment)) {
        throw error;
      }
      mistakes.push(...(error instanceof Mistakes ? error.all : [error]));
    }
  }
  if (mistakes.length > 0) {
    throw mistakes.length === 1 ? mistakes[0] : new Mistakes(mistakes);
  }
  return results;
}

class Mistakes extends BadExperiment {
  readonly all: readonly BadExperiment[];

  constructor(all: readonly BadExperiment[]) {
    const lines = [...new Set(all.map(({ message }) => message))];
    const more = lines.length > MISTAKES_MAX ? [`and ${lines.length - MISTAKES_MAX} more`] : [];
    super([...lines.slice(0, MISTAKES_MAX), ...more].join('\n'));
    this.all = all;
  }
}

/** The keys and indexes that lead to a value in the file. */
export type Path = readonly (string | number)[];
export type ErrorAt = (path: Path, problem: string) => BadExperiment;

/** A parameter's value. The schema of its place decides whether it is a number, a boolean or text. */
export class UntypedValue {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/**
 * Parses a YAML file, and checks it against a schema.
 * @param prepare changes the parsed document before it is checked
 * @returns the content, and a maker of errors with line numbers for further checks
 * @throws BadExperiment with all mistakes that the schema finds
 */
export function readFile<T>(
  name: string,
  text: string,
  schema: Schema,
  prepare: (document: unknown, errorAt: ErrorAt) => unknown = (document) => document,
): { readonly content: T; readonly errorAt: ErrorAt } {
  const errorAt: ErrorAt = (path, problem) =>
    new BadExperiment(`${name}: line ${lineOf(text, path)}: ${problem}${noBreakSpaceHint(text)}`);
  let documents: readonly unknown[];
  try {
    documents = readDocuments(text);
  } catch (error) {
    const problem = yamlProblem(error);
    const line = text.split('\n')[Number(/line (\d+)/.exec(problem)?.[1]) - 1] ?? '';
    const hint =
      problem.includes('bad indentation') && /: [^{["'].*: /.test(line)
        ? '; put text that contains ": " in quotes'
        : '';
    throw new BadExperiment(`${name}: ${problem}${hint}`, { cause: error });
  }
  if (documents.length !== 1) {
    throw new BadExperiment(`${name}: a file holds one ${schema.title}, not ${documents.length}`);
  }
  // YAML would keep the last one, and so drop a step whose successor lacks its dash.
  const [, line, key] = /line (\d+): key (.*) already set/.exec(readYaml(text).repeatedKeys ?? '') ?? [];
  if (key !== undefined) {
    throw new BadExperiment(`${name}: line ${line}: ${key} is given twice; is a "- " missing?`);
  }
  const document = prepare(documents[0], errorAt);
  return { content: check(schema, document, [], errorAt) as T, errorAt };
}

function check(schema: Schema, value: unknown, path: Path, errorAt: ErrorAt): unknown {
  if (value instanceof UntypedValue) {
    return check(schema, typedFor(schema, value.text), path, errorAt);
  }
  const { oneOf, properties, items, enum: values } = schema;
  if (oneOf !== undefined) {
    return check(choose(oneOf, value, path, errorAt), value, path, errorAt);
  }
  const key = path.findLast((part) => typeof part === 'string');
  const subject = key === undefined ? 'the file' : typeof path.at(-1) === 'number' ? `an item of "${key}"` : `"${key}"`;
  const mustBe = (wanted: string) => errorAt(path, `${subject} must be ${wanted}, not ${describe(value)}`);
  if (properties !== undefined) {
    if (!isObject(value)) {
      throw mustBe(`a mapping, such as { ${Object.keys(properties)[0]}: ... }`);
    }
    return checkMapping(schema, value, path, errorAt);
  }
  if (items !== undefined) {
    const least = Number(schema['minItems']);
    const most = Number(schema['maxItems']);
    if (path.at(-1) === 'apply' && typeof value === 'string') {
      throw errorAt(path, `"apply" takes a list of objects; for a file, write "load: ${value}"`);
    }
    if (!Array.isArray(value)) {
      throw mustBe('a list, with "- " before each item');
    }
    if (value.length < least || value.length > most) {
      throw mustBe(`a list of ${least === most ? least : `${least} to ${most}`} items`);
    }
    return mapAll(value, (item, index) => check(items, item, [...path, index], errorAt));
  }
  if (values !== undefined) {
    if (values.includes(value)) {
      return value;
    }
    if (typeof value !== 'string' || typeof values[0] !== 'string') {
      throw mustBe(`one of ${values.join(', ')}`);
    }
    const advice = adviceOn(value, renamedValue(schema, value), values.map(String));
    throw errorAt(path, `${subject} cannot be ${describe(value)}${advice}`);
  }
  if (ajv.validate(schema, value)) {
    return value;
  }
  const needsQuotes = schema.description === 'text' && value !== null && value !== '';
  throw mustBe(needsQuotes ? 'text (put it in quotes)' : (schema.description ?? 'valid'));
}

function typedFor(schema: Schema, text: string): unknown {
  const scalar = scalarOf(text);
  const takesScalar = ({ type, enum: values = [] }: Schema) =>
    (type === 'integer' ? 'number' : (type ?? typeof values[0])) === typeof scalar;
  return (schema.oneOf ?? [schema]).some(takesScalar) ? scalar : text;
}

function checkMapping(schema: Schema, value: Record<string, unknown>, path: Path, errorAt: ErrorAt): unknown {
  const { title, properties = {}, required = [] } = schema;
  const entries = mapAll(Object.entries(value), ([key, item]) => {
    const itemSchema = Object.hasOwn(properties, key) ? properties[key] : undefined;
    if (itemSchema === undefined && schema['additionalProperties'] === false) {
      const advice = adviceOn(key, renamedKey(schema, key), Object.keys(properties));
      throw errorAt([...path, key], `this ${title} has no key "${key}"${advice}`);
    }
    return [key, itemSchema === undefined ? item : check(itemSchema, item, [...path, key], errorAt)] as const;
  });
  // Only now, since a key that is missing is often one that was misspelt.
  const missing = required.filter((key) => !Object.hasOwn(value, key)).map((key) => `"${key}"`);
  if (missing.length > 0) {
    throw errorAt(path, `this ${title} needs ${missing.join(' and ')}`);
  }
  return Object.fromEntries(entries);
}

/** The alternative that the author meant: by the type of the value, and among mappings by their first key. */
function choose(alternatives: readonly Schema[], value: unknown, path: Path, errorAt: ErrorAt): Schema {
  const type = Array.isArray(value) ? 'array' : typeof value;
  const fitting = alternatives.filter((each) => each.type === type);
  if (fitting.length <= 1 || !isObject(value)) {
    return fitting[0] ?? alternatives[0] ?? {};
  }
  const kindOf = ({ properties = {} }: Schema) => Object.keys(properties)[0] ?? '';
  const keys = Object.keys(value);
  const [first, second] = keys.flatMap((key) =>
    fitting.filter((each) => kindOf(each) === key).map((schema) => ({ key, schema })),
  );
  const title = fitting[0]?.title;
  if (first !== undefined && second === undefined) {
    return first.schema;
  }
  if (second !== undefined) {
    throw errorAt([...path, second.key], `"${first?.key}" and "${second.key}" cannot be in one ${title}: make two`);
  }
  const kinds = fitting.map(kindOf);
  const unknown = keys.find((key) => fitting.every((each) => !Object.hasOwn(each.properties ?? {}, key)));
  if (unknown === undefined) {
    throw errorAt(path, `this ${title} needs one of ${kinds.join(', ')}`);
  }
  const advice = adviceOn(unknown, renamedKey(fitting[0] ?? {}, unknown), kinds);
  throw errorAt([...path, unknown], `there is no ${title} "${unknown}"${advice}`);
}

/** The end of the message about an unknown word. */
function adviceOn(word: string, newName: string | undefined, known: readonly string[]): string {
  return newName === undefined ? suggest(word, known) : `: it is now called "${newName}"`;
}

const QUOTED_CHARACTERS_MAX = 60;

function describe(value: unknown): string {
  if (value === null) {
    return 'empty';
  }
  if (Array.isArray(value)) {
    return `a list of ${value.length}`;
  }
  return isObject(value) ? 'a mapping' : JSON.stringify(value).slice(0, QUOTED_CHARACTERS_MAX);
}
