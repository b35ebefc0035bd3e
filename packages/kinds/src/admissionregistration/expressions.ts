// Expressions of admission policies and webhooks are compiled when they are written, so that a client learns at once what is
// wrong with them.
import {
  type AuditAnnotation,
  internalFieldError,
  type MatchCondition,
  type Validation,
  type Variable,
} from '@wherry/api';
import { admissionEnvironment, BOOL, compileTo, DYN, type Environment, NULL, STRING, type Type } from '@wherry/cel';
import { type Findings, invalid } from '../validation/errors.ts';

/** The types of a policy's variables, as far as they are known. */
export type VariableTypes = ReadonlyMap<string, Type>;

export interface PolicyExpressions {
  readonly hasParams: boolean;
  readonly variables: VariableTypes | undefined;
}

/** Adds what is wrong with an expression; `wanted` empty takes any type. @returns the type it comes to */
function checkExpression(
  findings: Findings,
  environment: Environment,
  source: string,
  wanted: readonly Type[],
  path: string,
): Type {
  const compiled = compileTo(environment, source, wanted);
  if ('program' in compiled) return compiled.program.type;
  const { refusal, issues } = compiled;
  findings.push(issues === undefined ? internalFieldError(path, refusal) : invalid(path, source, refusal));
  return DYN;
}

function policyEnvironment({ hasParams, variables }: PolicyExpressions, authorizer: boolean): Environment {
  return admissionEnvironment({ ...(hasParams ? { params: DYN } : {}), authorizer, variables });
}

/** A variable sees those before it. */
export function checkVariableExpression(
  findings: Findings,
  { expression }: Variable,
  context: PolicyExpressions,
  path: string,
): Type {
  return checkExpression(findings, policyEnvironment(context, true), expression, [], path);
}

export function checkValidationExpression(
  findings: Findings,
  { expression }: Validation,
  context: PolicyExpressions,
  path: string,
): void {
  checkExpression(findings, policyEnvironment(context, true), expression, [BOOL], path);
}

export function checkMessageExpression(
  findings: Findings,
  messageExpression: string,
  context: PolicyExpressions,
  path: string,
): void {
  checkExpression(findings, policyEnvironment(context, false), messageExpression, [STRING], path);
}

export function checkAnnotationExpression(
  findings: Findings,
  { valueExpression }: AuditAnnotation,
  context: PolicyExpressions,
  path: string,
): void {
  checkExpression(findings, policyEnvironment(context, true), valueExpression, [STRING, NULL], path);
}

export function checkMutationExpression(
  findings: Findings,
  expression: string,
  made: Type,
  { hasParams, variables }: PolicyExpressions,
  path: string,
): void {
  const known = { ...(hasParams ? { params: DYN } : {}), authorizer: true, variables };
  checkExpression(findings, admissionEnvironment({ ...known, isMutation: true }), expression, [made], path);
}

/** Conditions come before a policy's variables. */
export function checkConditionExpression(
  findings: Findings,
  { expression }: MatchCondition,
  hasParams: boolean,
  path: string,
): void {
  const environment = admissionEnvironment({ ...(hasParams ? { params: DYN } : {}), authorizer: true });
  checkExpression(findings, environment, expression, [BOOL], path);
}
