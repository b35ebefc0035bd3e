// Whether values keep the rules of their schema. Texts and what they are about are upstream's.
import {
  duplicate,
  type FieldError,
  fieldErrorText,
  forbiddenField,
  invalidValue,
  type JSONSchemaProps,
  required,
  type ValidationRule,
} from '@wherry/api';
import { type Declaration, fromJson, Optional, type Value } from '@wherry/cel';
import { isObject, type Json, jsonEqual } from '@wherry/formats';
import { type CompiledRule, compileRules } from './cel-compilation.ts';
import { fieldPathIn } from './field-path.ts';
import { oldField, oldItems } from './ratcheting.ts';

/** A place in a schema that has rules, or has them below it. */
export interface RuledPlace {
  readonly schema: JSONSchemaProps;
  readonly declaration: Declaration | undefined;
  readonly rules: readonly PlacedRule[];
  readonly properties: ReadonlyMap<string, RuledPlace>;
  readonly values: RuledPlace | undefined;
  readonly items: RuledPlace | undefined;
}

interface PlacedRule extends CompiledRule {
  /** Of the field that its failure is about, from the value. */
  readonly field: string;
}

/** @returns undefined if there is nothing to check */
export function ruledPlace(schema: JSONSchemaProps, isRoot = false): RuledPlace | undefined {
  const below = (inner: JSONSchemaProps | boolean | readonly JSONSchemaProps[] | undefined): RuledPlace | undefined =>
    typeof inner === 'object' && !Array.isArray(inner) ? ruledPlace(inner as JSONSchemaProps) : undefined;
  const properties = new Map<string, RuledPlace>();
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    const place = ruledPlace(property);
    if (place !== undefined) properties.set(name, place);
  }
  const values = below(schema.additionalProperties);
  const items = below(schema.items);
  const hasRules = (schema['x-kubernetes-validations'] ?? []).length > 0;
  if (!hasRules && properties.size === 0 && values === undefined && items === undefined) return undefined;
  const compiled = hasRules ? compileRules(schema, isRoot) : undefined;
  const rules = (compiled?.rules ?? []).map((rule) => ({
    ...rule,
    field: fieldPathIn(schema, rule.rule.fieldPath ?? '') ?? '',
  }));
  return { schema, declaration: compiled?.declaration, rules, properties, values, items };
}

/** What the rules of one object may cost together, in the units of expressions: about a second. */
const BUDGET = 10_000_000;
const MESSAGE_BYTES_MAX = 5 * 1024;

export const rulesNotChecked = invalidValue(
  '<nil>',
  null,
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
);
const blocking: ReadonlySet<FieldError['type']> = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
]);

/**
 * Appends to what the schema found: rules may rely on what that checks.
 *
 * @param old what the value was before, if this is an update
 * @param warnings get what is wrong with parts that were wrong before
 */
export function checkRules(
  findings: FieldError[],
  place: RuledPlace,
  value: Json,
  old?: Json,
  warnings: string[] = [],
  path = '',
): void {
  if (findings.some(({ type }) => blocking.has(type))) {
    findings.push(rulesNotChecked);
    return;
  }
  new RuleCheck(findings, warnings).check(place, value, { old, nearest: { value, old } }, path);
}

interface Past {
  /** Undefined: there was none, or nobody can tell. */
  readonly old: Json | undefined;
  /** The innermost value around, or this one, of which it can be told. */
  readonly nearest: { readonly value: Json; readonly old: Json | undefined };
}

class RuleCheck {
  readonly #findings: FieldError[];
  readonly #warnings: string[];
  #budget = BUDGET;

  constructor(findings: FieldError[], warnings: string[]) {
    this.#findings = findings;
    this.#warnings = warnings;
  }

  check(place: RuledPlace, value: Json, past: Past, path: string): void {
    if (value === null) return;
    if (place.rules.length > 0) this.#checkPlace(place, value, past, path);
    if (Array.isArray(value)) {
      if (place.items === undefined) return;
      const before = oldItems(place.schema, past.old);
      for (const [position, item] of (value as Json[]).entries()) {
        this.#checkPart(place.items, item, before(item), past, `${path}[${position}]`);
      }
    } else if (isObject(value)) {
      for (const [name, part] of Object.entries(value)) {
        const field = place.properties.get(name);
        const below = field ?? place.values;
        if (below === undefined) continue;
        const at = field === undefined ? `${path}[${name}]` : path === '' ? name : `${path}.${name}`;
        this.#checkPart(below, part, oldField(past.old, name), past, at);
      }
    }
  }

  #checkPart(place: RuledPlace, value: Json, old: Json | undefined, { nearest }: Past, path: string): void {
    if (this.#budget < 0) return;
    this.check(place, value, { old, nearest: old === undefined ? nearest : { value, old } }, path);
  }

  #checkPlace({ schema, declaration, rules }: RuledPlace, value: Json, { old, nearest }: Past, path: string): void {
    const type = schema.type ?? '';
    const refuse = (detail: string): void => {
      this.#findings.push(invalidValue(path || '<nil>', type, detail));
    };
    const self = fromJson(value, declaration);
    const before = old === undefined || old === null ? undefined : fromJson(old, declaration);
    for (const one of rules) {
      const { rule, condition, isTransition } = one;
      if (isTransition && before === undefined && rule.optionalOldSelf !== true) continue;
      if ('refusal' in condition) {
        refuse(`rule compile error: ${condition.refusal}`);
        continue;
      }
      const oldSelf = rule.optionalOldSelf === true ? new Optional(before) : before;
      const variables = oldSelf === undefined ? { self } : { self, oldSelf };
      const outcome = condition.program.evaluate(variables);
      this.#budget -= outcome.cost;
      if (this.#budget < 0) {
        refuse('validation failed due to running out of cost budget, no further validation rules will be run');
        return;
      }
      if ('failure' in outcome) {
        refuse(failureText(outcome.failure, outcome.costExceeded, shortText(rule)));
        if (!outcome.costExceeded) continue;
        this.#budget = -1;
        return;
      }
      if (outcome.value === true) continue;
      const { field } = one;
      const at = path === '' || field === '' ? path + field : `${path}.${field}`;
      const finding = findingOf(rule, at || '<nil>', type, this.#messageOf(one, variables));
      const wasSo = !isTransition && nearest.old !== undefined && jsonEqual(nearest.old, nearest.value);
      if (wasSo) this.#warnings.push(fieldErrorText(finding));
      else this.#findings.push(finding);
    }
  }

  #messageOf({ rule, message }: CompiledRule, variables: Readonly<Record<string, Value>>): string {
    const plain = rule.message ? shortText(rule) : `failed rule: ${shortText(rule)}`;
    if (message === undefined || 'refusal' in message) return plain;
    const outcome = message.program.evaluate(variables);
    this.#budget -= outcome.cost;
    if ('failure' in outcome || typeof outcome.value !== 'string') return plain;
    const text = outcome.value.trim();
    return text === '' || text.includes('\n') || Buffer.byteLength(text) > MESSAGE_BYTES_MAX ? plain : text;
  }
}

function shortText({ rule, message }: ValidationRule): string {
  return (message || rule).trim();
}

function failureText(failure: string, costExceeded: boolean, rule: string): string {
  if (costExceeded) {
    return `'${failure}': no further validation rules will be run due to call cost exceeds limit for rule: ${rule}`;
  }
  if (failure.startsWith('no such overload')) {
    return `'${failure}': call arguments did not match a supported operator, function or macro signature for rule: ${rule}`;
  }
  return `${failure} evaluating rule: ${rule}`;
}

function findingOf({ reason }: ValidationRule, path: string, type: string, detail: string): FieldError {
  switch (reason) {
    case 'FieldValueForbidden':
      return forbiddenField(path, detail);
    case 'FieldValueRequired':
      return required(path, detail);
    case 'FieldValueDuplicate':
      return duplicate(path, type);
    default:
      return invalidValue(path, type, detail);
  }
}
