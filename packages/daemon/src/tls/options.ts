// Options for Node's TLS from PEM texts, which are read as Go reads them. OpenSSL does the handshake, in which the peer
// proves that it holds its key, but it never decides whom to trust: `TlsClient` and `clientCertificate` do.

import { constants } from 'node:crypto';
import type { SecureContextOptions, TlsOptions } from 'node:tls';
import { parseBundle } from '@wherry/formats';
import { loadKeyPair } from './keys.ts';
import { cipherList } from './suites.ts';

export interface OwnCertificate {
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

/** Go 1.25's `defaultSupportedSignatureAlgorithms`, less SHA-1, which it allows only with a GODEBUG setting. */
const SIGNATURE_ALGORITHMS = [
  'rsa_pss_rsae_sha256',
  'ecdsa_secp256r1_sha256',
  'ed25519',
  'rsa_pss_rsae_sha384',
  'rsa_pss_rsae_sha512',
  'rsa_pkcs1_sha256',
  'rsa_pkcs1_sha384',
  'rsa_pkcs1_sha512',
  'ecdsa_secp384r1_sha384',
  'ecdsa_secp521r1_sha512',
].join(':');

/**
 * Go 1.25's `defaultCurvePreferences`. A client sends a key share for those with `*`. A server prefers the one before `/`
 * even if it has to ask for its share. OpenSSL has that one, and this syntax, from 3.5 on.
 */
function groups(): string {
  const hasMlKem = !/^3\.[0-4]\./.test(process.versions.openssl);
  return `${hasMlKem ? '*X25519MLKEM768/*' : ''}X25519:P-256:P-384:P-521`;
}

/** Go's defaults in the place of Node's, for every TLS client and server, also one that verifies nothing. */
export function tlsDefaults(): SecureContextOptions {
  // Go does not renegotiate, and a peer is verified only after the first handshake. So a server needs no RFC 5746.
  const renegotiation = constants.SSL_OP_NO_RENEGOTIATION | constants.SSL_OP_LEGACY_SERVER_CONNECT;
  return {
    minVersion: 'TLSv1.2',
    ciphers: cipherList(),
    honorCipherOrder: true,
    ecdhCurve: groups(),
    sigalgs: SIGNATURE_ALGORITHMS,
    // A client that names ChaCha20 first has no hardware for AES.
    secureOptions: renegotiation | constants.SSL_OP_PRIORITIZE_CHACHA,
  };
}

/**
 * Builds the options for `createSecureContext`.
 * @throws Error with Go's message for a pair that cannot be used
 */
export function contextOptions({ cert = '', key = '' }: OwnCertificate): SecureContextOptions {
  // Without an empty list, Node would load its own CAs.
  const common = { ...tlsDefaults(), ca: [] };
  if (cert === '' && key === '') {
    return common;
  }
  const pair = loadKeyPair(cert, key);
  return { ...common, cert: pair.cert, key: pair.key };
}

/**
 * Builds a server's options. The handshake succeeds with any client certificate or none, so that a bad one can get a
 * 401. OpenSSL gets no CA, since Node discards the intermediates of a chain that OpenSSL has verified.
 * @param clientAuthorities CA bundles; without any, no certificate is asked for
 * @throws Error for a bundle without a certificate
 */
export function serverOptions(
  own: OwnCertificate,
  clientAuthorities: readonly (string | undefined)[] = [],
): TlsOptions {
  const authorities = clientAuthorities.flatMap((bundle) => (bundle ? parseBundle(bundle) : []));
  return { ...contextOptions(own), requestCert: authorities.length > 0, rejectUnauthorized: false };
}
