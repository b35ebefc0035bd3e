import { type Budget, type Match, OutOfBudget, run, type Variables } from '@wherry/cel';
import { withBudget } from '../evaluation.ts';
import type { CompiledValidation, ValidatingPolicy } from './compiled.ts';

const MESSAGE_LENGTH_MAX = 5 * 1024;

/** Something that a policy has against a request. */
export interface Objection {
  readonly message: string;
  /** '' unless the policy gives one. */
  readonly reason: string;
  /** Of the validation; upstream's audit log tells it. */
  readonly index: number;
  /** An expression failed: the policy's failurePolicy decides whether that counts. */
  readonly isError: boolean;
  /** It was that of an audit annotation: then the request is refused whatever the binding would do. */
  readonly isAnnotation?: true;
}

export interface Judgement {
  readonly objections: readonly Objection[];
  readonly annotations: ReadonlyMap<string, string>;
}

const nothing: Judgement = { objections: [], annotations: new Map() };

/**
 * What a policy says to a request, with one of its parameters.
 *
 * @param match what its conditions said
 */
export function judge(policy: ValidatingPolicy, match: Match, variables: Variables): Judgement {
  if ('failure' in match) return { ...nothing, objections: [failure(match.failure, 0)] };
  if (!match.matches) return nothing;
  try {
    const objections = withBudget(policy, variables, (all, budget) =>
      policy.validations.flatMap((validation, index) => object(validation, index, all, budget)),
    );
    return withBudget(policy, variables, (all, budget) => annotate(policy, objections, all, budget));
  } catch (error) {
    if (error instanceof OutOfBudget) return { ...nothing, objections: [failure(error.message, 0)] };
    throw error;
  }
}

const failure = (message: string, index: number): Objection => ({ message, reason: '', index, isError: true });

function object(
  validation: CompiledValidation,
  index: number,
  variables: Variables,
  budget: Budget,
): readonly Objection[] {
  const result = run(validation.rule, variables, budget);
  if ('failure' in result) return [failure(result.failure, index)];
  if (result.value === true) return [];
  const { message = '', expression, reason = '' } = validation.stated;
  const text =
    evaluatedMessage(validation, variables, budget) || message.trim() || `failed expression: ${expression.trim()}`;
  return [{ message: text, reason, index, isError: false }];
}

/** '' where the expression is no help: fails, is too long or has more than one line. */
function evaluatedMessage({ message }: CompiledValidation, variables: Variables, budget: Budget): string {
  const result = message === undefined ? undefined : run(message, variables, budget);
  const text = result !== undefined && 'value' in result && typeof result.value === 'string' ? result.value.trim() : '';
  return text.includes('\n') || Buffer.byteLength(text) > MESSAGE_LENGTH_MAX ? '' : text;
}

function annotate(
  policy: ValidatingPolicy,
  found: readonly Objection[],
  variables: Variables,
  budget: Budget,
): Judgement {
  const objections = [...found];
  const annotations = new Map<string, string>();
  for (const [index, expression] of policy.annotations.entries()) {
    const result = run(expression, variables, budget);
    if ('failure' in result) objections.push({ ...failure(result.failure, index), isAnnotation: true });
    else if (typeof result.value === 'string' && result.value.trim() !== '')
      annotations.set(expression.key, result.value.trim());
  }
  return { objections, annotations };
}
