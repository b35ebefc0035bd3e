import type { ClusterTrustBundle } from '@wherry/api';
import { nameColumn, none, text } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import { checkImmutable } from '../validation/common.ts';
import { type Findings, invalid } from '../validation/errors.ts';
import { checkSignerName, trustBundleName } from '../validation/signer-names.ts';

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

const block = /^-----BEGIN ([^\n]*)-----[ \t\r]*\n([\s\S]*?)^-----END \1-----/gm;
/** The extension `basicConstraints`, critical or not, with `cA: TRUE`. */
const authority = /06 03 55 1d 13 (?:01 01 ff )?04 .. 30 .. 01 01 ff/;
const header = /^[^\n]*:/;

/** Certificates of authorities, each once, and nothing else that looks like PEM. */
export function checkTrustBundle(findings: Findings, bundle: string, path: string): void {
  const entries = [...bundle.matchAll(block)].filter(([, , body = '']) => header.test(body) || isBase64(body));
  const messages = entries.flatMap(([, type = '', body = ''], index) => {
    const message = wrongWith(type, body);
    return message === undefined ? [] : [`entry ${index} ${message}`];
  });
  if (entries.length === 0) messages.push('at least one trust anchor must be provided');
  if (messages.length === 0) {
    const bodies = Map.groupBy(entries.keys(), (index) => entries[index]?.[2]?.replace(/\s/g, ''));
    for (const indices of bodies.values()) {
      if (indices.length > 1) messages.push(`duplicate trust anchor (indices [${indices.join(' ')}])`);
    }
  }
  for (const message of messages) findings.push(invalid(path, '<value omitted>', message));
}

function wrongWith(type: string, body: string): string | undefined {
  if (type !== 'CERTIFICATE') return `has bad block type: ${type}`;
  if (header.test(body)) return 'has PEM block headers';
  const bytes = atob(body.replace(/\s/g, ''));
  if (!isSequence(bytes)) return 'does not parse as X.509';
  const hex = Array.from(bytes, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join(' ');
  return authority.test(hex) ? undefined : 'does not have the CA bit set';
}

/** Whether it is what its first bytes say: a DER sequence of this length. What is inside, those will see who trust it. */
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
