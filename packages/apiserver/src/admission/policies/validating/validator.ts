// Upstream: k8s.io/apiserver/pkg/admission/plugin/policy/validating/validator.go.
import { type Budget, type Match, OutOfBudget, run, type Variables } from '@wherry/cel';
import { withBudget } from '../evaluation.ts';
import type { CompiledValidation, ValidatingPolicy } from './compiled.ts';

const MESSAGE_LENGTH_MAX = 5 * 1024;

/** A validation that returned false or could not be evaluated. */
export interface ValidationFailure {
  readonly message: string;
  /** '' unless the validation sets one. */
  readonly reason: string;
  /** The index of the validation, for the audit annotation. */
  readonly index: number;
  /** The expression could not be evaluated; the policy's failurePolicy decides whether that counts. */
  readonly isError: boolean;
  /** The error was in an audit annotation, which denies the request regardless of validationActions. */
  readonly isAnnotation?: true;
}

export interface ValidationResult {
  readonly failures: readonly ValidationFailure[];
  readonly annotations: ReadonlyMap<string, string>;
}

const passed: ValidationResult = { failures: [], annotations: new Map() };

/**
 * Evaluates a policy for one request and parameter.
 * @param match the result of its match conditions
 */
export function evaluatePolicy(policy: ValidatingPolicy, match: Match, variables: Variables): ValidationResult {
  if ('failure' in match) {
    return { ...passed, failures: [failure(match.failure, 0)] };
  }
  if (!match.matches) {
    return passed;
  }
  try {
    const failures = withBudget(policy, variables, (all, budget) =>
      policy.validations.flatMap((validation, index) => evaluateValidation(validation, index, all, budget)),
    );
    return withBudget(policy, variables, (all, budget) => annotate(policy, failures, all, budget));
  } catch (error) {
    if (error instanceof OutOfBudget) {
      return { ...passed, failures: [failure(error.message, 0)] };
    }
    throw error;
  }
}

const failure = (message: string, index: number): ValidationFailure => ({ message, reason: '', index, isError: true });

function evaluateValidation(
  validation: CompiledValidation,
  index: number,
  variables: Variables,
  budget: Budget,
): readonly ValidationFailure[] {
  const result = run(validation.rule, variables, budget);
  if ('failure' in result) {
    return [failure(result.failure, index)];
  }
  if (result.value === true) {
    return [];
  }
  const { message = '', expression, reason = '' } = validation.source;
  const text =
    evaluatedMessage(validation, variables, budget) || message.trim() || `failed expression: ${expression.trim()}`;
  return [{ message: text, reason, index, isError: false }];
}

/** '' when the messageExpression fails or its result is too long or has several lines. */
function evaluatedMessage({ message }: CompiledValidation, variables: Variables, budget: Budget): string {
  const result = message === undefined ? undefined : run(message, variables, budget);
  const text = result !== undefined && 'value' in result && typeof result.value === 'string' ? result.value.trim() : '';
  return text.includes('\n') || Buffer.byteLength(text) > MESSAGE_LENGTH_MAX ? '' : text;
}

function annotate(
  policy: ValidatingPolicy,
  found: readonly ValidationFailure[],
  variables: Variables,
  budget: Budget,
): ValidationResult {
  const failures = [...found];
  const annotations = new Map<string, string>();
  for (const [index, expression] of policy.annotations.entries()) {
    const result = run(expression, variables, budget);
    if ('failure' in result) {
      failures.push({ ...failure(result.failure, index), isAnnotation: true });
    } else if (typeof result.value === 'string' && result.value.trim() !== '') {
      annotations.set(expression.key, result.value.trim());
    }
  }
  return { failures, annotations };
}
