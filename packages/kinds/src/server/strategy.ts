// Kinds by which API servers speak of themselves, and of trust: shown as upstream shows them.
import type { ClusterTrustBundle, StorageVersion, StorageVersionMigration } from '@wherry/api';
import { ageColumn, nameColumn, none, shortList, text, unset } from '../cells.ts';
import { checkImmutable, checkRequired } from '../checks.ts';
import { invalid } from '../findings.ts';
import { asPrefix, dns1123Subdomain, pathSegment } from '../names.ts';
import { strategyOf } from '../plain.ts';
import { checkSignerName, trustBundleName } from '../signer-names.ts';
import { checkTrustBundle } from './trust-bundle.ts';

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

export const clusterTrustBundleStrategy = strategyOf<ClusterTrustBundle>({
  // What the name may be depends on the signer.
  validateName: () => [],
  allowUnconditionalUpdate: false,
  check: (findings, { metadata, spec }) => {
    const signer = spec?.signerName ?? '';
    const name = metadata?.name ?? '';
    const messages = name === '' ? [] : trustBundleName(name, signer);
    for (const message of messages) findings.push(invalid('metadata.name', name, message));
    if (signer !== '') checkSignerName(findings, signer, 'spec.signerName');
  },
  checkCreate: (findings, { spec }) => checkTrustBundle(findings, spec?.trustBundle ?? '', 'spec.trustBundle'),
  checkUpdate: (findings, next, old) => {
    const bundle = next.spec.trustBundle ?? '';
    if (bundle !== old.spec.trustBundle) checkTrustBundle(findings, bundle, 'spec.trustBundle');
    checkImmutable(findings, next.spec.signerName, old.spec.signerName, 'spec.signerName');
  },
  fieldSelectors: { 'spec.signerName': ({ spec }) => spec.signerName ?? '' },
  columns: [nameColumn, text('SignerName', ({ spec }) => spec.signerName || none)],
});
