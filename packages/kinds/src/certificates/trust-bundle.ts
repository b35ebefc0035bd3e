// Upstream: pkg/apis/certificates/validation/validation.go, ValidateClusterTrustBundle.
import type { ClusterTrustBundle } from '@wherry/api';
import { nameColumn, none, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { type ErrorList, invalid } from '../validation/errors.ts';
import { validateImmutable } from '../validation/fields.ts';
import { trustBundleName, validateSignerName } from '../validation/signer-names.ts';

export const clusterTrustBundleStrategy = defineStrategy<ClusterTrustBundle>({
  // The valid names depend on the signer, so `validateObject` checks the name.
  validateName: () => [],
  allowUnconditionalUpdate: false,
  validateObject: (errors, { metadata, spec }) => {
    const signer = spec?.signerName ?? '';
    const name = metadata?.name ?? '';
    const messages = name === '' ? [] : trustBundleName(name, signer);
    for (const message of messages) errors.push(invalid('metadata.name', name, message));
    if (signer !== '') validateSignerName(errors, signer, 'spec.signerName');
  },
  validateCreate: (errors, { spec }) => validateTrustBundle(errors, spec?.trustBundle ?? '', 'spec.trustBundle'),
  validateChange: (errors, next, old) => {
    const bundle = next.spec.trustBundle ?? '';
    if (bundle !== old.spec.trustBundle) validateTrustBundle(errors, bundle, 'spec.trustBundle');
    validateImmutable(errors, next.spec.signerName, old.spec.signerName, 'spec.signerName');
  },
  fieldSelectors: { 'spec.signerName': ({ spec }) => spec.signerName ?? '' },
  columns: [nameColumn, text('SignerName', ({ spec }) => spec.signerName || none)],
});

const block = /^-----BEGIN ([^\n]*)-----[ \t\r]*\n([\s\S]*?)^-----END \1-----/gm;
/** The DER of the `basicConstraints` extension, critical or not, with `cA: TRUE`. */
const caConstraint = /06 03 55 1d 13 (?:01 01 ff )?04 .. 30 .. 01 01 ff/;
const header = /^[^\n]*:/;

/** A bundle holds CA certificates without duplicates, and no other PEM blocks. */
export function validateTrustBundle(errors: ErrorList, bundle: string, path: string): void {
  const entries = [...bundle.matchAll(block)].filter(([, , body = '']) => header.test(body) || isBase64(body));
  const messages = entries.flatMap(([, type = '', body = ''], index) => {
    const message = blockProblem(type, body);
    return message === undefined ? [] : [`entry ${index} ${message}`];
  });
  if (entries.length === 0) messages.push('at least one trust anchor must be provided');
  if (messages.length === 0) {
    const bodies = Map.groupBy(entries.keys(), (index) => entries[index]?.[2]?.replace(/\s/g, ''));
    for (const indices of bodies.values()) {
      if (indices.length > 1) messages.push(`duplicate trust anchor (indices [${indices.join(' ')}])`);
    }
  }
  for (const message of messages) errors.push(invalid(path, '<value omitted>', message));
}

function blockProblem(type: string, body: string): string | undefined {
  if (type !== 'CERTIFICATE') return `has bad block type: ${type}`;
  if (header.test(body)) return 'has PEM block headers';
  const bytes = atob(body.replace(/\s/g, ''));
  if (!isSequence(bytes)) return 'does not parse as X.509';
  const hex = Array.from(bytes, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join(' ');
  return caConstraint.test(hex) ? undefined : 'does not have the CA bit set';
}

/** Whether the bytes are one DER SEQUENCE of the declared length. Its contents are not parsed. */
function isSequence(bytes: string): boolean {
  const first = bytes.charCodeAt(1);
  const lengthBytes = first < 0x80 ? 0 : first - 0x80;
  let length = lengthBytes === 0 ? first : 0;
  for (let at = 0; at < lengthBytes; at += 1) length = length * 256 + bytes.charCodeAt(2 + at);
  return bytes.startsWith('0') && length > 0 && bytes.length === 2 + lengthBytes + length;
}

function isBase64(body: string): boolean {
  const text = body.replace(/\s/g, '');
  return text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text);
}
