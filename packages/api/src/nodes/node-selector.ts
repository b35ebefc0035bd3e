// Matches nodes against node selectors and required node affinity.
// Upstream: k8s.io/component-helpers/scheduling/corev1/nodeaffinity/nodeaffinity.go.

import { messageOf, ownValue } from '@wherry/formats';
import type { Node, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm, Pod } from '../generated/types.ts';
import { checkRequirement, type LabelOperator, type Labels, requirementMatches } from '../selectors/label-selector.ts';

const operators: Readonly<Record<string, LabelOperator>> = {
  In: 'in',
  NotIn: 'notin',
  Exists: 'exists',
  DoesNotExist: '!',
  Gt: 'gt',
  Lt: 'lt',
};

/** Terms are ORed. A selector without terms, and an empty term, match nothing. */
export function nodeSelectorMatches(selector: NodeSelector, node: Node): boolean {
  return selector.nodeSelectorTerms.some((term) => nodeSelectorTermMatches(term, node));
}

export function nodeSelectorTermMatches(term: NodeSelectorTerm, node: Node): boolean {
  const expressions = term.matchExpressions ?? [];
  const fields = term.matchFields ?? [];
  if (expressions.length === 0 && fields.length === 0) {
    return false;
  }
  const fieldValues: Labels = { 'metadata.name': node.metadata?.name ?? '' };
  return (
    expressions.every((requirement) => matches(requirement, node.metadata?.labels)) &&
    fields.every((requirement) => matches(requirement, fieldValues))
  );
}

/** What keeps upstream from parsing a term. The API server refuses the same in a pod. */
export function nodeSelectorTermProblems({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm): string[] {
  const problems: string[] = [];
  for (const [index, { key, operator, values = [] }] of matchExpressions.entries()) {
    const labelOperator = ownValue(operators, operator);
    try {
      if (labelOperator === undefined) {
        throw new Error(`operator: Unsupported value: "${operator}"`);
      }
      checkRequirement({ key, operator: labelOperator, values });
    } catch (error) {
      problems.push(`matchExpressions[${index}].${messageOf(error)}`);
    }
  }
  for (const [index, { operator, values = [] }] of matchFields.entries()) {
    const path = `matchFields[${index}]`;
    if (operator !== 'In' && operator !== 'NotIn') {
      problems.push(`${path}.operator: Unsupported value: "${operator}"`);
    } else if (values.length !== 1) {
      problems.push(`${path}.values: must have one element`);
    }
  }
  return problems;
}

/** Whether the node satisfies both the pod's nodeSelector and its required node affinity. */
export function nodeSuitsPod(pod: Pod, node: Node): boolean {
  const labels = node.metadata?.labels ?? {};
  for (const [key, value] of Object.entries(pod.spec?.nodeSelector ?? {})) {
    if (labels[key] !== value) {
      return false;
    }
  }
  const required = pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return required === undefined || nodeSelectorMatches(required, node);
}

function matches({ key, operator, values }: NodeSelectorRequirement, labels: Labels | undefined): boolean {
  const labelOperator = ownValue(operators, operator);
  return (
    labelOperator !== undefined && requirementMatches({ key, operator: labelOperator, values: values ?? [] }, labels)
  );
}
