// What the manifests alone say of a workload.
import {
  type ApiObject,
  allContainers,
  type Deployment,
  type PersistentVolumeClaim,
  type PodAffinityTerm,
  type PodDisruptionBudget,
  type PodSpec,
  type StatefulSet,
} from '@wherry/api';
import { ZONE_LABEL } from '../steps/nodes.ts';
import { HOSTNAME_LABEL, templateOf, topologyKeyOf } from '../workloads/pod-templates.ts';
import { covers, isBudget, matchesPodsOf } from '../workloads/selection.ts';
import type { Separation, SurveyRow } from '../workloads/survey.ts';

/** A rule of anti-affinity or spreading. */
interface Rule extends PodAffinityTerm {
  readonly separation: Separation;
}

/** A DaemonSet has one pod on a node. */
export const replicasOf = (workload: ApiObject): number => (workload as Deployment).spec?.replicas ?? 1;

export const budgetsOf = (workload: ApiObject, objects: readonly ApiObject[]): readonly PodDisruptionBudget[] =>
  objects.filter(isBudget).filter((budget) => covers(budget, workload));

export function describeBudget(budget: PodDisruptionBudget, objects: readonly ApiObject[]): string {
  const { minAvailable, maxUnavailable } = budget.spec ?? {};
  const bounds = Object.entries({ minAvailable, maxUnavailable }).filter(([, value]) => value != null);
  const isShared = objects.filter((object) => covers(budget, object)).length > 1;
  return `${bounds[0]?.join(' ') ?? 'without a bound'}${isShared ? ' (shared)' : ''}`;
}

export function separationsOf(workload: ApiObject): SurveyRow['apart'] {
  const spec = templateOf(workload)?.spec;
  const own = separatingRules(spec).filter((rule) => isAbout(rule, workload, workload));
  const strongest = (...keys: readonly string[]): Separation => {
    const found = own.filter(({ topologyKey }) => keys.includes(topologyKeyOf(topologyKey)));
    return (
      (['required', 'preferred'] as const).find((each) => found.some((rule) => rule.separation === each)) ?? 'none'
    );
  };
  const ports = allContainers(spec).flatMap((container) => container.ports ?? []);
  const takesPort = ports.some(({ hostPort }) => hostPort || spec?.hostNetwork);
  return { death: takesPort ? 'required' : strongest(HOSTNAME_LABEL, ZONE_LABEL), zone: strongest(ZONE_LABEL) };
}

/** Whether a rule of the first workload's pods, of any kind, is about those of the second. */
export function hasRuleAbout(workload: ApiObject, other: ApiObject): boolean {
  const spec = templateOf(workload)?.spec;
  return [...separatingRules(spec), ...affinityRules(spec?.affinity?.podAffinity)].some((rule) =>
    isAbout(rule, workload, other),
  );
}

/** The claims that all its pods use. */
export function claimsOf(workload: ApiObject, objects: readonly ApiObject[]): readonly PersistentVolumeClaim[] {
  const ofEachPod = (workload as StatefulSet).spec?.volumeClaimTemplates?.map(({ metadata }) => metadata?.name) ?? [];
  const volumes = templateOf(workload)?.spec?.volumes?.filter(({ name }) => !ofEachPod.includes(name)) ?? [];
  const names = volumes.map(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName);
  return objects.filter(
    ({ kind, metadata }) =>
      kind === 'PersistentVolumeClaim' &&
      metadata?.namespace === workload.metadata?.namespace &&
      names.includes(metadata?.name),
  );
}

function separatingRules(spec: PodSpec | undefined): readonly Rule[] {
  const spreading = (spec?.topologySpreadConstraints ?? []).map(
    (each): Rule => ({ ...each, separation: each.whenUnsatisfiable === 'ScheduleAnyway' ? 'preferred' : 'required' }),
  );
  return [...spreading, ...affinityRules(spec?.affinity?.podAntiAffinity)];
}

function affinityRules(rules: NonNullable<PodSpec['affinity']>['podAntiAffinity']): readonly Rule[] {
  const required = rules?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const preferred = rules?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  return [
    ...required.map((term): Rule => ({ ...term, separation: 'required' })),
    ...preferred.map(({ podAffinityTerm }): Rule => ({ ...podAffinityTerm, separation: 'preferred' })),
  ];
}

/** A selector of namespaces is taken to match. */
function isAbout({ labelSelector, namespaces, namespaceSelector }: Rule, owner: ApiObject, other: ApiObject): boolean {
  const named = namespaces?.length ? namespaces : [owner.metadata?.namespace];
  const isNear = Boolean(namespaceSelector) || named.some((each) => each === other.metadata?.namespace);
  return isNear && matchesPodsOf(labelSelector ?? undefined, other);
}
