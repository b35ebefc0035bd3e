// Evaluates the CEL rules of a schema (x-kubernetes-validations) against a value.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go.
import {
  duplicate,
  type FieldError,
  fieldErrorText,
  forbiddenField,
  invalidValue,
  type JSONSchemaProps,
  PROBLEMS_MAX,
  quote,
  required,
  type ValidationRule,
} from '@wherry/api';
import { type Declaration, fromJson, Optional, type Value } from '@wherry/cel';
import { isObject, type Json } from '@wherry/formats';
import { invalidWithoutValue } from '../../validation/errors.ts';
import { type CompiledRule, compileRules } from './cel-compilation.ts';
import { fieldPathIn } from './field-path.ts';
import { isUnchanged, oldField, oldItems } from './ratcheting.ts';

/** A schema node that has rules, or a descendant with rules. */
export interface RuleNode {
  readonly schema: JSONSchemaProps;
  readonly declaration: Declaration | undefined;
  readonly rules: readonly NodeRule[];
  readonly properties: ReadonlyMap<string, RuleNode>;
  readonly values: RuleNode | undefined;
  readonly items: RuleNode | undefined;
}

interface NodeRule extends CompiledRule {
  /** The rule's `fieldPath`, relative to the value, in the notation of error paths. */
  readonly field: string;
}

/** Compiles the rules of a schema and its descendants; undefined if there are none. */
export function compileRuleTree(schema: JSONSchemaProps, isRoot = false): RuleNode | undefined {
  const child = (inner: JSONSchemaProps | boolean | readonly JSONSchemaProps[] | undefined): RuleNode | undefined =>
    typeof inner === 'object' && !Array.isArray(inner) ? compileRuleTree(inner as JSONSchemaProps) : undefined;
  const properties = new Map<string, RuleNode>();
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    const node = compileRuleTree(property);
    if (node !== undefined) {
      properties.set(name, node);
    }
  }
  const values = child(schema.additionalProperties);
  const items = child(schema.items);
  const hasRules = (schema['x-kubernetes-validations'] ?? []).length > 0;
  if (!hasRules && properties.size === 0 && values === undefined && items === undefined) {
    return undefined;
  }
  const compiled = hasRules ? compileRules(schema, isRoot) : undefined;
  const rules = (compiled?.rules ?? []).map((rule) => ({
    ...rule,
    field: fieldPathIn(schema, rule.rule.fieldPath ?? '') ?? '',
  }));
  return { schema, declaration: compiled?.declaration, rules, properties, values, items };
}

/** The runtime cost budget for all rules of one object, in CEL cost units: about a second. */
const BUDGET = 10_000_000;
const MESSAGE_BYTES_MAX = 5 * 1024;

export const rulesNotChecked = invalidValue(
  '<nil>',
  null,
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
);
const blockingErrorTypes: ReadonlySet<FieldError['type']> = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
]);

/**
 * Appends the rules' errors. Rules may rely on types, required fields and size limits, so none is evaluated if `errors`
 * already has a violation of those.
 * @param old the value before the update, if any
 * @param warnings receives ratcheted errors: those about values that the update does not change
 */
export function validateRules(
  errors: FieldError[],
  node: RuleNode,
  value: Json,
  old?: Json,
  warnings: string[] = [],
  path = '',
): void {
  if (errors.some(({ type }) => blockingErrorTypes.has(type))) {
    errors.push(rulesNotChecked);
    return;
  }
  const nearest = { schema: node.schema, value, old };
  new RuleValidator(errors, warnings).validate(node, value, { old, nearest }, path);
}

interface Correlation {
  /** Undefined if there was no old value, or it cannot be correlated. */
  readonly old: Json | undefined;
  /** This value or its nearest ancestor that has a correlated old value. Ratcheting compares that pair, once. */
  readonly nearest: {
    readonly schema: JSONSchemaProps;
    readonly value: Json;
    readonly old: Json | undefined;
    isUnchanged?: boolean;
  };
}

class RuleValidator {
  readonly #errors: FieldError[];
  readonly #warnings: string[];
  #budget = BUDGET;

  constructor(errors: FieldError[], warnings: string[]) {
    this.#errors = errors;
    this.#warnings = warnings;
  }

  validate(node: RuleNode, value: Json, correlation: Correlation, path: string): void {
    if (value === null) {
      return;
    }
    if (node.rules.length > 0) {
      this.#validateNode(node, value, correlation, path);
    }
    if (Array.isArray(value)) {
      if (node.items === undefined) {
        return;
      }
      const before = oldItems(node.schema, correlation.old);
      for (const [position, item] of (value as Json[]).entries()) {
        this.#validateChild(node.items, item, before(item), correlation, `${path}[${position}]`);
      }
    } else if (isObject(value)) {
      for (const [name, childValue] of Object.entries(value)) {
        const field = node.properties.get(name);
        const child = field ?? node.values;
        if (child === undefined) {
          continue;
        }
        const at = field === undefined ? `${path}[${name}]` : path === '' ? name : `${path}.${name}`;
        this.#validateChild(child, childValue, oldField(correlation.old, name), correlation, at);
      }
    }
  }

  #validateChild(node: RuleNode, value: Json, old: Json | undefined, { nearest }: Correlation, path: string): void {
    if (this.#budget < 0 || this.#errors.length >= PROBLEMS_MAX) {
      return;
    }
    const nearestOfChild = old === undefined ? nearest : { schema: node.schema, value, old };
    this.validate(node, value, { old, nearest: nearestOfChild }, path);
  }

  #validateNode(
    { schema, declaration, rules }: RuleNode,
    value: Json,
    { old, nearest }: Correlation,
    path: string,
  ): void {
    const type = schema.type ?? '';
    const addError = (detail: string): void => {
      this.#errors.push(invalidValue(path || '<nil>', type, detail));
    };
    const self = fromJson(value, declaration);
    const before = old === undefined || old === null ? undefined : fromJson(old, declaration);
    for (const compiledRule of rules) {
      const { rule, condition, isTransition } = compiledRule;
      if (isTransition && before === undefined && rule.optionalOldSelf !== true) {
        continue;
      }
      if ('error' in condition) {
        addError(`rule compile error: ${condition.error}`);
        continue;
      }
      const oldSelf = rule.optionalOldSelf === true ? new Optional(before) : before;
      const variables = oldSelf === undefined ? { self } : { self, oldSelf };
      const outcome = condition.program.evaluate(variables);
      this.#budget -= outcome.cost;
      if (this.#budget < 0) {
        addError('validation failed due to running out of cost budget, no further validation rules will be run');
        return;
      }
      if ('failure' in outcome) {
        addError(failureText(outcome.failure, outcome.costExceeded, messageOrRule(rule)));
        if (!outcome.costExceeded) {
          continue;
        }
        this.#budget = -1;
        return;
      }
      if (outcome.value === true) {
        continue;
      }
      const { field } = compiledRule;
      const at = path === '' || field === '' ? path + field : `${path}.${field}`;
      // As upstream, a message sees `oldSelf` only if a rule of its node does, and never as an optional.
      const hasOldSelf = before !== undefined && rules.some((each) => each.isTransition);
      const message = this.#failureMessage(compiledRule, hasOldSelf ? { self, oldSelf: before } : { self });
      const shownPath = at || '<nil>';
      const shownValue = type === 'object' || type === 'array' ? undefined : value;
      const fieldError =
        this.#budget < 0 ? invalidValue(shownPath, type, message) : ruleError(rule, shownPath, shownValue, message);
      nearest.isUnchanged ??= isUnchanged(nearest.schema, nearest.value, nearest.old);
      if (isTransition || !nearest.isUnchanged) {
        this.#errors.push(fieldError);
      } else if (this.#warnings.length < PROBLEMS_MAX) {
        this.#warnings.push(fieldErrorText(fieldError));
      }
      if (this.#budget < 0) {
        return;
      }
    }
  }

  /** If the message's expression exceeds a cost limit, this ends the budget and says so. */
  #failureMessage({ rule, message }: CompiledRule, variables: Readonly<Record<string, Value>>): string {
    const fallback = rule.message ? messageOrRule(rule) : `failed rule: ${messageOrRule(rule)}`;
    if (message === undefined || 'error' in message) {
      return fallback;
    }
    const outcome = message.program.evaluate(variables);
    this.#budget -= outcome.cost;
    if (this.#budget < 0) {
      return 'messageExpression evaluation failed due to running out of cost budget, no further validation rules will be run';
    }
    if ('failure' in outcome && outcome.costExceeded) {
      this.#budget = -1;
      const source = quote(rule.messageExpression ?? '');
      return `no further validation rules will be run due to call cost exceeds limit for messageExpression: ${source}`;
    }
    if ('failure' in outcome || typeof outcome.value !== 'string') {
      return fallback;
    }
    const text = outcome.value.trim();
    return text === '' || text.includes('\n') || Buffer.byteLength(text) > MESSAGE_BYTES_MAX ? fallback : text;
  }
}

function messageOrRule({ rule, message }: ValidationRule): string {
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

/** @param value undefined for an object or a list, which the error does not repeat */
function ruleError({ reason }: ValidationRule, path: string, value: Json | undefined, detail: string): FieldError {
  switch (reason) {
    case 'FieldValueForbidden':
      return forbiddenField(path, detail);
    case 'FieldValueRequired':
      return required(path, detail);
    case 'FieldValueDuplicate':
      return value === undefined
        ? { type: 'FieldValueDuplicate', field: path, message: 'Duplicate value' }
        : duplicate(path, value);
    default:
      return value === undefined ? invalidWithoutValue(path, detail) : invalidValue(path, value, detail);
  }
}
