// The status of a CRD: its accepted names, and the conditions NamesAccepted, Established and API approval.
// Upstream: k8s.io/apiextensions-apiserver/pkg/controller/status/naming_controller.go;
// k8s.io/apiextensions-apiserver/pkg/controller/establish/establishing_controller.go;
// k8s.io/apiextensions-apiserver/pkg/controller/apiapproval/apiapproval_controller.go.
import {
  type CustomResourceDefinition,
  type CustomResourceDefinitionCondition,
  type CustomResourceDefinitionNames,
  type CustomResourceDefinitionStatus,
  resources,
} from '@wherry/api';
import { messageOf, parseBundle } from '@wherry/formats';
import { schemaOf } from '../../validation/equality.ts';

const statusSchema = schemaOf(resources.customresourcedefinitions).field('status');

/** Keeps a CRD until its custom resources are deleted. */
export const CLEANUP_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io';

export type CrdCondition = Omit<CustomResourceDefinitionCondition, 'lastTransitionTime'>;

export function isCrdConditionTrue({ status }: CustomResourceDefinition, type: string): boolean {
  return status?.conditions?.some((condition) => condition.type === type && condition.status === 'True') === true;
}

/** Whether the API server serves the CRD's resources. */
export function isCrdServed(definition: CustomResourceDefinition): boolean {
  return isCrdConditionTrue(definition, 'NamesAccepted') || isCrdConditionTrue(definition, 'Established');
}

/**
 * The next status of a CRD; undefined if it stays. Its names are accepted in one step, and it is established in the next.
 * @param others all other CRDs of its group
 * @param now RFC 3339
 */
export function nextCrdStatus(
  definition: CustomResourceDefinition,
  others: readonly CustomResourceDefinition[],
  now: string,
): CustomResourceDefinitionStatus | undefined {
  const { spec, status } = definition;
  const { names, conflict } = acceptNames(spec.names, status?.acceptedNames ?? noNames, others);
  let conditions = status?.conditions ?? [];
  const set = (condition: CrdCondition): void => {
    conditions = withCrdCondition(conditions, condition, now);
  };
  set(conflict ?? { type: 'NamesAccepted', status: 'True', reason: 'NoConflicts', message: 'no conflicts found' });
  if (!isCrdConditionTrue(definition, 'Established')) {
    set(establishedCondition(definition, conflict === undefined));
  }
  const approval = approvalCondition(definition);
  if (approval !== undefined) {
    set(approval);
  }
  const next = { ...status, acceptedNames: names, conditions, storedVersions: status?.storedVersions ?? [] };
  return status !== undefined && statusSchema.equal(next, status) ? undefined : next;
}

function establishedCondition(definition: CustomResourceDefinition, hasNames: boolean): CrdCondition {
  const type = 'Established';
  if (!hasNames) {
    return { type, status: 'False', reason: 'NotAccepted', message: 'not all names are accepted' };
  }
  const message = 'the initial names have been accepted';
  if (!isCrdConditionTrue(definition, 'NamesAccepted')) {
    return { type, status: 'False', reason: 'Installing', message };
  }
  return caBundleProblem(definition) === undefined
    ? { type, status: 'True', reason: 'InitialNamesAccepted', message }
    : { type, status: 'False', reason: 'InvalidCABundle', message: 'The conversion webhook CABundle is invalid' };
}

/** What is wrong with the conversion webhook's CA bundle. An empty one is valid. */
export function caBundleProblem({ spec }: CustomResourceDefinition): string | undefined {
  const caBundle = spec.conversion?.webhook?.clientConfig?.caBundle ?? '';
  try {
    if (caBundle !== '') {
      parseBundle(atob(caBundle));
    }
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}

/** Sets a condition. Its `lastTransitionTime` changes only when its status does. */
export function withCrdCondition(
  conditions: readonly CustomResourceDefinitionCondition[],
  next: CrdCondition,
  now: string,
): readonly CustomResourceDefinitionCondition[] {
  const old = conditions.find(({ type }) => type === next.type);
  const lastTransitionTime = old?.status === next.status ? (old.lastTransitionTime ?? now) : now;
  const stamped = { ...next, lastTransitionTime };
  if (old === undefined) {
    return [...conditions, stamped];
  }
  return statusSchema.field('conditions').item().equal(old, stamped)
    ? conditions
    : conditions.map((condition) => (condition === old ? stamped : condition));
}

const noNames: CustomResourceDefinitionNames = { plural: '', kind: '' };

/** A CRD keeps its accepted names, and gets each requested name that no other CRD of its group holds. */
function acceptNames(
  requested: CustomResourceDefinitionNames,
  accepted: CustomResourceDefinitionNames,
  others: readonly CustomResourceDefinition[],
): { readonly names: CustomResourceDefinitionNames; readonly conflict: CrdCondition | undefined } {
  const taken = others.map(({ status }) => status?.acceptedNames ?? noNames);
  const resources = new Set(
    taken.flatMap(({ plural, singular, shortNames = [] }) => [plural, singular, ...shortNames]),
  );
  const kinds = new Set(taken.flatMap(({ kind, listKind }) => [kind, listKind]));
  const names: Record<string, unknown> = { ...accepted };
  let conflict: CrdCondition | undefined;
  const setConflict = (reason: string, message: string): void => {
    conflict = { type: 'NamesAccepted', status: 'False', reason, message };
  };
  const accept = (field: 'plural' | 'singular' | 'kind' | 'listKind', used: ReadonlySet<string | undefined>): void => {
    const name = requested[field];
    if (name === accepted[field] || !used.has(name)) {
      names[field] = name;
    } else {
      setConflict(`${field.charAt(0).toUpperCase()}${field.slice(1)}Conflict`, inUse(name));
    }
  };
  accept('plural', resources);
  accept('singular', resources);
  const acceptedShortNames = new Set(accepted.shortNames);
  const conflicting = (requested.shortNames ?? []).filter(
    (name) => !acceptedShortNames.has(name) && resources.has(name),
  );
  if (conflicting.length === 0) {
    names['shortNames'] = requested.shortNames;
  } else {
    setConflict(
      'ShortNamesConflict',
      conflicting.length === 1 ? inUse(conflicting[0]) : `[${conflicting.map(inUse).join(', ')}]`,
    );
  }
  accept('kind', kinds);
  accept('listKind', kinds);
  names['categories'] = requested.categories;
  const defined = Object.entries(names).filter(([, value]) => value !== undefined);
  return { names: Object.fromEntries(defined) as unknown as CustomResourceDefinitionNames, conflict };
}

function inUse(name: string | undefined): string {
  return `"${name ?? ''}" is already in use`;
}

export const APPROVAL_ANNOTATION = 'api-approved.kubernetes.io';

/** The API approval condition; undefined outside the protected groups k8s.io and kubernetes.io. */
export function approvalCondition({ metadata, spec }: CustomResourceDefinition): CrdCondition | undefined {
  if (!isProtectedGroup(spec.group)) {
    return undefined;
  }
  const type = 'KubernetesAPIApprovalPolicyConformant';
  const value = metadata?.annotations?.[APPROVAL_ANNOTATION] ?? '';
  if (value === '') {
    const message = `protected groups must have approval annotation "${APPROVAL_ANNOTATION}", see https://github.com/kubernetes/enhancements/pull/1111`;
    return { type, status: 'False', reason: 'MissingAnnotation', message };
  }
  if (value.startsWith('unapproved')) {
    return { type, status: 'False', reason: 'UnapprovedAnnotation', message: `not approved: "${value}"` };
  }
  return isApprovalUrl(value)
    ? { type, status: 'True', reason: 'ApprovedAnnotation', message: `approved in ${value}` }
    : {
        type,
        status: 'False',
        reason: 'InvalidAnnotation',
        message: `protected groups must have approval annotation "${APPROVAL_ANNOTATION}" with either a URL or a reason starting with "unapproved", see https://github.com/kubernetes/enhancements/pull/1111`,
      };
}

function isProtectedGroup(group: string): boolean {
  return ['k8s.io', 'kubernetes.io'].some((domain) => group === domain || group.endsWith(`.${domain}`));
}

function isApprovalUrl(value: string): boolean {
  const url = URL.canParse(value) ? new URL(value) : undefined;
  return url !== undefined && url.host !== '';
}
