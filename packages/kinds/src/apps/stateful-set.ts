// Upstream: pkg/apis/apps/validation/validation.go, ValidateStatefulSet.

import {
  type PodTemplateSpec,
  resources,
  type StatefulSet,
  type StatefulSetSpec,
  type StatefulSetUpdateStrategy,
} from '@wherry/api';
import { templateWarnings } from '../core/pod/warnings.ts';
import { validateClaimSpec } from '../core/volume/claim-spec.ts';
import { claimWarnings } from '../core/volume/warnings.ts';
import { ageColumn, nameColumn, podColumns, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, invalid, required } from '../validation/errors.ts';
import {
  countOrPercentNumber,
  validateAtMostAllPercent,
  validateCountOrPercent,
  validateDnsLabel,
  validateImmutable,
  validateNonNegative,
  validateNotDecremented,
  validateSupported,
} from '../validation/fields.ts';
import { asPrefix, dns1123Label } from '../validation/names.ts';
import { validateReplicaCounts } from '../validation/replica-status.ts';
import { validateWorkloadSelector, validateWorkloadTemplate } from './workload.ts';

const specSchema = schemaOf(resources.statefulsets).field('spec');

const retentionPolicies = ['Retain', 'Delete'];

export const statefulSetStrategy = defineStrategy<StatefulSet>({
  // The name becomes part of the pods' hostnames, so it must be a DNS label.
  validateName: asPrefix(dns1123Label),
  generation: true,
  validateCreate: (errors, { spec }) => validateStatefulSetSpec(errors, spec, true),
  validateChange: (errors, next, old) => {
    validateStatefulSetSpec(errors, next.spec, false);
    validateImmutableFields(errors, next.spec, old.spec);
  },
  validateStatus: (errors, next, old) => {
    validateReplicaCounts(errors, next.status ?? {}, 'StatefulSet');
    validateNotDecremented(errors, next.status?.collisionCount, old.status?.collisionCount, 'status.collisionCount');
  },
  warnings: statefulSetWarnings,
  columns: [
    nameColumn,
    text('Ready', ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec?.replicas ?? 0}`),
    ageColumn,
    ...podColumns<StatefulSet>((set) => set.spec?.template.spec?.containers),
  ],
});

function statefulSetWarnings(next: StatefulSet, old: StatefulSet | undefined): readonly string[] {
  const forTemplate = templateWarnings(next, old, next.spec?.template, 'spec.template');
  // Upstream's path has a further step on update, with a capital letter.
  const step = old === undefined ? '' : '.Spec';
  const claims = next.spec?.volumeClaimTemplates ?? [];
  const forClaims = claims.flatMap(({ spec }, index) =>
    claimWarnings(spec, `spec.volumeClaimTemplates[${index}]${step}`),
  );
  if ((next.spec?.revisionHistoryLimit ?? 0) >= 0) {
    return [...forTemplate, ...forClaims];
  }
  const detail = 'a negative value retains all historical revisions; a value >= 0 is recommended';
  return [...forTemplate, ...forClaims, `spec.revisionHistoryLimit: ${detail}`];
}

/** @param isNew immutable fields are validated only on create, because a stored value may predate the rule */
function validateStatefulSetSpec(errors: ErrorList, spec: StatefulSetSpec | undefined, isNew: boolean): void {
  if (spec === undefined) {
    errors.push(required('spec.selector'));
    return;
  }
  const management = spec.podManagementPolicy;
  if (!management) {
    errors.push(required('spec.podManagementPolicy'));
  } else if (management !== 'OrderedReady' && management !== 'Parallel') {
    errors.push(invalid('spec.podManagementPolicy', management, "must be 'OrderedReady' or 'Parallel'"));
  }
  validateUpdateStrategy(errors, spec.updateStrategy ?? {});
  const retention = spec.persistentVolumeClaimRetentionPolicy;
  const path = 'spec.persistentVolumeClaimRetentionPolicy';
  validateSupported(errors, retention?.whenDeleted, retentionPolicies, `${path}.whenDeleted`);
  validateSupported(errors, retention?.whenScaled, retentionPolicies, `${path}.whenScaled`);
  for (const [index, claim] of (isNew ? (spec.volumeClaimTemplates ?? []) : []).entries()) {
    validateClaimSpec(errors, claim.spec ?? {}, `spec.volumeClaimTemplates[${index}].spec`);
  }
  validateNonNegative(errors, spec.replicas, 'spec.replicas');
  validateNonNegative(errors, spec.minReadySeconds, 'spec.minReadySeconds');
  validateNonNegative(errors, spec.ordinals?.start, 'spec.ordinals.start');
  if (isNew && spec.serviceName) {
    validateDnsLabel(errors, spec.serviceName, 'spec.serviceName');
  }
  validateWorkloadSelector(errors, spec.selector, 'statefulset');
  validateWorkloadTemplate(errors, effectiveTemplate(spec), spec.selector, 'StatefulSet');
}

/**
 * The template as the controller completes it for a pod: with the claims as volumes, and without the hostname and
 * subdomain that it overwrites.
 */
function effectiveTemplate({ template, volumeClaimTemplates = [] }: StatefulSetSpec): PodTemplateSpec | undefined {
  if (template?.spec === undefined) {
    return template;
  }
  const { hostname: _hostname, subdomain: _subdomain, volumes = [], ...rest } = template.spec;
  const names = new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? ''));
  const claims = [...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const others = volumes.filter(({ name }) => !names.has(name));
  return { ...template, spec: { ...rest, volumes: [...claims, ...others] } };
}

function validateUpdateStrategy(errors: ErrorList, strategy: StatefulSetUpdateStrategy): void {
  const { rollingUpdate, type } = strategy;
  const path = 'spec.updateStrategy';
  if (!type) {
    errors.push(required(path));
  } else if (type === 'OnDelete') {
    if (rollingUpdate !== undefined) {
      const detail = "only allowed for updateStrategy 'RollingUpdate'";
      errors.push(invalid(`${path}.rollingUpdate`, rollingUpdate, detail));
    }
  } else if (type === 'RollingUpdate') {
    validateNonNegative(errors, rollingUpdate?.partition, `${path}.rollingUpdate.partition`);
    const max = rollingUpdate?.maxUnavailable;
    if (max === undefined) {
      return;
    }
    const at = `${path}.rollingUpdate.maxUnavailable`;
    validateCountOrPercent(errors, max, at);
    if (countOrPercentNumber(max) === 0) {
      errors.push(invalid(at, max, 'cannot be 0'));
    }
    validateAtMostAllPercent(errors, max, at);
  } else {
    errors.push(invalid(path, strategy, "must be 'RollingUpdate' or 'OnDelete'"));
  }
}

function validateImmutableFields(errors: ErrorList, next?: StatefulSetSpec, old?: StatefulSetSpec): void {
  validateImmutable(errors, specSchema.field('selector'), next?.selector, old?.selector, 'spec.selector');
  const claimsOf = (spec?: StatefulSetSpec) =>
    spec?.volumeClaimTemplates?.map(({ kind: _kind, apiVersion: _version, ...claim }) => claim);
  const claimsSchema = specSchema.field('volumeClaimTemplates');
  validateImmutable(errors, claimsSchema, claimsOf(next), claimsOf(old), 'spec.volumeClaimTemplates');
  for (const field of ['serviceName', 'podManagementPolicy'] as const) {
    validateImmutable(errors, specSchema.field(field), next?.[field] ?? '', old?.[field] ?? '', `spec.${field}`);
  }
}
