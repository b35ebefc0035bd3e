// Upstream: pkg/registry/core/pod/strategy.go.
import {
  type Container,
  type LabelSelector,
  type LabelSelectorRequirement,
  type ObjectMeta,
  type Pod,
  type PodAffinity,
  type PodAffinityTerm,
  type PodSpec,
  type PodStatus,
  resources,
  wasSent,
} from '@wherry/api';
import { ownValue, pick } from '@wherry/formats';
import { defineStrategy } from '../../strategy/define.ts';
import { withOldMetadataFields } from '../../strategy/old-metadata.ts';
import type { StrategyContext } from '../../strategy/strategy.ts';
import { schemaOf } from '../../validation/equality.ts';
import type { StringMap } from '../../validation/fields.ts';
import { APP_ARMOR_ANNOTATION_PREFIX, appArmorOfAnnotation } from './annotations.ts';
import { podColumnList, podRowConditions } from './columns.ts';
import { withPodLevelDefaults } from './pod-resources.ts';
import { podQosClass } from './qos.ts';
import { podStatusWarnings, validatePodStatusUpdate } from './status.ts';
import { ephemeralContainersSubresource, resizeSubresource } from './subresources.ts';
import { validatePodUpdate } from './update.ts';
import { validateNewPod } from './validation.ts';
import { podWarnings } from './warnings.ts';

const profileSchema = schemaOf(resources.pods).field('spec').field('securityContext').field('appArmorProfile');

export const podStrategy = defineStrategy<Pod>({
  generation: true,
  prepareForCreate: prepareNewPod,
  prepareForUpdate: prepareChangedPod,
  validateCreate: validateNewPod,
  validateChange: validatePodUpdate,
  prepareForStatus: prepareStatus,
  validateStatus: validatePodStatusUpdate,
  statusWarnings: podStatusWarnings,
  subresources: { ephemeralcontainers: ephemeralContainersSubresource, resize: resizeSubresource },
  warnings: podWarnings,
  fieldSelectors: {
    'spec.nodeName': (pod) => pod.spec?.nodeName ?? '',
    // A legacy name for `spec.nodeName`.
    'spec.host': (pod) => pod.spec?.nodeName ?? '',
    'spec.restartPolicy': (pod) => pod.spec?.restartPolicy ?? '',
    'spec.schedulerName': (pod) => pod.spec?.schedulerName ?? '',
    'spec.serviceAccountName': (pod) => pod.spec?.serviceAccountName ?? '',
    'spec.hostNetwork': (pod) => String(pod.spec?.hostNetwork ?? false),
    'status.phase': (pod) => pod.status?.phase ?? '',
    'status.podIP': (pod) => pod.status?.podIPs?.[0]?.ip ?? pod.status?.podIP ?? '',
    // Accepted as a selector, but always empty.
    'status.podIPs': () => '',
    'status.nominatedNodeName': (pod) => pod.status?.nominatedNodeName ?? '',
  },
  columns: podColumnList,
  rowConditions: podRowConditions,
  gracefulDeletion: podGraceSeconds,
});

/** The grace period of a deletion: 0 for an unscheduled or finished pod. A negative period becomes 1. */
export function podGraceSeconds(pod: Pod, requested: number | bigint | undefined): number | bigint {
  const phase = pod.status?.phase;
  if (!pod.spec?.nodeName || phase === 'Succeeded' || phase === 'Failed') {
    return 0;
  }
  const seconds = requested ?? pod.spec.terminationGracePeriodSeconds ?? 0;
  return seconds < 0 ? 1 : seconds;
}

function prepareNewPod(pod: Pod, context: StrategyContext): Pod {
  const labels = pod.metadata?.labels ?? {};
  const normalized = pod.spec === undefined ? undefined : withPodLevelDefaults(withPositiveGrace(pod.spec));
  const spec =
    normalized === undefined ? undefined : withAppArmor(withMergedLabelKeys(normalized, labels), pod.metadata);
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
      qosClass: podQosClass({ ...pod, ...(spec && { spec }) }),
      ...(isGated ? { conditions: [gated] } : {}),
    },
  };
}

/** A client that does not know pod-level resources leaves them out, and they are kept. */
function prepareChangedPod(next: Pod, old: Pod): Pod {
  if (next.spec === undefined) {
    return next;
  }
  const resources = next.spec.resources ?? old.spec?.resources;
  return { ...next, spec: withPositiveGrace({ ...next.spec, ...(resources && { resources }) }) };
}

/** Replaces a negative grace period with 1. */
function withPositiveGrace(spec: PodSpec): PodSpec {
  return (spec.terminationGracePeriodSeconds ?? 0) < 0 ? { ...spec, terminationGracePeriodSeconds: 1 } : spec;
}

/**
 * A status update cannot change owner references or the deletion time, and keeps `qosClass` and `observedGeneration` if the client omits
 * them.
 */
function prepareStatus(next: Pod, old: Pod): Pod {
  const qosClass = next.status?.qosClass || old.status?.qosClass || podQosClass(old);
  return {
    ...withOldMetadataFields(next, old, 'ownerReferences', 'deletionTimestamp'),
    status: {
      ...claimStatusesToKeep(next.status ?? {}, old.status ?? {}),
      ...withObservedGenerations(next.status ?? {}, old.status ?? {}),
      qosClass,
    },
  };
}

/** A client that does not know these fields leaves them out. Only an empty list removes the statuses of the claims. */
function claimStatusesToKeep(next: PodStatus, old: PodStatus): PodStatus {
  return {
    ...pick(old, 'extendedResourceClaimStatus'),
    ...(!wasSent(next, 'resourceClaimStatuses') && pick(old, 'resourceClaimStatuses')),
  };
}

function withObservedGenerations(next: PodStatus, old: PodStatus): PodStatus {
  const status =
    next.observedGeneration || !old.observedGeneration ? next : { ...next, ...observedGenerationField(old) };
  const hasGenerations = (old.conditions ?? []).some((condition) => condition.observedGeneration);
  if (!hasGenerations || status.conditions === undefined) {
    return status;
  }
  // A type may occur several times. Its conditions are paired in order.
  const oldByType = Map.groupBy(old.conditions ?? [], ({ type }) => type);
  const conditions = status.conditions.map((condition) => {
    const before = oldByType.get(condition.type)?.shift();
    if (condition.observedGeneration || before === undefined) {
      return condition;
    }
    return { ...condition, ...observedGenerationField(before) };
  });
  return { ...status, conditions };
}

function observedGenerationField({ observedGeneration }: { readonly observedGeneration?: number }): {
  readonly observedGeneration?: number;
} {
  return observedGeneration ? { observedGeneration } : {};
}

/** Copies AppArmor annotations into the security context fields, which are what kubelets read. */
function withAppArmor(spec: PodSpec, metadata: ObjectMeta | undefined): PodSpec {
  const { annotations } = metadata ?? {};
  const isUsed = Object.keys(annotations ?? {}).some((key) => key.startsWith(APP_ARMOR_ANNOTATION_PREFIX));
  if (!isUsed || spec.os?.name === 'windows') {
    return spec;
  }
  const fill = (container: Container): Container => {
    const appArmorProfile = appArmorOfAnnotation(annotations, container);
    const differsFromPod =
      appArmorProfile !== undefined && !profileSchema.equal(appArmorProfile, spec.securityContext?.appArmorProfile);
    if (!differsFromPod || container.securityContext?.appArmorProfile !== undefined) {
      return container;
    }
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
 * Merges the pod's own values for `matchLabelKeys` and `mismatchLabelKeys` into the label selectors. This happens once,
 * on create, so the scheduler only needs to evaluate selectors (KEP-3633, KEP-3243).
 */
function withMergedLabelKeys(spec: PodSpec, labels: StringMap): PodSpec {
  const { affinity, topologySpreadConstraints } = spec;
  const usesKeys =
    topologySpreadConstraints?.some((constraint) => constraint.matchLabelKeys !== undefined) === true ||
    affinity?.podAffinity !== undefined ||
    affinity?.podAntiAffinity !== undefined;
  if (!usesKeys) {
    return spec;
  }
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
  const requiredTerms = affinity.requiredDuringSchedulingIgnoredDuringExecution;
  const preferred = affinity.preferredDuringSchedulingIgnoredDuringExecution;
  return {
    ...affinity,
    ...(requiredTerms === undefined
      ? {}
      : { requiredDuringSchedulingIgnoredDuringExecution: requiredTerms.map((term) => mergeKeys(term, labels)) }),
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
    ...labelRequirements(term.matchLabelKeys, 'In', labels),
    ...labelRequirements(term.mismatchLabelKeys, 'NotIn', labels),
  ];
  if (term.labelSelector === undefined || requirements.length === 0) {
    return term;
  }
  const labelSelector: LabelSelector = {
    ...term.labelSelector,
    matchExpressions: [...(term.labelSelector.matchExpressions ?? []), ...requirements],
  };
  return { ...term, labelSelector };
}

function labelRequirements(
  keys: readonly string[] | undefined,
  operator: 'In' | 'NotIn',
  labels: StringMap,
): LabelSelectorRequirement[] {
  return (keys ?? []).flatMap((key) => {
    const value = ownValue(labels, key);
    return value === undefined ? [] : [{ key, operator, values: [value] }];
  });
}
