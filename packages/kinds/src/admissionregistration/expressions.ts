// Compiles the CEL expressions of admission policies and webhooks on write, so that errors reach their author at once.
// Upstream: pkg/apis/admissionregistration/validation/validation.go, validateCELCondition.
import {
  type AuditAnnotation,
  internalFieldError,
  type MatchCondition,
  type Validation,
  type Variable,
} from '@wherry/api';
import { admissionEnvironment, BOOL, compileTo, DYN, type Environment, NULL, STRING, type Type } from '@wherry/cel';
import { type ErrorList, invalid } from '../validation/errors.ts';

/** The types of the policy's variables that are compiled so far. */
export type VariableTypes = ReadonlyMap<string, Type>;

export interface PolicyExpressions {
  readonly hasParams: boolean;
  readonly variables: VariableTypes | undefined;
}

/** Returns the expression's type, or dyn after an error. An empty `expected` accepts any type. */
function validateExpression(
  errors: ErrorList,
  environment: Environment,
  source: string,
  expected: readonly Type[],
  path: string,
): Type {
  const compiled = compileTo(environment, source, expected);
  if ('program' in compiled) return compiled.program.type;
  const { refusal, issues } = compiled;
  errors.push(issues === undefined ? internalFieldError(path, refusal) : invalid(path, source, refusal));
  return DYN;
}

function policyEnvironment({ hasParams, variables }: PolicyExpressions, authorizer: boolean): Environment {
  return admissionEnvironment({ ...(hasParams ? { params: DYN } : {}), authorizer, variables });
}

/** A variable can refer to the variables before it. */
export function validateVariableExpression(
  errors: ErrorList,
  { expression }: Variable,
  context: PolicyExpressions,
  path: string,
): Type {
  return validateExpression(errors, policyEnvironment(context, true), expression, [], path);
}

export function validateValidationExpression(
  errors: ErrorList,
  { expression }: Validation,
  context: PolicyExpressions,
  path: string,
): void {
  validateExpression(errors, policyEnvironment(context, true), expression, [BOOL], path);
}

export function validateMessageExpression(
  errors: ErrorList,
  messageExpression: string,
  context: PolicyExpressions,
  path: string,
): void {
  validateExpression(errors, policyEnvironment(context, false), messageExpression, [STRING], path);
}

export function validateAnnotationExpression(
  errors: ErrorList,
  { valueExpression }: AuditAnnotation,
  context: PolicyExpressions,
  path: string,
): void {
  validateExpression(errors, policyEnvironment(context, true), valueExpression, [STRING, NULL], path);
}

export function validateMutationExpression(
  errors: ErrorList,
  expression: string,
  resultType: Type,
  { hasParams, variables }: PolicyExpressions,
  path: string,
): void {
  const declared = { ...(hasParams ? { params: DYN } : {}), authorizer: true, variables };
  validateExpression(errors, admissionEnvironment({ ...declared, isMutation: true }), expression, [resultType], path);
}

/** Match conditions are evaluated before a policy's variables, and cannot refer to them. */
export function validateConditionExpression(
  errors: ErrorList,
  { expression }: MatchCondition,
  hasParams: boolean,
  path: string,
): void {
  const environment = admissionEnvironment({ ...(hasParams ? { params: DYN } : {}), authorizer: true });
  validateExpression(errors, environment, expression, [BOOL], path);
}
