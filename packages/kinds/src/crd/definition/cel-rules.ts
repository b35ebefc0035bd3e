// Validates the CEL rules (x-kubernetes-validations) of a CRD: their fields, their compilation and their estimated
// cost.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go,
// ValidateCustomResourceDefinitionOpenAPISchema.
import type { JSONSchemaProps, ValidationRule } from '@wherry/api';
import { type Compiled, type Declaration, estimateCost, sizeMaxAt, type Type } from '@wherry/cel';
import { type ErrorList, forbidden, internal, invalid, notSupported, required } from '../../validation/errors.ts';
import { type CompiledRule, compileRules } from '../schema/cel-compilation.ts';
import { fieldPathIn } from '../schema/field-path.ts';

const KEYWORD = 'x-kubernetes-validations';
const reasons = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'];
const lineBreak = /[\n\r]/;

export function validateRuleFields(errors: ErrorList, schema: JSONSchemaProps, path: string): void {
  for (const [index, rule] of (schema[KEYWORD] ?? []).entries()) {
    const at = `${path}.${KEYWORD}[${index}]`;
    validateMessage(errors, rule, at);
    const { reason, fieldPath = '' } = rule;
    if (reason !== undefined && !reasons.includes(reason)) {
      errors.push(notSupported(`${at}.reason`, reason, reasons));
    }
    if (fieldPath === '') {
      continue;
    }
    const problems = [
      ...(fieldPath.trim() === '' ? ['must be non-empty if specified'] : []),
      ...(lineBreak.test(fieldPath) ? ['must not contain line breaks'] : []),
      ...(fieldPathIn(schema, fieldPath) === undefined ? ['must be a valid path'] : []),
    ];
    for (const problem of problems) {
      errors.push(invalid(`${at}.fieldPath`, fieldPath, problem));
    }
  }
}

function validateMessage(
  errors: ErrorList,
  { rule, message = '', messageExpression = '' }: ValidationRule,
  at: string,
) {
  const text = message.trim();
  if (rule.trim() === '') {
    errors.push(required(`${at}.rule`, 'rule is not specified'));
  } else if (message !== '' && text === '') {
    errors.push(invalid(`${at}.message`, message, 'must be non-empty if specified'));
  } else if (lineBreak.test(text)) {
    errors.push(invalid(`${at}.message`, message, 'must not contain line breaks'));
  } else if (lineBreak.test(rule.trim()) && text === '') {
    errors.push(required(`${at}.message`, 'message must be specified if rule contains line breaks'));
  }
  if (messageExpression !== '' && messageExpression.trim() === '') {
    errors.push(required(`${at}.messageExpression`, 'messageExpression must be non-empty if specified'));
  }
}

/** Limits on the estimated cost of one expression and of all in a schema, in CEL cost units. */
const EXPRESSION_COST_MAX = 10_000_000;
const SCHEMA_COST_MAX = 100_000_000;
const REQUEST_BYTES_MAX = 3 * 1024 * 1024;
const COSTLIEST_REPORTED = 4;

/** @param errors the schema's errors so far: rules are not compiled at a node with an error at or below it */
export function validateExpressions(errors: ErrorList, schema: JSONSchemaProps, path: string): void {
  const validate = new ExpressionValidator(errors);
  validate.walk(schema, path, { isRoot: true, count: 1, uncorrelated: undefined });
  validate.validateTotal(path);
}

interface NodeContext {
  readonly isRoot: boolean;
  /** The cardinality: how often this node can occur in one object. Undefined if only the request size bounds it. */
  readonly count: number | undefined;
  /** The path of the outermost enclosing list whose items cannot be correlated with their old versions. */
  readonly uncorrelated: string | undefined;
}

class ExpressionValidator {
  readonly #errors: ErrorList;
  readonly #invalidPaths: readonly string[];
  readonly #costs: { readonly path: string; readonly cost: number }[] = [];

  constructor(errors: ErrorList) {
    this.#errors = errors;
    this.#invalidPaths = errors.map(({ field }) => field);
  }

  walk(schema: JSONSchemaProps, path: string, context: NodeContext): void {
    const { properties = {}, additionalProperties, items } = schema;
    for (const [name, property] of Object.entries(properties)) {
      this.walk(property, `${path}.properties[${name}]`, { ...context, isRoot: false });
    }
    if (typeof additionalProperties === 'object') {
      const count = product(context.count, schema.maxProperties);
      this.walk(additionalProperties, `${path}.additionalProperties`, { ...context, isRoot: false, count });
    }
    if (items !== undefined && !Array.isArray(items)) {
      const isKeyed = schema['x-kubernetes-list-type'] === 'map';
      const uncorrelated = context.uncorrelated ?? (isKeyed ? undefined : path);
      const count = product(context.count, schema.maxItems);
      this.walk(items as JSONSchemaProps, `${path}.items`, { isRoot: false, count, uncorrelated });
    }
    if ((schema[KEYWORD] ?? []).length > 0 && !this.#invalidPaths.some((invalidPath) => invalidPath.startsWith(path))) {
      this.#validateNode(schema, `${path}.${KEYWORD}`, context);
    }
  }

  validateTotal(path: string): void {
    const total = this.#costs.reduce((sum, { cost }) => sum + cost, 0);
    if (total <= SCHEMA_COST_MAX) {
      return;
    }
    const costly = this.#costs.filter(({ cost }) => cost >= SCHEMA_COST_MAX / 100).sort((a, b) => b.cost - a.cost);
    const detail = 'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema';
    for (const { path: at } of costly.slice(0, COSTLIEST_REPORTED)) {
      this.#errors.push(forbidden(at, detail));
    }
    const subject = `${KEYWORD} estimated rule cost total for entire OpenAPIv3 schema`;
    this.#errors.push(forbidden(path, costText(subject, total, SCHEMA_COST_MAX)));
  }

  #validateNode(schema: JSONSchemaProps, path: string, { isRoot, count, uncorrelated }: NodeContext): void {
    const compiled = compileRules(schema, isRoot);
    if (compiled === undefined) {
      const detail = `internal error: failed to construct type information for ${KEYWORD} rules: unable to convert structural schema to CEL declarations`;
      this.#errors.push(internal(path, detail));
      return;
    }
    const { declaration, rules } = compiled;
    const countMax = count ?? Math.floor(REQUEST_BYTES_MAX / (declaration.jsonSizeMin + 1));
    for (const [index, compiledRule] of rules.entries()) {
      const at = `${path}[${index}]`;
      const problem = typeProblem(compiledRule.condition, 'bool', 'cel expression must evaluate to a bool', '');
      if (problem === undefined) {
        this.#validateCost(`${at}.rule`, 'rule', compiledRule.condition, declaration, countMax);
        if (compiledRule.message !== undefined) {
          this.#validateMessage(`${at}.messageExpression`, compiledRule, compiledRule.message, declaration);
        }
      } else {
        this.#errors.push(invalid(`${at}.rule`, asGoStruct(compiledRule.rule), problem));
      }
      this.#validateOldSelf(at, compiledRule, uncorrelated);
    }
  }

  #validateMessage(path: string, { rule }: CompiledRule, message: Compiled, declaration: Declaration): void {
    const wrongTypeMessage = 'messageExpression must evaluate to a string';
    const problem = typeProblem(message, 'string', wrongTypeMessage, 'messageExpression ');
    if (problem === undefined) {
      this.#validateCost(path, 'messageExpression', message, declaration, 1);
    } else {
      this.#errors.push(invalid(path, asGoStruct(rule), problem));
    }
  }

  #validateOldSelf(at: string, { rule, isTransition }: CompiledRule, uncorrelated: string | undefined): void {
    if (isTransition && uncorrelated !== undefined) {
      const detail = `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelated}`;
      this.#errors.push(invalid(`${at}.rule`, rule.rule, detail));
    }
    if (isTransition || rule.optionalOldSelf === undefined) {
      return;
    }
    const detail = 'may not be set if oldSelf is not used in rule';
    this.#errors.push(invalid(`${at}.optionalOldSelf`, rule.optionalOldSelf, detail));
  }

  #validateCost(path: string, subject: string, compiled: Compiled, declaration: Declaration, times: number): void {
    if ('error' in compiled) {
      return;
    }
    const cost = estimateCost(compiled.program.checked, (part) => sizeMaxAt(declaration, part)).max * times;
    this.#costs.push({ path, cost });
    if (cost <= EXPRESSION_COST_MAX) {
      return;
    }
    this.#errors.push(forbidden(path, costText(`estimated ${subject} cost`, cost, EXPRESSION_COST_MAX)));
  }
}

function product(count: number | undefined, sizeMax: number | bigint | undefined): number | undefined {
  return count === undefined || sizeMax === undefined ? undefined : count * Math.max(0, Number(sizeMax));
}

function typeProblem(
  compiled: Compiled,
  kind: Type['kind'],
  wrongTypeMessage: string,
  name: string,
): string | undefined {
  if ('error' in compiled) {
    return name + compiled.error;
  }
  return compiled.program.type.kind === kind ? undefined : wrongTypeMessage;
}

/** The rule as upstream prints it in an error: Go field names, with zero values. */
function asGoStruct(rule: ValidationRule): object {
  return {
    Rule: rule.rule,
    Message: rule.message ?? '',
    MessageExpression: rule.messageExpression ?? '',
    Reason: rule.reason ?? null,
    FieldPath: rule.fieldPath ?? '',
    OptionalOldSelf: rule.optionalOldSelf ?? null,
  };
}

function costText(subject: string, cost: number, costMax: number): string {
  const factor = cost / costMax;
  const times = factor > 100 ? 'more than 100x' : `${factor.toFixed(factor < 1.5 ? 6 : 1)}x`;
  return `${subject} exceeds budget by factor of ${times} (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`;
}
