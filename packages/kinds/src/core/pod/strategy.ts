import type {
  Container,
  LabelSelector,
  LabelSelectorRequirement,
  ObjectMeta,
  Pod,
  PodAffinity,
  PodAffinityTerm,
  PodSpec,
  PodStatus,
} from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { strategyOf } from '../../strategy/define.ts';
import type { StrategyContext } from '../../strategy/strategy.ts';
import type { StringMap } from '../../validation/common.ts';
import { semanticEqual } from '../../validation/equality.ts';
import { asPrefix, dns1123Subdomain } from '../../validation/names.ts';
import { appArmorAnnotationPrefix, appArmorOfAnnotation } from './annotations.ts';
import { podColumnList, podRowConditions } from './columns.ts';
import { podQosClass } from './qos.ts';
import { checkPodStatusUpdate, podStatusWarnings } from './status.ts';
import { ephemeralContainersRules, resizeRules } from './subresources.ts';
import { checkPodUpdate } from './update.ts';
import { checkNewPod } from './validation.ts';
import { podWarnings } from './warnings.ts';

export const podStrategy = strategyOf<Pod>({
  validateName: asPrefix(dns1123Subdomain),
  generation: true,
  prepareForCreate: prepareNewPod,
  prepareForUpdate: (next) => (next.spec === undefined ? next : { ...next, spec: withPositiveGrace(next.spec) }),
  checkCreate: checkNewPod,
  checkUpdate: checkPodUpdate,
  prepareForStatus: prepareStatus,
  checkStatus: checkPodStatusUpdate,
  statusWarnings: podStatusWarnings,
  subresources: { ephemeralcontainers: ephemeralContainersRules, resize: resizeRules },
  warnings: podWarnings,
  fieldSelectors: {
    'spec.nodeName': (pod) => pod.spec?.nodeName ?? '',
    // What clients of old called spec.nodeName.
    'spec.host': (pod) => pod.spec?.nodeName ?? '',
    'spec.restartPolicy': (pod) => pod.spec?.restartPolicy ?? '',
    'spec.schedulerName': (pod) => pod.spec?.schedulerName ?? '',
    'spec.serviceAccountName': (pod) => pod.spec?.serviceAccountName ?? '',
    'spec.hostNetwork': (pod) => String(pod.spec?.hostNetwork ?? false),
    'status.phase': (pod) => pod.status?.phase ?? '',
    'status.podIP': (pod) => pod.status?.podIPs?.[0]?.ip ?? pod.status?.podIP ?? '',
    // Known, and without a value of its own.
    'status.podIPs': () => '',
    'status.nominatedNodeName': (pod) => pod.status?.nominatedNodeName ?? '',
  },
  columns: podColumnList,
  rowConditions: podRowConditions,
  gracefulDeletion: podGraceSeconds,
});

/** A pod nobody runs needs no time to end; one that may run gets what was asked for, at least a second. */
export function podGraceSeconds(pod: Pod, requested: number | bigint | undefined): number | bigint {
  const phase = pod.status?.phase;
  if (!pod.spec?.nodeName || phase === 'Succeeded' || phase === 'Failed') return 0;
  const seconds = requested ?? pod.spec.terminationGracePeriodSeconds ?? 0;
  return seconds < 0 ? 1 : seconds;
}

function prepareNewPod(pod: Pod, context: StrategyContext): Pod {
  const labels = pod.metadata?.labels ?? {};
  const given = pod.spec === undefined ? undefined : withPositiveGrace(pod.spec);
  const spec = given === undefined ? undefined : withAppArmor(withMergedLabelKeys(given, labels), pod.metadata);
  const isGated = (spec?.schedulingGates ?? []).length > 0;
  const gated = {
    type: 'PodScheduled',
    status: 'False',
    lastTransitionTime: context.now,
    reason: 'SchedulingGated',
    message: 'Scheduling is blocked due to non-empty scheduling gates',
  };
  return {
    ...pod,
    ...(spec === undefined ? {} : { spec }),
    status: {
      phase: 'Pending',
      qosClass: podQosClass(pod),
      ...(isGated ? { conditions: [gated] } : {}),
    },
  };
}

/** Nobody can have less than no time. */
function withPositiveGrace(spec: PodSpec): PodSpec {
  return (spec.terminationGracePeriodSeconds ?? 0) < 0 ? { ...spec, terminationGracePeriodSeconds: 1 } : spec;
}

/** Owners are not the kubelet's to change, nor may what it does not know of get lost. */
function prepareStatus(next: Pod, old: Pod): Pod {
  const qosClass = next.status?.qosClass || old.status?.qosClass || podQosClass(old);
  const { ownerReferences: _owners, ...metadata } = next.metadata ?? {};
  const owners = old.metadata?.ownerReferences;
  return {
    ...next,
    metadata: owners === undefined ? metadata : { ...metadata, ownerReferences: owners },
    status: { ...withObservedGenerations(next.status ?? {}, old.status ?? {}), qosClass },
  };
}

function withObservedGenerations(next: PodStatus, old: PodStatus): PodStatus {
  const status = next.observedGeneration || !old.observedGeneration ? next : { ...next, ...generationOf(old) };
  const known = (old.conditions ?? []).some((condition) => condition.observedGeneration);
  if (!known || status.conditions === undefined) return status;
  const conditions = status.conditions.map((condition) => {
    if (condition.observedGeneration) return condition;
    const before = old.conditions?.find(({ type }) => type === condition.type);
    return before === undefined ? condition : { ...condition, ...generationOf(before) };
  });
  return { ...status, conditions };
}

function generationOf({ observedGeneration }: { readonly observedGeneration?: number }): {
  readonly observedGeneration?: number;
} {
  return observedGeneration ? { observedGeneration } : {};
}

/** Clients that only know the annotations get what they ask for by the fields that kubelets read. */
function withAppArmor(spec: PodSpec, metadata: ObjectMeta | undefined): PodSpec {
  const { annotations } = metadata ?? {};
  const isUsed = Object.keys(annotations ?? {}).some((key) => key.startsWith(appArmorAnnotationPrefix));
  if (!isUsed || spec.os?.name === 'windows') return spec;
  const fill = (container: Container): Container => {
    const appArmorProfile = appArmorOfAnnotation(annotations, container);
    const isNews =
      appArmorProfile !== undefined && !semanticEqual(appArmorProfile, spec.securityContext?.appArmorProfile);
    if (!isNews || container.securityContext?.appArmorProfile !== undefined) return container;
    return { ...container, securityContext: { ...container.securityContext, appArmorProfile } };
  };
  const { initContainers } = spec;
  return {
    ...spec,
    containers: spec.containers.map(fill),
    ...(initContainers === undefined ? {} : { initContainers: initContainers.map(fill) }),
  };
}

/**
 * matchLabelKeys stand for "as this very pod has them": their values become part of the label selectors once, on
 * create, so that the scheduler needs no second rule (KEP-3633, KEP-3243).
 */
function withMergedLabelKeys(spec: PodSpec, labels: StringMap): PodSpec {
  const { affinity, topologySpreadConstraints } = spec;
  const usesKeys =
    topologySpreadConstraints?.some((constraint) => constraint.matchLabelKeys !== undefined) === true ||
    affinity?.podAffinity !== undefined ||
    affinity?.podAntiAffinity !== undefined;
  if (!usesKeys) return spec;
  return {
    ...spec,
    ...(topologySpreadConstraints === undefined
      ? {}
      : { topologySpreadConstraints: topologySpreadConstraints.map((each) => mergeKeys(each, labels)) }),
    ...(affinity === undefined
      ? {}
      : {
          affinity: {
            ...affinity,
            ...(affinity.podAffinity === undefined ? {} : { podAffinity: mergeAffinity(affinity.podAffinity, labels) }),
            ...(affinity.podAntiAffinity === undefined
              ? {}
              : { podAntiAffinity: mergeAffinity(affinity.podAntiAffinity, labels) }),
          },
        }),
  };
}

function mergeAffinity(affinity: PodAffinity, labels: StringMap): PodAffinity {
  const needed = affinity.requiredDuringSchedulingIgnoredDuringExecution;
  const preferred = affinity.preferredDuringSchedulingIgnoredDuringExecution;
  return {
    ...affinity,
    ...(needed === undefined
      ? {}
      : { requiredDuringSchedulingIgnoredDuringExecution: needed.map((term) => mergeKeys(term, labels)) }),
    ...(preferred === undefined
      ? {}
      : {
          preferredDuringSchedulingIgnoredDuringExecution: preferred.map((weighted) => ({
            ...weighted,
            podAffinityTerm: mergeKeys(weighted.podAffinityTerm, labels),
          })),
        }),
  };
}

type KeyedSelector = Pick<PodAffinityTerm, 'labelSelector' | 'matchLabelKeys' | 'mismatchLabelKeys'>;

function mergeKeys<T extends KeyedSelector>(term: T, labels: StringMap): T {
  const requirements = [
    ...requirementsOf(term.matchLabelKeys, 'In', labels),
    ...requirementsOf(term.mismatchLabelKeys, 'NotIn', labels),
  ];
  if (term.labelSelector === undefined || requirements.length === 0) return term;
  const labelSelector: LabelSelector = {
    ...term.labelSelector,
    matchExpressions: [...(term.labelSelector.matchExpressions ?? []), ...requirements],
  };
  return { ...term, labelSelector };
}

function requirementsOf(
  keys: readonly string[] | undefined,
  operator: 'In' | 'NotIn',
  labels: StringMap,
): LabelSelectorRequirement[] {
  return (keys ?? []).flatMap((key) => {
    const value = ownValue(labels, key);
    return value === undefined ? [] : [{ key, operator, values: [value] }];
  });
}
