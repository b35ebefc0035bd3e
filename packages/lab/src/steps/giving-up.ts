// What a step says when it has waited in vain.
import type { ApiObject } from '@wherry/api';
import type { Step } from '../experiments/experiment.ts';
import { rowOf } from './conditions.ts';
import { NOT_WITHIN } from './polling.ts';

const EXCERPT_CHARACTERS_MAX = 500;

/** Whether a step's problem is that its time, or that of its command, has run out. */
export const hasGivenUp = (problem: string): boolean =>
  problem.startsWith(NOT_WITHIN) ||
  /timed out|timeout reached|deadline exceeded|exceeded its progress deadline/.test(problem);

/**
 * The pods and sets that may explain why a step has waited in vain.
 * @returns undefined if it waits for something that does not depend on pods
 */
export function concernOf(step: Step, labNamespace: string): ((object: ApiObject) => boolean) | undefined {
  if (step.kind === 'run') {
    return ({ metadata }) => metadata?.namespace !== labNamespace;
  }
  if (step.kind !== 'until') {
    return undefined;
  }
  const { dependsOn } = rowOf(step.condition);
  return dependsOn && ((object) => dependsOn(object, step.condition, labNamespace));
}

/** The end of a command's output, and its first error if that came earlier. */
export function excerptOf(output: string): string {
  const end = output.trim().slice(-EXCERPT_CHARACTERS_MAX);
  const [error] = /^(error\b|the .* is invalid).*/im.exec(output) ?? [];
  return error === undefined || end.includes(error) ? end : `${error.slice(0, EXCERPT_CHARACTERS_MAX)}\n…${end}`;
}
