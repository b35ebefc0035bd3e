// What a step says when it has waited in vain.
import { type ApiObject, controllerOf, labelsMatch, parseLabelSelector } from '@wherry/api';
import type { Step } from '../experiments/experiment.ts';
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
  const inNamespace = (namespace: string | undefined) => (object: ApiObject) =>
    namespace === undefined ? object.metadata?.namespace !== labNamespace : object.metadata?.namespace === namespace;
  if (step.kind !== 'until') {
    return step.kind === 'run' ? inNamespace(undefined) : undefined;
  }
  const { condition } = step;
  if ('pods' in condition) {
    const selector = parseLabelSelector(condition.pods);
    const isNear = inNamespace(condition.namespace ?? 'default');
    return (object) => isNear(object) && labelsMatch(selector, object.metadata?.labels);
  }
  if ('settled' in condition) {
    return inNamespace(condition.settled);
  }
  if ('endpoints' in condition) {
    return inNamespace(condition.endpoints.split('/')[0]);
  }
  if ('workloads' in condition) {
    // Only a StatefulSet waits for a pod to go before it makes the next.
    const mayMatter = ({ metadata }: ApiObject) =>
      !metadata?.deletionTimestamp || controllerOf(metadata)?.kind === 'StatefulSet';
    return (object) => inNamespace(undefined)(object) && mayMatter(object);
  }
  const dependsOnPods = ['object', 'run', 'traffic'].some((key) => key in condition);
  return dependsOnPods ? inNamespace(undefined) : undefined;
}

/** The end of a command's output, and its first error if that came earlier. */
export function excerptOf(output: string): string {
  const end = output.trim().slice(-EXCERPT_CHARACTERS_MAX);
  const [error] = /^(error\b|the .* is invalid).*/im.exec(output) ?? [];
  return error === undefined || end.includes(error) ? end : `${error.slice(0, EXCERPT_CHARACTERS_MAX)}\n…${end}`;
}
