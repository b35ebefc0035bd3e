import type { StorageVersion, StorageVersionMigration } from '@wherry/api';
import { ageColumn, nameColumn, shortList, text, unset } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import { checkImmutable, checkRequired } from '../validation/common.ts';
import { asPrefix, dns1123Subdomain, pathSegment } from '../validation/names.ts';

const shownMax = 3;

export const storageVersionStrategy = strategyOf<StorageVersion>({
  validateName: asPrefix(pathSegment),
  statusKeepsMetadata: true,
  columns: [
    nameColumn,
    text('CommonEncodingVersion', ({ status }) => status?.commonEncodingVersion ?? unset),
    text('StorageVersions', ({ status }) => {
      const versions = status?.storageVersions ?? [];
      const shown = versions.map(({ apiServerID, encodingVersion }) => `${apiServerID}=${encodingVersion}`);
      return shortList(shown, shownMax, shown.length) || unset;
    }),
    ageColumn,
  ],
});

export const storageVersionMigrationStrategy = strategyOf<StorageVersionMigration>({
  validateName: asPrefix(dns1123Subdomain),
  check: (findings, { spec }) => {
    checkRequired(findings, spec?.resource?.resource, 'spec.resource.resource', 'resource is required');
    checkRequired(findings, spec?.resource?.version, 'spec.resource.version', 'version is required');
  },
  checkUpdate: (findings, next, old) => {
    checkImmutable(findings, next.spec?.resource, old.spec?.resource, 'spec.resource');
  },
  columns: [
    nameColumn,
    text('Resource', ({ spec }) => {
      const { group = '', resource = '', version = '' } = spec?.resource ?? {};
      return `${resource}.${version}.${group}`;
    }),
  ],
});
