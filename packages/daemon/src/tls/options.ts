// Options for Node's TLS from PEM texts, which are read as Go reads them. OpenSSL does the handshake, in which the peer
// proves that it holds its key, but it never decides whom to trust: `TlsClient` and `clientCertificate` do.
import { constants } from 'node:crypto';
import { DEFAULT_CIPHERS, type SecureContextOptions, type TlsOptions } from 'node:tls';
import { parseBundle, parseKeyPair } from '@wherry/formats';

export interface OwnCertificate {
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

/** Go allows RSA keys of 1024 bits, which OpenSSL's default security level refuses. Go has no DHE, which this level would weaken. */
const GO_CIPHER_RULES = '!DHE:@SECLEVEL=1';

/**
 * For every TLS client and server, also one that verifies nothing. Go's do not renegotiate, and a peer is verified only
 * after the first handshake.
 */
export function withoutRenegotiation(): Pick<SecureContextOptions, 'secureOptions'> {
  return { secureOptions: constants.SSL_OP_NO_RENEGOTIATION };
}

/**
 * For `createSecureContext`.
 * @throws Error with Go's message for a pair that cannot be used
 */
export function contextOptions({ cert = '', key = '' }: OwnCertificate): SecureContextOptions {
  // Without an empty list, Node would load its own CAs.
  const common = { ...withoutRenegotiation(), ca: [] };
  if (cert === '' && key === '') return common;
  const pair = parseKeyPair(cert, key);
  return { ...common, cert: pair.cert, key: pair.key, ciphers: `${DEFAULT_CIPHERS}:${GO_CIPHER_RULES}` };
}

/**
 * For a server. The handshake succeeds with any client certificate or none, so that a bad one can get a 401. OpenSSL gets
 * no CA, since Node discards the intermediates of a chain that OpenSSL has verified.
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
