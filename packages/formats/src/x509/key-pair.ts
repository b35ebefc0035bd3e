// Reads a certificate with its private key. Upstream: Go's crypto/tls, X509KeyPair.
import { type Certificate, parseCertificate } from './certificate.ts';
import { decodePem, encodePem } from './pem.ts';
import { type DerivePoint, type PrivateKey, parsePrivateKey } from './private-key.ts';

/** `cert` and `key` are PEM with nothing else in it, and the key has the label of its format. */
export interface KeyPair {
  readonly cert: string;
  readonly key: string;
  readonly certificate: Certificate;
}

/**
 * Both texts may be the same file.
 * @param derivePoint without it, an ECDSA key is believed to have the point that it states
 * @throws Error with Go's message
 */
export function parseKeyPair(certPem: string, keyPem: string, derivePoint?: DerivePoint): KeyPair {
  const certBlocks = decodePem(certPem);
  const keyBlocks = decodePem(keyPem);
  const chain = certBlocks.filter(({ type }) => type === 'CERTIFICATE');
  const keyBlock = keyBlocks.find(({ type }) => /(?:^| )PRIVATE KEY$/.test(type));
  if (chain[0] === undefined) {
    throw new Error(`tls: ${missingCertificate(certBlocks.map(({ type }) => type))}`);
  }
  if (keyBlock === undefined) {
    throw new Error(`tls: ${missingKey(keyBlocks.map(({ type }) => type))}`);
  }
  const certificate = parseCertificate(chain[0].bytes);
  const { pem, type, publicValue } = privateKeyOf(keyBlock.bytes, derivePoint);
  const { publicKey } = certificate;
  if (publicKey.type === undefined) {
    throw new Error('tls: unknown public key algorithm');
  }
  if (type !== publicKey.type) {
    throw new Error('tls: private key type does not match public key type');
  }
  if (publicValue !== undefined && publicValue !== publicKey.value) {
    throw new Error('tls: private key does not match public key');
  }
  const cert = chain.map(({ bytes }) => encodePem('CERTIFICATE', bytes)).join('');
  return { cert, key: pem, certificate };
}

function missingCertificate(types: readonly string[]): string {
  if (types.length === 0) {
    return 'failed to find any PEM data in certificate input';
  }
  return types.length === 1 && types[0]?.endsWith('PRIVATE KEY')
    ? 'failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched'
    : `failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: [${types.join(' ')}]`;
}

function missingKey(types: readonly string[]): string {
  if (types.length === 0) {
    return 'failed to find any PEM data in key input';
  }
  return types.length === 1 && types[0] === 'CERTIFICATE'
    ? 'found a certificate rather than a key in the PEM for the private key'
    : `failed to find PEM block with type ending in "PRIVATE KEY" in key input after skipping PEM blocks of the following types: [${types.join(' ')}]`;
}

function privateKeyOf(der: Uint8Array, derivePoint: DerivePoint | undefined): PrivateKey {
  try {
    return parsePrivateKey(der, derivePoint);
  } catch (cause) {
    throw new Error('tls: failed to parse private key', { cause });
  }
}
