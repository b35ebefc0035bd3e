// StorageVersion (internal.apiserver.k8s.io) and StorageVersionMigration (storagemigration.k8s.io).
// Upstream: pkg/apis/apiserverinternal/validation/validation.go; pkg/apis/storagemigration/validation/validation.go.
import { isConditionTrue, resources, type StorageVersion, type StorageVersionMigration } from '@wherry/api';
import { ageColumn, nameColumn, shortList, text, UNSET } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { validateConditions } from '../validation/conditions.ts';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, invalid } from '../validation/errors.ts';
import { validateImmutable, validateRequired } from '../validation/fields.ts';
import { asPrefix, dns1035Label, dns1123Subdomain, pathSegment } from '../validation/names.ts';

const specSchema = schemaOf(resources.storageversionmigrations).field('spec');
const revisionSchema = schemaOf(resources.storageversionmigrations).field('status').field('resourceVersion');

const SHOWN_MAX = 3;
const stages = ['Running', 'Failed', 'Succeeded'];

export const storageVersionStrategy = defineStrategy<StorageVersion>({
  validateName: asPrefix(pathSegment),
  statusKeepsMetadata: true,
  columns: [
    nameColumn,
    text('CommonEncodingVersion', ({ status }) => status?.commonEncodingVersion ?? UNSET),
    text('StorageVersions', ({ status }) => {
      const versions = status?.storageVersions ?? [];
      const shown = versions.map(({ apiServerID, encodingVersion }) => `${apiServerID}=${encodingVersion}`);
      return shortList(shown, SHOWN_MAX) || UNSET;
    }),
    ageColumn,
  ],
});

export const storageVersionMigrationStrategy = defineStrategy<StorageVersionMigration>({
  validateObject: (errors, { spec }) => {
    const { group = '', resource = '' } = spec?.resource ?? {};
    validateRequired(errors, resource, 'spec.resource.resource', 'resource is required to be set');
    for (const [path, value, rule] of [
      ['spec.resource.resource', resource, dns1035Label],
      ['spec.resource.group', group, dns1123Subdomain],
    ] as const) {
      const problems = value === '' ? [] : rule(value);
      if (problems.length > 0) {
        errors.push(invalid(path, value, problems.join(',')));
      }
    }
  },
  statusKeepsMetadata: true,
  validateStatus: validateMigrationStatus,
  validateChange: (errors, next, old) => {
    validateImmutable(errors, specSchema, next.spec, old.spec, 'spec');
  },
  columns: [
    nameColumn,
    text('Resource', ({ spec }) => {
      const { group = '', resource = '' } = spec?.resource ?? {};
      return [resource, group].filter(Boolean).join('.');
    }),
    text('Status', ({ status }) => {
      const reached = status?.conditions?.findLast((each) => each.status === 'True' && stages.includes(each.type));
      return reached?.type ?? 'Unknown';
    }),
  ],
});

/** A migration keeps the revision at which it began, and its outcome. */
function validateMigrationStatus(errors: ErrorList, next: StorageVersionMigration, old: StorageVersionMigration): void {
  const { resourceVersion = '' } = next.status ?? {};
  if (resourceVersion !== '' && !/^[1-9]\d*$/.test(resourceVersion)) {
    errors.push(
      invalid('status.resourceVersion', resourceVersion, `resource version is not well formed: ${resourceVersion}`),
    );
  }
  validateConditions(errors, next.status?.conditions ?? [], 'status.conditions');
  if (old.status?.resourceVersion) {
    validateImmutable(
      errors,
      revisionSchema,
      next.status?.resourceVersion ?? '',
      old.status.resourceVersion,
      'status.resourceVersion',
    );
  }
  const conditions = next.status?.conditions;
  const refuse = (detail: string) => errors.push(invalid('status.conditions', conditions, detail));
  const hasSucceeded = isConditionTrue(conditions, 'Succeeded');
  const hasFailed = isConditionTrue(conditions, 'Failed');
  if (hasSucceeded && hasFailed) {
    refuse('Both success and failed conditions cannot be true at the same time');
  }
  if (!hasSucceeded && isConditionTrue(old.status?.conditions, 'Succeeded')) {
    refuse('Success condition cannot be set to false once it is true');
  }
  if (!hasFailed && isConditionTrue(old.status?.conditions, 'Failed')) {
    refuse('Failed condition cannot be set to false once it is true');
  }
}
