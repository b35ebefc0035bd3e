// Compiles the CEL expressions of admission policies and webhooks on write, so that errors reach their author at once.
// Upstream: pkg/apis/admissionregistration/validation/validation.go, validateCELCondition.

import { internalFieldError } from '@wherry/api';
import {
  type AdmissionVariables,
  admissionEnvironment,
  BOOL,
  compileTo,
  DYN,
  NULL,
  STRING,
  type Type,
} from '@wherry/cel';
import { type ErrorList, forbidden, invalid } from '../validation/errors.ts';
import { EXPRESSIONS_SIZE_MAX, expressionSize, expressionsTooLarge } from '../validation/expression-size.ts';

/** The types of the policy's variables that are compiled so far. */
export type VariableTypes = ReadonlyMap<string, Type>;

export interface PolicyExpressions {
  readonly hasParams: boolean;
  readonly variables: VariableTypes | undefined;
}

/** What an expression must evaluate to, and how its environment differs from the usual one. */
export interface ExpressionUse extends Pick<AdmissionVariables, 'authorizer' | 'isMutation'> {
  /** Empty accepts any type. */
  readonly resultTypes: readonly Type[];
}

export const expressionUses = {
  variable: { resultTypes: [] },
  condition: { resultTypes: [BOOL] },
  message: { resultTypes: [STRING], authorizer: false },
  auditAnnotation: { resultTypes: [STRING, NULL] },
} satisfies Readonly<Record<string, ExpressionUse>>;

/** The size of the expressions compiled so far, by the errors of their object. */
const compiledSizes = new WeakMap<ErrorList, number>();

/** Returns the expression's type, or dyn after an error. */
export function validateExpression(
  errors: ErrorList,
  source: string,
  { resultTypes, ...differences }: ExpressionUse,
  { hasParams, variables }: PolicyExpressions,
  path: string,
): Type {
  const size = (compiledSizes.get(errors) ?? 0) + expressionSize(source);
  compiledSizes.set(errors, size);
  if (size > EXPRESSIONS_SIZE_MAX) {
    errors.push(forbidden(path, expressionsTooLarge));
    return DYN;
  }
  const declared = { ...(hasParams && { params: DYN }), variables, authorizer: true, ...differences };
  const compiled = compileTo(admissionEnvironment(declared), source, resultTypes);
  if ('program' in compiled) {
    return compiled.program.type;
  }
  const { error, issues } = compiled;
  errors.push(issues === undefined ? internalFieldError(path, error) : invalid(path, source, error));
  return DYN;
}
