// Upstream: pkg/apis/core/validation/validation.go, ValidateResourceQuota.

import type { ResourceQuota, ResourceQuotaSpec } from '@wherry/api';
import { compareQuantities } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { type ErrorList, invalid, required } from '../validation/errors.ts';
import { FIELD_IS_IMMUTABLE, type StringMap } from '../validation/fields.ts';
import {
  isStandardQuotaResource,
  validateQuotaResourceName,
  validateResourceQuantity,
} from '../validation/resource-names.ts';

const EXISTS_ONLY =
  "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";
const valuelessScopes = new Set([
  'BestEffort',
  'NotBestEffort',
  'Terminating',
  'NotTerminating',
  'CrossNamespacePodAffinity',
]);
const scopes = new Set([...valuelessScopes, 'PriorityClass', 'VolumeAttributesClass']);
const conflictingScopes = [
  ['BestEffort', 'NotBestEffort'],
  ['Terminating', 'NotTerminating'],
] as const;
const podResources = new Set([
  'pods',
  'cpu',
  'memory',
  'requests.cpu',
  'requests.memory',
  'limits.cpu',
  'limits.memory',
]);

export const resourceQuotaStrategy = defineStrategy<ResourceQuota>({
  validateObject: (errors, quota) => validateQuotaSpec(errors, quota.spec ?? {}),
  validateChange: (errors, next, old) => {
    const list = (quota: ResourceQuota): string => [...new Set(quota.spec?.scopes ?? [])].sort().join();
    if (list(next) !== list(old)) {
      errors.push(invalid('spec.scopes', next.spec?.scopes, FIELD_IS_IMMUTABLE));
    }
  },
  validateStatus: (errors, next) => {
    validateAmounts(errors, next.status?.hard, 'status.hard');
    validateAmounts(errors, next.status?.used, 'status.used');
  },
  warnings: (quota, old) => (old === undefined ? requestWarnings(quota.spec?.hard ?? {}) : []),
  columns: [
    nameColumn,
    text('Request', (quota) => usage(quota, (name) => !name.startsWith('limits.'))),
    text('Limit', (quota) => usage(quota, (name) => name.startsWith('limits.'))),
    ageColumn,
  ],
});

/** `cpu` and `memory` are other names of their requests. */
function requestWarnings(hard: StringMap): readonly string[] {
  return ['cpu', 'memory', 'storage', 'ephemeral-storage'].flatMap((resource) => {
    const usesShortName = hard[`requests.${resource}`] === undefined && (resource === 'cpu' || resource === 'memory');
    const requestName = usesShortName ? resource : `requests.${resource}`;
    const request = hard[requestName];
    const limit = hard[`limits.${resource}`];
    if (request === undefined || limit === undefined || compareQuantities(request, limit) <= 0) {
      return [];
    }
    return [`ResourceQuota ${requestName} (${request}) should be less than limits.${resource} (${limit})`];
  });
}

function validateQuotaSpec(errors: ErrorList, spec: ResourceQuotaSpec): void {
  validateAmounts(errors, spec.hard, 'spec.hard');
  const names = Object.keys(spec.hard ?? {}).sort();
  const listed = spec.scopes ?? [];
  for (const scope of listed) {
    if (!scopes.has(scope)) {
      errors.push(invalid('spec.scopes', listed, 'unsupported scope'));
    }
    if (names.some((name) => isStandardQuotaResource(name) && !isScopeValidFor(scope, name))) {
      errors.push(invalid('spec.scopes', listed, 'unsupported scope applied to resource'));
    }
  }
  validateScopeConflicts(errors, listed, listed, 'spec.scopes');
  if (spec.scopeSelector !== undefined) {
    validateScopeSelector(errors, spec, names);
  }
}

function validateScopeSelector(errors: ErrorList, spec: ResourceQuotaSpec, names: readonly string[]): void {
  const path = 'spec.scopeSelector.matchExpressions';
  const expressions = spec.scopeSelector?.matchExpressions ?? [];
  for (const { operator, scopeName, values = [] } of expressions) {
    if (!scopes.has(scopeName)) {
      errors.push(invalid(`${path}.scopeName`, scopeName, 'unsupported scope'));
    }
    if (names.some((name) => isStandardQuotaResource(name) && !isScopeValidFor(scopeName, name))) {
      errors.push(invalid(path, spec.scopeSelector, 'unsupported scope applied to resource'));
    }
    if (valuelessScopes.has(scopeName) && operator !== 'Exists') {
      errors.push(invalid(`${path}.operator`, operator, EXISTS_ONLY));
    }
    if (operator === 'In' || operator === 'NotIn') {
      if (values.length === 0) {
        const detail = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector";
        errors.push(required(`${path}.values`, detail));
      }
    } else if (operator === 'Exists' || operator === 'DoesNotExist') {
      if (values.length > 0) {
        const detail = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector";
        errors.push(invalid(`${path}.values`, values, detail));
      }
    } else {
      errors.push(invalid(`${path}.operator`, operator, 'not a valid selector operator'));
    }
  }
  validateScopeConflicts(
    errors,
    expressions.map(({ scopeName }) => scopeName),
    spec.scopes,
    path,
  );
}

function validateScopeConflicts(errors: ErrorList, used: readonly string[], value: unknown, path: string): void {
  for (const pair of conflictingScopes) {
    if (pair.every((scope) => used.includes(scope))) {
      errors.push(invalid(path, value, 'conflicting scopes'));
    }
  }
}

/** Whether a scope can track a resource. All scopes but VolumeAttributesClass apply to pods. */
function isScopeValidFor(scope: string, name: string): boolean {
  switch (scope) {
    case 'BestEffort':
      return name === 'pods';
    case 'VolumeAttributesClass':
      return name === 'persistentvolumeclaims' || name === 'requests.storage';
    case 'Terminating':
    case 'NotTerminating':
    case 'NotBestEffort':
    case 'PriorityClass':
    case 'CrossNamespacePodAffinity':
      return podResources.has(name);
    default:
      return true;
  }
}

function validateAmounts(errors: ErrorList, amounts: StringMap | undefined, path: string): void {
  for (const name in amounts) {
    validateQuotaResourceName(errors, name, `${path}[${name}]`);
    validateResourceQuantity(errors, name, amounts[name] ?? '', `${path}[${name}]`);
  }
}

function usage(quota: ResourceQuota, isShown: (name: string) => boolean): string {
  const hard = quota.status?.hard ?? {};
  const names = Object.keys(hard).filter(isShown).sort();
  return names.map((name) => `${name}: ${ownValue(quota.status?.used, name) ?? '0'}/${hard[name] ?? '0'}`).join(', ');
}
