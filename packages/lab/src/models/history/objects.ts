// What the models need to know of objects. None of it comes from the daemons whose decisions they judge.
import {
  type ApiObject,
  controllerOf,
  type DaemonSet,
  type Deployment,
  getCondition,
  isBeingDeleted,
  isConditionTrue,
  isPodReady,
  type Job,
  labelFilterOf,
  labelSelectorMatches,
  labelsMatch,
  type Node,
  type OwnerReference,
  type Pod,
  type PodDisruptionBudget,
  type PodTemplateSpec,
  type ReplicaSet,
  scaledValue,
  type Taint,
  tolerates,
} from '@wherry/api';
import { jsonEqual, omit } from '@wherry/formats';

/** An annotation by which a generated pod says what its container does, so that the models need not know its program. */
export const OUTCOME = 'lab.wherry.io/outcome';
export type Outcome = 'ready' | 'unready' | 'restarts' | 'succeeds' | 'fails';

export const outcomeOf = ({ metadata }: Pod): Outcome | undefined =>
  metadata?.annotations?.[OUTCOME] as Outcome | undefined;

export const ownedBy = <T extends ApiObject>(owner: ApiObject, objects: readonly T[]): readonly T[] =>
  objects.filter(({ metadata }) => controllerOf(metadata)?.uid === owner.metadata?.uid);

/** The key of another object in the same namespace. */
export const keyBeside = ({ metadata }: ApiObject, name: string | undefined): string =>
  `${metadata?.namespace}/${name}`;

export const refersTo = ({ metadata }: ApiObject, owner: ApiObject): OwnerReference | undefined =>
  metadata?.ownerReferences?.find(({ uid }) => uid === owner.metadata?.uid);

export const isServing = (pod: Pod): boolean => isPodReady(pod) && !isBeingDeleted(pod);
export const priorityOf = ({ spec }: Pod): number => spec?.priority ?? 0;
export const ordinalOf = ({ metadata }: ApiObject): number => Number(metadata?.name?.split('-').at(-1));
export const isNodeReady = ({ status }: Node): boolean => isConditionTrue(status?.conditions, 'Ready');

export const hasFinished = ({ status }: Job): boolean =>
  isConditionTrue(status?.conditions, 'Complete') || isConditionTrue(status?.conditions, 'Failed');

export const claimsOf = (pod: Pod): readonly string[] =>
  (pod.spec?.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
    claim ? keyBeside(pod, claim.claimName) : [],
  );

export const isCoveredBy = (budget: PodDisruptionBudget | undefined, { metadata }: Pod): boolean =>
  budget?.metadata?.namespace === metadata?.namespace && labelSelectorMatches(budget?.spec?.selector, metadata?.labels);

export const noExecuteTaints = (node: Node | undefined): readonly Taint[] =>
  (node?.spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute');

/** How long a pod may stay on a node: infinite if no taint drives it away. */
export function toleratedMs(pod: Pod, node: Node | undefined): number {
  const times = noExecuteTaints(node).map((taint) => {
    const toleration = pod.spec?.tolerations?.find((each) => tolerates(each, taint));
    return toleration === undefined ? 0 : 1000 * Number(toleration.tolerationSeconds ?? Number.POSITIVE_INFINITY);
  });
  return Math.min(...times);
}

/** Whether two templates are equal but for what a controller adds to its copy. */
export function isSameTemplate(left: PodTemplateSpec | undefined, right: PodTemplateSpec | undefined): boolean {
  const content = (template: PodTemplateSpec | undefined) => ({
    spec: template?.spec,
    labels: omit(template?.metadata?.labels ?? {}, 'pod-template-hash'),
    annotations: template?.metadata?.annotations ?? {},
  });
  return jsonEqual(content(left), content(right));
}

/** The bounds of a rolling update on the number of pods. */
export function rolloutBounds({ spec }: Deployment): { readonly most: number; readonly leastAvailable: number } {
  const replicas = spec?.replicas ?? 1;
  const { maxSurge = 0, maxUnavailable = 0 } = spec?.strategy?.rollingUpdate ?? {};
  const surge = scaledValue(maxSurge, replicas, 'up') ?? 0;
  const unavailable = scaledValue(maxUnavailable, replicas, 'down') ?? 0;
  // With both at zero, a rollout could never start.
  return { most: replicas + surge, leastAvailable: replicas - (surge === 0 ? Math.max(1, unavailable) : unavailable) };
}

export const revisionOf = ({ metadata }: ReplicaSet): number =>
  Number(metadata?.annotations?.['deployment.kubernetes.io/revision'] ?? 0);
/** Returns the revision hash of a pod that belongs to a StatefulSet or a DaemonSet. */
export const revisionHashOf = ({ metadata }: ApiObject): string | undefined =>
  metadata?.labels?.['controller-revision-hash'];

/** When a rollout without further progress has failed. Infinite if it is paused or complete. */
export function progressDeadlineMs({ spec, status }: Deployment): number {
  const { reason = '', lastUpdateTime = '' } = getCondition(status?.conditions, 'Progressing') ?? {};
  if (spec?.paused || ['', 'NewReplicaSetAvailable', 'DeploymentPaused'].includes(reason)) {
    return Number.POSITIVE_INFINITY;
  }
  return Date.parse(lastUpdateTime) + 1000 * (spec?.progressDeadlineSeconds ?? 600);
}

/** The node of a DaemonSet's pod, which its affinity names before it is bound. */
export function daemonNodeOf({ spec }: Pod): string | undefined {
  const required = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return spec?.nodeName || required?.nodeSelectorTerms[0]?.matchFields?.[0]?.values?.[0];
}

/** Whether a DaemonSet certainly gets no new pod on a node. Its pods tolerate most taints of Kubernetes itself. */
export function shunsNode({ spec }: DaemonSet, node: Node): boolean {
  const { nodeSelector = {}, tolerations = [] } = spec?.template.spec ?? {};
  const repels = (taint: Taint) =>
    taint.effect !== 'PreferNoSchedule' &&
    !taint.key.startsWith('node.kubernetes.io/') &&
    !tolerations.some((each) => tolerates(each, taint));
  return node.spec?.taints?.some(repels) === true || !labelsMatch(labelFilterOf(nodeSelector), node.metadata?.labels);
}

/** Whether a DaemonSet certainly belongs on a node: it selects the node, and only a cordon taints it. */
export function wantsNode({ spec }: DaemonSet, node: Node): boolean {
  const { nodeSelector = {}, affinity, nodeName } = spec?.template.spec ?? {};
  const isTainted = node.spec?.taints?.some(({ key }) => key !== 'node.kubernetes.io/unschedulable') === true;
  if (isTainted || affinity !== undefined || nodeName) {
    return false;
  }
  return labelsMatch(labelFilterOf(nodeSelector), node.metadata?.labels);
}
