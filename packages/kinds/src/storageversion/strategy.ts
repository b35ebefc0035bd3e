// StorageVersion (internal.apiserver.k8s.io) and StorageVersionMigration (storagemigration.k8s.io).
// Upstream: pkg/apis/apiserverinternal/validation/validation.go; pkg/apis/storagemigration/validation/validation.go.
import type { StorageVersion, StorageVersionMigration } from '@wherry/api';
import { ageColumn, nameColumn, shortList, text, UNSET } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { validateImmutable, validateRequired } from '../validation/fields.ts';
import { asPrefix, pathSegment } from '../validation/names.ts';

const SHOWN_MAX = 3;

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
    validateRequired(errors, spec?.resource?.resource, 'spec.resource.resource', 'resource is required');
    validateRequired(errors, spec?.resource?.version, 'spec.resource.version', 'version is required');
  },
  validateChange: (errors, next, old) => {
    validateImmutable(errors, next.spec?.resource, old.spec?.resource, 'spec.resource');
  },
  columns: [
    nameColumn,
    text('Resource', ({ spec }) => {
      const { group = '', resource = '', version = '' } = spec?.resource ?? {};
      return `${resource}.${version}.${group}`;
    }),
  ],
});
