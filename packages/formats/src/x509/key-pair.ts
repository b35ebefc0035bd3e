// Reads a certificate with its private key. Upstream: Go's crypto/tls, X509KeyPair.
import { type Certificate, parseCertificate } from './certificate.ts';
import { DerReader, hex } from './der-reader.ts';
import { Tag } from './der-writer.ts';
import { type KeyType, keyTypes, UNCOMPRESSED_POINT } from './keys.ts';
import { decodePem, encodePem } from './pem.ts';

/** `cert` and `key` are PEM with nothing else in it, and the key has the label of its format. */
export interface KeyPair {
  readonly cert: string;
  readonly key: string;
  readonly certificate: Certificate;
}

interface PrivateKey {
  readonly label: string;
  readonly type: KeyType | undefined;
  /** As `PublicKey.value`. Undefined where the encoding does not hold it. */
  readonly publicValue: string | undefined;
}

const UNREADABLE = 'failed to parse private key';

/**
 * Both texts may be the same file.
 * @throws Error with Go's message
 */
export function parseKeyPair(certPem: string, keyPem: string): KeyPair {
  const certBlocks = decodePem(certPem);
  const keyBlocks = decodePem(keyPem);
  const chain = certBlocks.filter(({ type }) => type === 'CERTIFICATE');
  const keyBlock = keyBlocks.find(({ type }) => /(?:^| )PRIVATE KEY$/.test(type));
  if (chain[0] === undefined) throw new Error(`tls: ${missingCertificate(certBlocks.map(({ type }) => type))}`);
  if (keyBlock === undefined) throw new Error(`tls: ${missingKey(keyBlocks.map(({ type }) => type))}`);
  const certificate = parseCertificate(chain[0].bytes);
  const { label, type, publicValue } = parsePrivateKey(keyBlock.bytes);
  const { publicKey } = certificate;
  if (publicKey.type === undefined) throw new Error('tls: unknown public key algorithm');
  if (type !== publicKey.type) throw new Error('tls: private key type does not match public key type');
  if (publicValue !== undefined && publicValue !== publicKey.value) {
    throw new Error('tls: private key does not match public key');
  }
  const cert = chain.map(({ bytes }) => encodePem('CERTIFICATE', bytes)).join('');
  return { cert, key: encodePem(label, keyBlock.bytes), certificate };
}

function missingCertificate(types: readonly string[]): string {
  if (types.length === 0) return 'failed to find any PEM data in certificate input';
  return types.length === 1 && types[0]?.endsWith('PRIVATE KEY')
    ? 'failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched'
    : `failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: [${types.join(' ')}]`;
}

function missingKey(types: readonly string[]): string {
  if (types.length === 0) return 'failed to find any PEM data in key input';
  return types.length === 1 && types[0] === 'CERTIFICATE'
    ? 'found a certificate rather than a key in the PEM for the private key'
    : `failed to find PEM block with type ending in "PRIVATE KEY" in key input after skipping PEM blocks of the following types: [${types.join(' ')}]`;
}

/** PKCS#1, PKCS#8 or SEC 1, whatever the block's label says. The value after the version tells them apart. */
function parsePrivateKey(der: Uint8Array): PrivateKey {
  const fieldsOf = (bytes: Uint8Array): DerReader => {
    const fields = new DerReader(bytes, UNREADABLE).enter();
    fields.integer();
    return fields;
  };
  try {
    const outer = fieldsOf(der);
    if (!outer.has(Tag.sequence)) return bareKey(outer);
    const type = keyTypes[outer.enter().objectIdentifier()];
    const inner = outer.read(Tag.octetString).contents;
    const publicValue = type === 'RSA' || type === 'ECDSA' ? bareKey(fieldsOf(inner)).publicValue : undefined;
    return { label: 'PRIVATE KEY', type, publicValue };
  } catch (cause) {
    throw new Error(`tls: ${UNREADABLE}`, { cause });
  }
}

/** Reads a key in PKCS#1 or SEC 1, from the field after its version. */
function bareKey(fields: DerReader): PrivateKey {
  if (fields.has(Tag.integer)) {
    return { label: 'RSA PRIVATE KEY', type: 'RSA', publicValue: fields.integer().toString(16) };
  }
  fields.read(Tag.octetString);
  if (fields.has(Tag.explicit)) fields.next();
  const point = fields.has(Tag.explicit + 1) ? fields.enter(Tag.explicit + 1).bitString().bytes : undefined;
  return {
    label: 'EC PRIVATE KEY',
    type: 'ECDSA',
    publicValue: point?.[0] === UNCOMPRESSED_POINT ? hex(point) : undefined,
  };
}
