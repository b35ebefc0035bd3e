// Upstream: pkg/apis/certificates/validation/validation.go, ValidateClusterTrustBundle.

import { type ClusterTrustBundle, resources } from '@wherry/api';
import { decodePem, type PemBlock, parseCertificate, utf8Length } from '@wherry/formats';
import { NONE, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, invalid, tooLong } from '../validation/errors.ts';
import { validateImmutable } from '../validation/fields.ts';
import { trustBundleName, validateSignerName } from '../validation/signer-names.ts';

const specSchema = schemaOf(resources.clustertrustbundles).field('spec');

const BUNDLE_SIZE_BYTES_MAX = 1024 * 1024;

export const clusterTrustBundleStrategy = defineStrategy<ClusterTrustBundle>({
  // The valid names depend on the signer, so `validateObject` checks the name.
  validateName: () => [],
  allowUnconditionalUpdate: false,
  validateObject: (errors, { metadata, spec }) => {
    const signer = spec?.signerName ?? '';
    const name = metadata?.name ?? '';
    const messages = name === '' ? [] : trustBundleName(name, signer);
    for (const message of messages) {
      errors.push(invalid('metadata.name', name, message));
    }
    if (signer !== '') {
      validateSignerName(errors, signer, 'spec.signerName');
    }
  },
  validateCreate: (errors, { spec }) => validateTrustBundle(errors, spec?.trustBundle ?? '', 'spec.trustBundle'),
  validateChange: (errors, next, old) => {
    const bundle = next.spec.trustBundle ?? '';
    if (bundle !== old.spec.trustBundle) {
      validateTrustBundle(errors, bundle, 'spec.trustBundle');
    }
    validateImmutable(
      errors,
      specSchema.field('signerName'),
      next.spec.signerName,
      old.spec.signerName,
      'spec.signerName',
    );
  },
  fieldSelectors: { 'spec.signerName': ({ spec }) => spec.signerName ?? '' },
  columns: [nameColumn, text('SignerName', ({ spec }) => spec.signerName || NONE)],
});

/** A bundle holds CA certificates without duplicates, and no other PEM blocks. */
export function validateTrustBundle(errors: ErrorList, bundle: string, path: string): void {
  if (utf8Length(bundle) > BUNDLE_SIZE_BYTES_MAX) {
    errors.push(tooLong(path, BUNDLE_SIZE_BYTES_MAX));
    return;
  }
  const entries = decodePem(bundle);
  const messages = entries.flatMap((block, index) => {
    const message = blockProblem(block);
    return message === undefined ? [] : [`entry ${index} ${message}`];
  });
  if (entries.length === 0) {
    messages.push('at least one trust anchor must be provided');
  }
  if (messages.length === 0) {
    const bodies = Map.groupBy(entries.keys(), (index) => entries[index]?.bytes.join());
    for (const indices of bodies.values()) {
      if (indices.length > 1) {
        messages.push(`duplicate trust anchor (indices [${indices.join(' ')}])`);
      }
    }
  }
  for (const message of messages) {
    errors.push(invalid(path, '<value omitted>', message));
  }
}

function blockProblem({ type, hasHeaders, bytes }: PemBlock): string | undefined {
  if (type !== 'CERTIFICATE') {
    return `has bad block type: ${type}`;
  }
  if (hasHeaders) {
    return 'has PEM block headers';
  }
  try {
    return parseCertificate(bytes).isAuthority ? undefined : 'does not have the CA bit set';
  } catch {
    return 'does not parse as X.509';
  }
}
