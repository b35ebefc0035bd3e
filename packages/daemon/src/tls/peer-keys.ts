// The keys that Go's handshake refuses and OpenSSL's accepts.
// Upstream: Go's crypto/tls, processCertsFromClient and verifyServerCertificate.
import { type Certificate, rsaKeyProblem } from '@wherry/formats';

const RSA_BITS_MAX = 8_192;

export type PeerRole = 'client' | 'server';

/** Go would have ended the handshake, before verifying the chain. */
export class PeerKeyError extends Error {}

/** @throws PeerKeyError with Go's message */
export function checkPeerKeys(role: PeerRole, leaf: Certificate, intermediates: readonly Certificate[]): void {
  if ([leaf, ...intermediates].some(({ publicKey }) => (publicKey.rsa?.bits ?? 0) > RSA_BITS_MAX)) {
    throw new PeerKeyError(`tls: ${role} sent certificate containing RSA key larger than ${RSA_BITS_MAX} bits`);
  }
  if (leaf.publicKey.type === undefined) {
    throw new PeerKeyError(
      role === 'client'
        ? 'tls: client certificate contains an unsupported public key'
        : "tls: server's certificate contains an unsupported type of public key",
    );
  }
  const problem = rsaKeyProblem(leaf.publicKey);
  if (problem !== undefined) {
    throw new PeerKeyError(`tls: invalid signature by the ${role} certificate: ${problem}`);
  }
}
