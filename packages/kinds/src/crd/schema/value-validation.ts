// Whether values are what their schema says. Texts, their order and what they are about are those of upstream's validator.
import {
  type FieldError,
  forbiddenField,
  invalidValue,
  notSupported,
  required,
  tooLong,
  tooMany,
  typeInvalid,
} from '@wherry/api';
import { patternOf, SEARCH_STEPS_MAX } from '@wherry/cel';
import { isInt64, isJsonNumber, type Json, type JsonObject, jsonEqual } from '@wherry/formats';
import { formatOf } from './formats.ts';
import { oldField, oldItems } from './ratcheting.ts';
import type { StructuralSchema } from './structural.ts';

/** With so many findings the rest of a value is not looked at. */
const FINDINGS_MAX = 100;
/** Values times the schemas that each is held against, for one object. Ten entries of an enum count as one. */
const STEPS_MAX = 4_000_000;
/** Of the steps of a pattern's search few are ever taken. */
const SEARCH_STEPS_PER_STEP = 100;

class TooCostly extends Error {}

/** What one schema finds, and how much of it was right: of several that fail the best is told. */
interface Verdict {
  readonly findings: FieldError[];
  matches: number;
}

/**
 * @param base path of the value; '' for a whole object
 * @param old what it was before an update: parts that were wrong before may stay as they are
 */
export function checkValue(
  findings: FieldError[],
  structure: StructuralSchema,
  value: Json,
  base = '',
  old?: Json,
): void {
  let verdict: Verdict = { findings: [], matches: 0 };
  try {
    new ValueCheck(base).check(structure, value, verdict);
    // Few objects have such parts, so only what is wrong is compared.
    if (verdict.findings.length > 0 && old !== undefined) {
      verdict = { findings: [], matches: 0 };
      new ValueCheck(base).check(structure, value, verdict, old);
    }
    findings.push(...verdict.findings);
  } catch (error) {
    if (!(error instanceof TooCostly)) throw error;
    findings.push(forbiddenField(error.message, 'too costly to validate: too many or too long values for its schema'));
  }
}

class ValueCheck {
  readonly #base: string;
  readonly #steps: (string | number)[] = [];
  #cost = 0;

  constructor(base: string) {
    this.#base = base;
  }

  check(structure: StructuralSchema, value: Json, verdict: Verdict, old?: Json): void {
    const { schema } = structure;
    const known = verdict.findings.length;
    if (known >= FINDINGS_MAX) return;
    this.#charge(1 + ((schema.enum?.length ?? 0) + (schema.required?.length ?? 0)) / 10);
    this.#checkType(structure, value, verdict);
    if (value !== null) {
      if (structure.alternatives !== undefined) this.#checkAlternatives(structure, value, verdict);
      if (typeof value === 'string') this.#checkText(structure, value, verdict);
      else if (isJsonNumber(value)) this.#checkNumber(structure, value, verdict);
      else if (Array.isArray(value)) this.#checkList(structure, value, verdict, old);
    }
    if (schema.enum !== undefined && schema.enum.length > 0)
      this.#checkChoice(schema.enum as readonly Json[], value, verdict);
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
      this.#checkObject(structure, value as JsonObject, verdict, old);
    }
    const wasSo = verdict.findings.length > known && old !== undefined && jsonEqual(value, old);
    if (wasSo) verdict.findings.length = known;
    verdict.matches += 2;
  }

  #charge(steps: number): void {
    this.#cost += steps;
    if (this.#cost > STEPS_MAX) throw new TooCostly(this.#path || '<nil>');
  }

  #fitsPattern(source: string, text: string): boolean {
    const pattern = patternOf(source);
    const steps = pattern.size * text.length;
    this.#charge(steps > SEARCH_STEPS_MAX ? Number.POSITIVE_INFINITY : steps / SEARCH_STEPS_PER_STEP);
    return pattern.programFor(text).test(text);
  }

  #add({ findings }: Verdict, error: FieldError): void {
    // A finding costs as much as many values without one, also where an alternative makes it moot.
    this.#charge(10 + error.message.length / 100);
    if (findings.length >= FINDINGS_MAX) return;
    const isKnown = findings.some(({ field, message }) => field === error.field && message === error.message);
    if (!isKnown) findings.push(error);
  }

  /** In the object. */
  get #path(): string {
    const inner = this.#inner;
    return this.#base === '' || inner === '' || inner.startsWith('[') ? this.#base + inner : `${this.#base}.${inner}`;
  }

  /** In the value that is checked: upstream's texts know no more. */
  get #inner(): string {
    let text = '';
    for (const step of this.#steps) text += typeof step === 'number' ? `[${step}]` : text === '' ? step : `.${step}`;
    return text;
  }

  #invalid(verdict: Verdict, value: unknown, text: string): void {
    this.#add(verdict, invalidValue(this.#path, value, `${this.#inner} in body ${text}`));
  }

  #wrongType(verdict: Verdict, type: string, value: string): void {
    const text = `${this.#inner} in body must be of type ${type}: ${JSON.stringify(value)}`;
    this.#add(verdict, typeInvalid(this.#path, value, text));
  }

  /** What whole schemas find is about no field. */
  #unfit(verdict: Verdict, text: string): void {
    this.#add(verdict, invalidValue(this.#base || '<nil>', '', `"${this.#inner}" ${text}`));
  }

  #checkType({ schema, isNullable, types }: StructuralSchema, value: Json, verdict: Verdict): void {
    if (types.length === 0) return;
    const type = typeOf(value);
    const fits =
      types.includes(type) ||
      (type === 'integer' && types.includes('number')) ||
      (type === 'null' && isNullable) ||
      // What has a format may be anything that is written as a text.
      (schema.format !== undefined && formatOf(schema.format) !== undefined && !isNumeric(types) && type === 'array');
    if (fits) {
      verdict.matches += 1;
      return;
    }
    // What is written as a text of some form is called by that form.
    const isFormed = schema.format !== undefined && formatOf(schema.format) !== undefined && !isNumeric(types);
    if (isFormed && type !== 'string' && type !== 'null') {
      this.#wrongType(verdict, schema.format ?? '', numberFormats[type] ?? '');
    } else this.#wrongType(verdict, types.join(','), type);
  }

  #checkText({ schema }: StructuralSchema, value: string, verdict: Verdict): void {
    const { maxLength, minLength, format, pattern } = schema;
    if (maxLength !== undefined && lengthExceeds(value, Number(maxLength))) {
      this.#add(verdict, tooLong(this.#path, Number(maxLength)));
    } else if (minLength !== undefined && minLength > 0 && !lengthExceeds(value, Number(minLength) - 1)) {
      this.#invalid(verdict, value, `should be at least ${minLength} chars long`);
    } else if (pattern !== undefined && !this.#fitsPattern(pattern, value)) {
      this.#invalid(verdict, value, `should match '${pattern}'`);
    }
    if (format === undefined || formatOf(format)?.(value) !== false) return;
    this.#wrongType(verdict, format, value);
  }

  #checkNumber({ schema }: StructuralSchema, value: number | bigint, verdict: Verdict): void {
    const { exclusiveMaximum, exclusiveMinimum } = schema;
    // These are float64, whatever digits their JSON has.
    const multipleOf = schema.multipleOf && Number(schema.multipleOf);
    const minimum = schema.minimum && Number(schema.minimum);
    const maximum = schema.maximum && Number(schema.maximum);
    if (multipleOf !== undefined && !isMultiple(value, multipleOf)) {
      this.#invalid(verdict, value, `should be a multiple of ${multipleOf}`);
    }
    if (minimum !== undefined && (exclusiveMinimum === true ? value <= minimum : value < minimum)) {
      this.#invalid(
        verdict,
        value,
        `should be greater than ${exclusiveMinimum === true ? '' : 'or equal to '}${minimum}`,
      );
    }
    if (maximum !== undefined && (exclusiveMaximum === true ? value >= maximum : value > maximum)) {
      this.#invalid(verdict, value, `should be less than ${exclusiveMaximum === true ? '' : 'or equal to '}${maximum}`);
    }
    verdict.matches += 1;
  }

  #checkList({ schema, items }: StructuralSchema, value: readonly Json[], verdict: Verdict, old?: Json): void {
    const { minItems, maxItems } = schema;
    if (items !== undefined) {
      const before = old === undefined ? undefined : oldItems(schema, old);
      for (let position = 0; position < value.length; position += 1) {
        this.#steps.push(position);
        const item = value[position] as Json;
        this.check(items, item, verdict, before?.(item));
        this.#steps.pop();
      }
    }
    const size = value.length;
    if (minItems !== undefined && size < minItems)
      this.#invalid(verdict, size, `should have at least ${minItems} items`);
    if (maxItems !== undefined && size > maxItems) this.#add(verdict, tooMany(this.#path, size, Number(maxItems)));
    verdict.matches += 1;
  }

  #checkChoice(choices: readonly Json[], value: Json, verdict: Verdict): void {
    if (choices.some((choice) => choice !== null && jsonEqual(choice, value))) return;
    const texts = choices.map((choice) => (typeof choice === 'string' ? choice : JSON.stringify(choice)));
    this.#add(verdict, notSupported(this.#path, value, texts));
  }

  #checkObject(
    { schema, properties, values }: StructuralSchema,
    value: JsonObject,
    verdict: Verdict,
    old?: Json,
  ): void {
    const { minProperties, maxProperties, required: needed } = schema;
    if (minProperties !== undefined || maxProperties !== undefined) {
      const size = Object.keys(value).length;
      if (minProperties !== undefined && size < minProperties) {
        this.#invalid(verdict, size, `should have at least ${minProperties} properties`);
      }
      if (maxProperties !== undefined && size > maxProperties) {
        this.#add(verdict, tooMany(this.#path, size, Number(maxProperties)));
      }
    }
    for (const name in value) {
      const below = properties.get(name) ?? values;
      if (below === undefined) continue;
      this.#steps.push(name);
      this.check(below, value[name] as Json, verdict, oldField(old, name));
      this.#steps.pop();
    }
    for (const name of needed ?? []) {
      if (Object.hasOwn(value, name)) continue;
      this.#steps.push(name);
      this.#add(verdict, required(this.#path));
      this.#steps.pop();
    }
  }

  #checkAlternatives({ alternatives }: StructuralSchema, value: Json, verdict: Verdict): void {
    const { anyOf, oneOf, allOf, not } = alternatives ?? noAlternatives;
    if (anyOf.length > 0) {
      const verdicts = anyOf.map((one) => this.#verdictOf(one, value));
      const fitting = verdicts.find(isGood);
      if (fitting === undefined) this.#unfit(verdict, 'must validate at least one schema (anyOf)');
      this.#merge(verdict, fitting ?? best(verdicts));
    }
    if (oneOf.length > 0) {
      const verdicts = oneOf.map((one) => this.#verdictOf(one, value));
      const fitting = verdicts.filter(isGood);
      if (fitting.length === 1) {
        this.#merge(verdict, fitting[0]);
      } else {
        const found = fitting.length === 0 ? 'Found none valid' : `Found ${fitting.length} valid alternatives`;
        this.#unfit(verdict, `must validate one and only one schema (oneOf). ${found}`);
        if (fitting.length === 0) this.#merge(verdict, best(verdicts));
      }
    }
    if (allOf.length > 0) {
      const verdicts = allOf.map((one) => this.#verdictOf(one, value));
      for (const one of verdicts) this.#merge(verdict, one);
      const fitting = verdicts.filter(isGood).length;
      if (fitting < allOf.length) {
        this.#unfit(verdict, `must validate all the schemas (allOf)${fitting === 0 ? '. None validated' : ''}`);
      }
    }
    if (not !== undefined && isGood(this.#verdictOf(not, value))) {
      this.#unfit(verdict, 'must not validate the schema (not)');
    }
  }

  #verdictOf(structure: StructuralSchema, value: Json): Verdict {
    this.#charge(3);
    const verdict: Verdict = { findings: [], matches: 0 };
    this.check(structure, value, verdict);
    return verdict;
  }

  #merge(verdict: Verdict, other: Verdict | undefined): void {
    for (const finding of other?.findings ?? []) this.#add(verdict, finding);
    verdict.matches += other?.matches ?? 0;
  }
}

/** What Go calls numbers in texts about them. */
const numberFormats: Readonly<Record<string, string>> = { integer: 'int64', number: 'float64' };
const noAlternatives = { anyOf: [], oneOf: [], allOf: [], not: undefined };

function isGood({ findings }: Verdict): boolean {
  return findings.length === 0;
}

function best(verdicts: readonly Verdict[]): Verdict | undefined {
  let found: Verdict | undefined;
  for (const one of verdicts) if (found === undefined || one.matches > found.matches) found = one;
  return found;
}

function typeOf(value: Json): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  return isJsonNumber(value) ? (isInt64(value) ? 'integer' : 'number') : typeof value;
}

function isNumeric(types: readonly string[]): boolean {
  return types.includes('integer') || types.includes('number');
}

/** Characters are counted, not halves of them. */
function lengthExceeds(text: string, lengthMax: number): boolean {
  if (text.length <= lengthMax) return false;
  let length = 0;
  for (const _character of text) {
    length += 1;
    if (length > lengthMax) return true;
  }
  return false;
}

function isMultiple(value: number | bigint, factor: number): boolean {
  if (isInt64(value) && isInt64(factor) && factor > 0) return BigInt(value) % BigInt(factor) === 0n;
  const quotient = factor < 1 ? (1 / factor) * Number(value) : Number(value) / factor;
  return Math.abs(quotient - Math.round(quotient)) <= 1e-9 * Math.max(1, Math.abs(quotient));
}
