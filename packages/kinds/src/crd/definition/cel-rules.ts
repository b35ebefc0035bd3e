// Rules of schemas (x-kubernetes-validations): what they say, whether their expressions can be right, and what they can cost.
import type { JSONSchemaProps, ValidationRule } from '@wherry/api';
import { type Compiled, type Declaration, estimateCost, sizeMaxAt, type Type } from '@wherry/cel';
import { type Findings, forbidden, internal, invalid, notSupported, required } from '../../validation/errors.ts';
import { type CompiledRule, compileRules } from '../schema/cel-compilation.ts';
import { fieldPathIn } from '../schema/field-path.ts';

const word = 'x-kubernetes-validations';
const reasons = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'];
const lineBreak = /[\n\r]/;

export function checkRuleWords(findings: Findings, schema: JSONSchemaProps, path: string): void {
  for (const [index, rule] of (schema[word] ?? []).entries()) {
    const at = `${path}.${word}[${index}]`;
    checkMessage(findings, rule, at);
    const { reason, fieldPath = '' } = rule;
    if (reason !== undefined && !reasons.includes(reason)) {
      findings.push(notSupported(`${at}.reason`, reason, reasons));
    }
    if (fieldPath === '') continue;
    const problems = [
      ...(fieldPath.trim() === '' ? ['must be non-empty if specified'] : []),
      ...(lineBreak.test(fieldPath) ? ['must not contain line breaks'] : []),
      ...(fieldPathIn(schema, fieldPath) === undefined ? ['must be a valid path'] : []),
    ];
    for (const problem of problems) findings.push(invalid(`${at}.fieldPath`, fieldPath, problem));
  }
}

function checkMessage(findings: Findings, { rule, message = '', messageExpression = '' }: ValidationRule, at: string) {
  const text = message.trim();
  if (rule.trim() === '') findings.push(required(`${at}.rule`, 'rule is not specified'));
  else if (message !== '' && text === '') {
    findings.push(invalid(`${at}.message`, message, 'must be non-empty if specified'));
  } else if (lineBreak.test(text)) {
    findings.push(invalid(`${at}.message`, message, 'must not contain line breaks'));
  } else if (lineBreak.test(rule.trim()) && text === '') {
    findings.push(required(`${at}.message`, 'message must be specified if rule contains line breaks'));
  }
  if (messageExpression !== '' && messageExpression.trim() === '') {
    findings.push(required(`${at}.messageExpression`, 'messageExpression must be non-empty if specified'));
  }
}

/** What one expression can cost at most, and all of a schema together, in the units of expressions. */
const EXPRESSION_COST_MAX = 10_000_000;
const SCHEMA_COST_MAX = 100_000_000;
const REQUEST_BYTES_MAX = 3 * 1024 * 1024;
const COSTLY_TOLD = 4;

/** @param findings of the schema so far: expressions are only looked at where the schema around them is good */
export function checkExpressions(findings: Findings, schema: JSONSchemaProps, path: string): void {
  const check = new ExpressionCheck(findings);
  check.walk(schema, path, { isRoot: true, count: 1, uncorrelated: undefined });
  check.checkTotal(path);
}

interface Surroundings {
  readonly isRoot: boolean;
  /** How many such values an object can have; undefined: as many as fit into a request. */
  readonly count: number | undefined;
  /** The outermost list around whose items cannot be told from what they were. */
  readonly uncorrelated: string | undefined;
}

class ExpressionCheck {
  readonly #findings: Findings;
  readonly #badPlaces: readonly string[];
  readonly #costs: { readonly path: string; readonly cost: number }[] = [];

  constructor(findings: Findings) {
    this.#findings = findings;
    this.#badPlaces = findings.map(({ field }) => field);
  }

  walk(schema: JSONSchemaProps, path: string, around: Surroundings): void {
    const { properties = {}, additionalProperties, items } = schema;
    for (const [name, property] of Object.entries(properties)) {
      this.walk(property, `${path}.properties[${name}]`, { ...around, isRoot: false });
    }
    if (typeof additionalProperties === 'object') {
      const count = product(around.count, schema.maxProperties);
      this.walk(additionalProperties, `${path}.additionalProperties`, { ...around, isRoot: false, count });
    }
    if (items !== undefined && !Array.isArray(items)) {
      const isKeyed = schema['x-kubernetes-list-type'] === 'map';
      const uncorrelated = around.uncorrelated ?? (isKeyed ? undefined : path);
      const count = product(around.count, schema.maxItems);
      this.walk(items as JSONSchemaProps, `${path}.items`, { isRoot: false, count, uncorrelated });
    }
    if ((schema[word] ?? []).length > 0 && !this.#badPlaces.some((place) => place.startsWith(path))) {
      this.#checkPlace(schema, `${path}.${word}`, around);
    }
  }

  checkTotal(path: string): void {
    const total = this.#costs.reduce((sum, { cost }) => sum + cost, 0);
    if (total <= SCHEMA_COST_MAX) return;
    const costly = this.#costs.filter(({ cost }) => cost >= SCHEMA_COST_MAX / 100).sort((a, b) => b.cost - a.cost);
    const detail = 'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema';
    for (const { path: at } of costly.slice(0, COSTLY_TOLD)) this.#findings.push(forbidden(at, detail));
    const what = `${word} estimated rule cost total for entire OpenAPIv3 schema`;
    this.#findings.push(forbidden(path, costText(what, total, SCHEMA_COST_MAX)));
  }

  #checkPlace(schema: JSONSchemaProps, path: string, { isRoot, count, uncorrelated }: Surroundings): void {
    const compiled = compileRules(schema, isRoot);
    if (compiled === undefined) {
      const detail = `internal error: failed to construct type information for ${word} rules: unable to convert structural schema to CEL declarations`;
      this.#findings.push(internal(path, detail));
      return;
    }
    const { declaration, rules } = compiled;
    const countMax = count ?? Math.floor(REQUEST_BYTES_MAX / (declaration.jsonSizeMin + 1));
    for (const [index, one] of rules.entries()) {
      const at = `${path}[${index}]`;
      this.#checkCost(`${at}.rule`, 'rule', one.condition, declaration, countMax);
      const problem = typeProblem(one.condition, 'bool', 'cel expression must evaluate to a bool', '');
      if (problem !== undefined) this.#findings.push(invalid(`${at}.rule`, inFull(one.rule), problem));
      if (one.message !== undefined) this.#checkMessage(`${at}.messageExpression`, one, one.message, declaration);
      this.#checkOld(at, one, uncorrelated);
    }
  }

  #checkMessage(path: string, { rule }: CompiledRule, message: Compiled, declaration: Declaration): void {
    const mustBe = 'messageExpression must evaluate to a string';
    const problem = typeProblem(message, 'string', mustBe, 'messageExpression ');
    if (problem === undefined) this.#checkCost(path, 'messageExpression', message, declaration, 1);
    else this.#findings.push(invalid(path, inFull(rule), problem));
  }

  #checkOld(at: string, { rule, isTransition }: CompiledRule, uncorrelated: string | undefined): void {
    if (isTransition && uncorrelated !== undefined) {
      const detail = `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelated}`;
      this.#findings.push(invalid(`${at}.rule`, rule.rule, detail));
    }
    if (isTransition || rule.optionalOldSelf === undefined) return;
    const detail = 'may not be set if oldSelf is not used in rule';
    this.#findings.push(invalid(`${at}.optionalOldSelf`, rule.optionalOldSelf, detail));
  }

  #checkCost(path: string, what: string, compiled: Compiled, declaration: Declaration, times: number): void {
    if ('refusal' in compiled) return;
    const cost = estimateCost(compiled.program.checked, (part) => sizeMaxAt(declaration, part)).max * times;
    this.#costs.push({ path, cost });
    if (cost <= EXPRESSION_COST_MAX) return;
    this.#findings.push(forbidden(path, costText(`estimated ${what} cost`, cost, EXPRESSION_COST_MAX)));
  }
}

function product(count: number | undefined, sizeMax: number | bigint | undefined): number | undefined {
  return count === undefined || sizeMax === undefined ? undefined : count * Math.max(0, Number(sizeMax));
}

function typeProblem(compiled: Compiled, kind: Type['kind'], mustBe: string, name: string): string | undefined {
  if ('refusal' in compiled) return name + compiled.refusal;
  return compiled.program.type.kind === kind ? undefined : mustBe;
}

/** A rule as upstream repeats it: with what it does not say. */
function inFull(rule: ValidationRule): object {
  return {
    Rule: rule.rule,
    Message: rule.message ?? '',
    MessageExpression: rule.messageExpression ?? '',
    Reason: rule.reason ?? null,
    FieldPath: rule.fieldPath ?? '',
    OptionalOldSelf: rule.optionalOldSelf ?? null,
  };
}

function costText(what: string, cost: number, costMax: number): string {
  const factor = cost / costMax;
  const times = factor > 100 ? 'more than 100x' : `${factor.toFixed(factor < 1.5 ? 6 : 1)}x`;
  return `${what} exceeds budget by factor of ${times} (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`;
}
