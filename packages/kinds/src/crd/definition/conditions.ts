// What becomes of a CustomResourceDefinition: whether it has its names, may be served, and is well formed.
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionCondition,
  CustomResourceDefinitionNames,
  CustomResourceDefinitionStatus,
} from '@wherry/api';
import { semanticEqual } from '../../validation/equality.ts';

/** Keeps a definition until its objects are gone. */
export const CLEANUP_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io';

export type CrdCondition = Omit<CustomResourceDefinitionCondition, 'lastTransitionTime'>;

export function isCrdConditionTrue({ status }: CustomResourceDefinition, type: string): boolean {
  return status?.conditions?.some((condition) => condition.type === type && condition.status === 'True') === true;
}

/** Its objects can be asked for. */
export function isCrdServed(definition: CustomResourceDefinition): boolean {
  return isCrdConditionTrue(definition, 'NamesAccepted') || isCrdConditionTrue(definition, 'Established');
}

/**
 * The status that a definition should have; undefined when it has it.
 * @param others all other definitions of its group
 * @param now RFC 3339
 */
export function nextCrdStatus(
  definition: CustomResourceDefinition,
  others: readonly CustomResourceDefinition[],
  now: string,
): CustomResourceDefinitionStatus | undefined {
  const { spec, status } = definition;
  const { names, conflict } = acceptNames(spec.names, status?.acceptedNames ?? noNames, others);
  const established = isCrdConditionTrue(definition, 'Established');
  let conditions = status?.conditions ?? [];
  const set = (condition: CrdCondition): void => {
    conditions = withCrdCondition(conditions, condition, now);
  };
  set(conflict ?? { type: 'NamesAccepted', status: 'True', reason: 'NoConflicts', message: 'no conflicts found' });
  if (!established) {
    set(
      conflict === undefined
        ? {
            type: 'Established',
            status: 'True',
            reason: 'InitialNamesAccepted',
            message: 'the initial names have been accepted',
          }
        : { type: 'Established', status: 'False', reason: 'NotAccepted', message: 'not all names are accepted' },
    );
  }
  const approval = approvalOf(definition);
  if (approval !== undefined) set(approval);
  const next = { ...status, acceptedNames: names, conditions, storedVersions: status?.storedVersions ?? [] };
  return status !== undefined && semanticEqual(next, status) ? undefined : next;
}

/** The list with a condition; the time is that of its last change of status. */
export function withCrdCondition(
  conditions: readonly CustomResourceDefinitionCondition[],
  next: CrdCondition,
  now: string,
): readonly CustomResourceDefinitionCondition[] {
  const old = conditions.find(({ type }) => type === next.type);
  const lastTransitionTime = old?.status === next.status ? (old.lastTransitionTime ?? now) : now;
  const made = { ...next, lastTransitionTime };
  if (old === undefined) return [...conditions, made];
  return semanticEqual(old, made) ? conditions : conditions.map((condition) => (condition === old ? made : condition));
}

const noNames: CustomResourceDefinitionNames = { plural: '', kind: '' };

/** A definition keeps the names that it has, and gets those that no other of its group has. */
function acceptNames(
  wanted: CustomResourceDefinitionNames,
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
  const refuse = (reason: string, message: string): void => {
    conflict = { type: 'NamesAccepted', status: 'False', reason, message };
  };
  const take = (field: 'plural' | 'singular' | 'kind' | 'listKind', used: ReadonlySet<string | undefined>): void => {
    const name = wanted[field];
    if (name === accepted[field] || !used.has(name)) names[field] = name;
    else refuse(`${field.charAt(0).toUpperCase()}${field.slice(1)}Conflict`, inUse(name));
  };
  take('plural', resources);
  take('singular', resources);
  const own = new Set(accepted.shortNames);
  const lost = (wanted.shortNames ?? []).filter((name) => !own.has(name) && resources.has(name));
  if (lost.length === 0) names['shortNames'] = wanted.shortNames;
  else refuse('ShortNamesConflict', lost.length === 1 ? inUse(lost[0]) : `[${lost.map(inUse).join(', ')}]`);
  take('kind', kinds);
  take('listKind', kinds);
  names['categories'] = wanted.categories;
  const given = Object.entries(names).filter(([, value]) => value !== undefined);
  return { names: Object.fromEntries(given) as unknown as CustomResourceDefinitionNames, conflict };
}

function inUse(name: string | undefined): string {
  return `"${name ?? ''}" is already in use`;
}

export const APPROVAL_ANNOTATION = 'api-approved.kubernetes.io';

/** Whether the Kubernetes project agrees with what is defined in its groups. */
export function approvalOf({ metadata, spec }: CustomResourceDefinition): CrdCondition | undefined {
  if (!isProtectedGroup(spec.group)) return undefined;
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
