// Puts the values of parameters into a parsed experiment file. A value never becomes syntax: it is not YAML, it stays
// within one argument of a command, a regular expression matches it literally, and nothing in it is substituted again.
import { facts, parseGroupVersion, type SchemaNode } from '@wherry/api';
import { editDistance, isObject, suggest } from '@wherry/formats';
import { childOf } from './check-fields.ts';
import { PARAMETER_NAME, type ParameterValue, type ParameterValues, runVariables, scalarOf } from './parameters.ts';
import { type ErrorAt, type Path, UntypedValue } from './read-file.ts';
import { markInCommand, markInPattern, matchesContainerOutput, REDACTED, type SecretInputs } from './redact.ts';
import { asLiteralPattern, protectInObject, SubstitutionLimit } from './substitution.ts';

const PLACEHOLDER = new RegExp(`\\{\\{ *(${PARAMETER_NAME}) *\\}\\}`, 'g');
const ONLY_PLACEHOLDER = new RegExp(`^${PLACEHOLDER.source}$`);

/** The keys of regular expressions, and of text for people. */
const patternKeys = ['matches', 'event'];
const proseKeys = ['title', 'summary', 'description', 'note', 'upstream', 'where', 'read', 'differences'];

/** @param before the text in front of the placeholder, as the file has it */
type Escape = (value: string, before: string, isSecret: boolean) => string;

/** @throws BadExperiment for a misspelt name, or if the values are too long */
export function fillParameters(
  document: Record<string, unknown>,
  values: ParameterValues,
  secrets: SecretInputs,
  errorAt: ErrorAt,
): unknown {
  const filler = new Filler(values, savedNames(document['steps']), secrets, errorAt);
  return mapEntries(document, (item, key) => filler.fill(item, [key]));
}

class Filler {
  readonly #values: ReadonlyMap<string, ParameterValue>;
  /** The names that get their values while the experiment runs. */
  readonly #saved: readonly string[];
  readonly #secrets: SecretInputs;
  readonly #errorAt: ErrorAt;
  readonly #limit = new SubstitutionLimit();

  constructor(values: ParameterValues, saved: readonly string[], secrets: SecretInputs, errorAt: ErrorAt) {
    this.#secrets = secrets;
    this.#values = new Map(Object.entries(values));
    this.#saved = [...runVariables, ...saved];
    this.#errorAt = errorAt;
    const taken = saved.find((name) => this.#values.has(name));
    if (taken !== undefined) {
      throw errorAt(['parameters', taken], `"${taken}" is both a parameter and the "saveAs" of a step`);
    }
  }

  /** Fills a part of the file that the experiment's own schema describes. */
  fill(value: unknown, path: Path): unknown {
    const key = String(path.findLast((part) => typeof part === 'string'));
    if (key === 'contains' || (key === 'apply' && isObject(value))) {
      return this.#fillObject(value, schemaOf(value), path, path[0] === 'steps' ? protectInObject : unchanged);
    }
    if (Array.isArray(value)) {
      return value.map((item, index) => this.fill(item, [...path, index]));
    }
    if (isObject(value)) {
      const filled = mapEntries(value, (item, name) => this.fill(item, [...path, name]));
      const hidesPattern = this.#secrets.hasValues && matchesContainerOutput(filled);
      return hidesPattern ? { ...filled, matches: markInPattern(String(filled['matches'])) } : filled;
    }
    if (typeof value !== 'string') {
      return value;
    }

    if (proseKeys.includes(key)) {
      return this.#fillText(value, path, asProse);
    }
    // In a file without parameters, the check of names reports an unknown one in a command.
    if (this.#values.size > 0 || path[0] === 'cluster') {
      this.#rejectUnknown(value, path, () => true);
    }
    if (key === 'run') {
      return this.#fillText(value, path, asArgument);
    }
    if (patternKeys.includes(key)) {
      return this.#fillText(value, path, asPattern);
    }
    const text = this.#fillText(value, path, unchanged);
    return this.#onlyValue(value) === undefined ? text : new UntypedValue(text);
  }

  /** Fills a manifest, or the fields that a condition looks for. */
  #fillObject(value: unknown, node: SchemaNode | undefined, path: Path, escapeValue: Escape): unknown {
    if (Array.isArray(value)) {
      const items = node?.type === 'array' ? node.items : undefined;
      return value.map((item, index) => this.#fillObject(item, items, [...path, index], escapeValue));
    }
    if (isObject(value)) {
      const entries = Object.entries(value).map(([key, item]) => [
        this.#fillText(key, path, unchanged),
        this.#fillObject(item, childOf(node, key), [...path, key], escapeValue),
      ]);
      return Object.fromEntries(entries);
    }
    if (typeof value !== 'string') {
      return value;
    }

    // An object may hold templates of other programs, so only a near miss counts as a mistake.
    const names = [...this.#values.keys()];
    this.#rejectUnknown(value, path, (name) => names.some((each) => editDistance(name, each) <= each.length / 4));
    const only = this.#onlyValue(value);
    const typed = only === undefined ? undefined : typedFor(node, only);
    return typed === undefined || typeof typed === 'string' ? this.#fillText(value, path, escapeValue) : typed;
  }

  #fillText(text: string, path: Path, escapeValue: Escape): string {
    return text.replace(PLACEHOLDER, (placeholder: string, name: string, position: number) => {
      const value = this.#values.get(name);
      if (value === undefined) {
        return this.#saved.includes(name) ? `{{${name}}}` : placeholder;
      }
      const problem = this.#limit.add(name, String(value));
      if (problem !== undefined) {
        throw this.#errorAt(path, problem);
      }
      return escapeValue(String(value), text.slice(0, position), this.#secrets.parameters.includes(name));
    });
  }

  /** The parameter's value, if the text is its placeholder and nothing else. */
  #onlyValue(text: string): ParameterValue | undefined {
    return this.#values.get(ONLY_PLACEHOLDER.exec(text)?.[1] ?? '');
  }

  #rejectUnknown(text: string, path: Path, isMistake: (name: string) => boolean): void {
    for (const [, name = ''] of text.matchAll(PLACEHOLDER)) {
      if (!this.#values.has(name) && !this.#saved.includes(name) && isMistake(name)) {
        throw this.#errorAt(path, `there is no parameter "${name}"${suggest(name, [...this.#values.keys()])}`);
      }
    }
  }
}

const unchanged: Escape = (value) => value;

const asProse: Escape = (value, _, isSecret) => (isSecret ? REDACTED : value);

const asPattern: Escape = (value, _, isSecret) =>
  isSecret ? markInPattern(asLiteralPattern(value)) : asLiteralPattern(value);

/** Quotes for `splitArguments`. Each brace stands alone, so that no `{{name}}` is left for the step to replace. */
const asArgument: Escape = (value, before, isSecret) => {
  if (!isSecret && /^[^\s"'{]+$/.test(value)) {
    return value;
  }
  const pieces = value.match(/'|\{|[^'{]+/g) ?? [''];
  const quoted = pieces.map((piece) => (piece === "'" ? `"'"` : `'${piece}'`)).join('');
  const openQuote = /["']/.exec(before.replace(/"[^"]*"|'[^']*'|(["']).*/gs, '$1'))?.[0] ?? '';
  return `${openQuote}${isSecret ? markInCommand(quoted) : quoted}${openQuote}`;
};

/** A field of a built-in kind decides whether the value is text. Elsewhere the parameter's default has decided. */
function typedFor(node: SchemaNode | undefined, value: ParameterValue): ParameterValue {
  if (node === undefined || node.type === 'any') {
    return value;
  }
  const takesScalar = ['integer', 'number', 'boolean', 'intOrString'].includes(node.type);
  return takesScalar ? scalarOf(String(value)) : String(value);
}

function schemaOf(object: unknown): SchemaNode | undefined {
  if (!isObject(object)) {
    return undefined;
  }
  const { group = '', version = '' } = parseGroupVersion(String(object['apiVersion'])) ?? {};
  return facts.ofKind(group, version, String(object['kind']));
}

function savedNames(steps: unknown): readonly string[] {
  if (Array.isArray(steps)) {
    return steps.flatMap(savedNames);
  }
  if (!isObject(steps)) {
    return [];
  }
  const name = steps['saveAs'];
  return typeof name === 'string' ? [name] : savedNames(steps['parallel']);
}

function mapEntries(
  object: Record<string, unknown>,
  map: (item: unknown, key: string) => unknown,
): Record<string, unknown> {
  return Object.fromEntries(Object.entries(object).map(([key, item]) => [key, map(item, key)]));
}
