// Which Services and budgets select the pods of which workloads.
import {
  type ApiObject,
  type LabelSelector,
  type Labels,
  labelSelectorMatches,
  type PodDisruptionBudget,
  type Service,
  type StatefulSet,
} from '@wherry/api';
import { templateOf } from './pod-templates.ts';

/** No application on the lab's nodes has this many ordinals. */
const ORDINALS_MAX = 1_000;

export const isBudget = (object: ApiObject): object is PodDisruptionBudget => object.kind === 'PodDisruptionBudget';

export const isService = (object: ApiObject): object is Service =>
  object.kind === 'Service' && object.apiVersion === 'v1';

/** Whether the selector matches a pod of the workload, in whatever namespace. */
export function matchesPodsOf(selector: LabelSelector | undefined, workload: ApiObject): boolean {
  return podLabelsOf(workload).some((labels) => labelSelectorMatches(selector, labels));
}

export function selects(service: Service, workload: ApiObject): boolean {
  const matchLabels = service.spec?.selector ?? {};
  const isNear = service.metadata?.namespace === workload.metadata?.namespace;
  return isNear && Object.keys(matchLabels).length > 0 && matchesPodsOf({ matchLabels }, workload);
}

export function covers(budget: PodDisruptionBudget, workload: ApiObject): boolean {
  const isNear = budget.metadata?.namespace === workload.metadata?.namespace;
  return isNear && matchesPodsOf(budget.spec?.selector ?? undefined, workload);
}

/** The budgets, and the Services with a selector, that select no pod of any workload. */
export function selectingNoPod(objects: readonly ApiObject[]): readonly ApiObject[] {
  return objects.filter((object) => {
    if (isBudget(object)) {
      return !objects.some((each) => covers(object, each));
    }
    const hasSelector = isService(object) && Object.keys(object.spec?.selector ?? {}).length > 0;
    return hasSelector && !objects.some((each) => selects(object, each));
  });
}

/** The pods of a StatefulSet also have labels with their names and numbers. */
function podLabelsOf(workload: ApiObject): readonly Labels[] {
  const template = templateOf(workload);
  if (template === undefined) {
    return [];
  }
  const labels = template.metadata?.labels ?? {};
  if (workload.kind !== 'StatefulSet') {
    return [labels];
  }
  const { replicas, ordinals } = (workload as StatefulSet).spec ?? {};
  return Array.from({ length: Math.min(replicas || 1, ORDINALS_MAX) }, (_, index) => {
    const ordinal = String(index + (ordinals?.start ?? 0));
    const name = `${workload.metadata?.name}-${ordinal}`;
    return { ...labels, 'statefulset.kubernetes.io/pod-name': name, 'apps.kubernetes.io/pod-index': ordinal };
  });
}
