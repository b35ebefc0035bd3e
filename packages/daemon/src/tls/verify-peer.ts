// Gets a peer's certificates from Node, which does not give them as they were sent, and verifies them as Go does.
import type { Socket } from 'node:net';
import type { DetailedPeerCertificate, TLSSocket } from 'node:tls';
import * as tls from 'node:tls';
import {
  type Certificate,
  CertificatePool,
  decodePem,
  getOrInsert,
  parseBundle,
  parseCertificate,
  screenIntermediates,
  setNewest,
  verifyCertificate,
} from '@wherry/formats';
import { checkSignature } from './keys.ts';
import { checkPeerKeys } from './peer-keys.ts';

/** In both caches the oldest entry is dropped first. */
const POOLS_MAX = 256;
const LEAVES_MAX = 4_096;
/** How many bytes of certificates a process reads through `getPeerX509Certificate`, which never frees them. */
const UNFREED_BYTES_MAX = 2 << 20;
/**
 * A client's intermediates are screened if there are more than this. Verifying so few costs little, and it keeps Go's
 * reason for a refusal.
 */
const UNSCREENED_MAX = 2;

const TRUSTS_NOBODY = '# no certificates';

interface Connection {
  /** The peer's own certificate; undefined if it sent none. */
  readonly leaf: Buffer | undefined;
  intermediates: readonly Uint8Array[];
  /** Whether there is no point in looking for further ones. */
  isComplete: boolean;
}

const pools = new Map<string, CertificatePool>();
/** The intermediates by leaf, for when the peer's cannot be read: a resumed session holds only the leaf. */
const verifiedIntermediates = new Map<string, readonly Uint8Array[]>();
const connections = new WeakMap<TLSSocket, Connection>();
let unfreedBytes = 0;

/**
 * @param bundle PEM; empty for the machine's CAs.
 * @throws Error for a bundle without a certificate
 */
export function poolOf(bundle: string): CertificatePool {
  if (bundle === TRUSTS_NOBODY) {
    return new CertificatePool([]);
  }
  const pool = pools.get(bundle) ?? new CertificatePool(parseBundle(bundle || machineBundle()));
  setNewest(pools, bundle, pool, POOLS_MAX);
  return pool;
}

/**
 * Checks a CA file of the store or of its client. As in etcd, a file without PEM blocks is accepted, and nobody is trusted then.
 * @throws Error for a bundle without a certificate
 */
export function readEtcdBundle(text: string): string {
  if (decodePem(text).length === 0) {
    return TRUSTS_NOBODY;
  }
  parseBundle(text);
  return text;
}

/** The system's CAs as for Go (with `SSL_CERT_FILE` and `SSL_CERT_DIR`), and Node's own with `NODE_EXTRA_CA_CERTS`. */
function machineBundle(): string {
  return [...tls.getCACertificates('system'), ...tls.getCACertificates('default')].join('\n');
}

/**
 * @param host what a server's certificate must name; undefined for a client's
 * @returns the chain from the peer's certificate to one of the bundle; undefined if the peer sent none
 * @throws Error with Go's message
 */
export function verifyPeer(
  socket: TLSSocket,
  bundle: string,
  host: string | undefined,
  nowMs: number,
): readonly Certificate[] | undefined {
  const connection = connectionOf(socket);
  if (connection.leaf === undefined) {
    return undefined;
  }
  const leaf = parseCertificate(connection.leaf);
  const key = connection.leaf.toString('latin1');
  const purpose = host === undefined ? ({ usage: 'client auth' } as const) : ({ usage: 'server auth', host } as const);
  const role = host === undefined ? 'client' : 'server';
  const verify = (): readonly Certificate[] => {
    const sent = connection.intermediates.map((raw) => parseCertificate(raw));
    checkPeerKeys(role, leaf, sent);
    const options = { ...purpose, roots: poolOf(bundle), intermediates: sent, nowMs, checkSignature };
    const isScreened = role === 'client' && sent.length > UNSCREENED_MAX;
    const intermediates = isScreened ? screenIntermediates(leaf, options) : sent;
    const chain = verifyCertificate(leaf, { ...options, intermediates });
    const used = chain.slice(1, -1).map(({ raw }) => raw);
    if (used.length > 0) {
      setNewest(verifiedIntermediates, key, used, LEAVES_MAX);
    }
    return chain;
  };
  try {
    return verify();
  } catch (error) {
    if (connection.isComplete) {
      throw error;
    }
    const canRead = !socket.isSessionReused() && unfreedBytes <= UNFREED_BYTES_MAX;
    const others = canRead ? allIntermediates(socket) : (verifiedIntermediates.get(key) ?? []);
    if (others.length === 0) {
      throw error;
    }
    connection.intermediates = others;
    return verify();
  } finally {
    connection.isComplete = true;
  }
}

/**
 * A listener of `secureConnection`, for a server that verifies a client only at its requests. OpenSSL leaves an error
 * behind for a certificate that it finds invalid, and Node ends the connection with that error at the next read.
 * Reading the certificate clears it.
 */
export function readPeerCertificates(socket: Socket): void {
  if (!(socket instanceof tls.TLSSocket)) {
    return;
  }
  try {
    connectionOf(socket);
  } catch {
    // Here the error would end the process. `verifyPeer` reads again, and reports it for the request.
  }
}

function connectionOf(socket: TLSSocket): Connection {
  return getOrInsert(connections, socket, () => {
    const [leaf, ...intermediates] = linkedChain(socket);
    return { leaf, intermediates, isComplete: false };
  });
}

/** The earliest end in a chain. */
export function expiryOf(chain: readonly Certificate[]): number {
  return Math.min(...chain.map(({ notAfterMs }) => notAfterMs));
}

/** The peer's certificate and, for each, the issuer that OpenSSL picks among those that were sent. It is nearly always Go's. */
function linkedChain(socket: TLSSocket): readonly Buffer[] {
  const chain = new Set<DetailedPeerCertificate>();
  let next = socket.getPeerCertificate(true);
  // A root is its own issuer.
  while (next?.raw !== undefined && !chain.has(next)) {
    chain.add(next);
    next = next.issuerCertificate;
  }
  return [...chain].map(({ raw }) => raw);
}

/** Node gives them only once for a connection. */
function allIntermediates(socket: TLSSocket): readonly Buffer[] {
  const sent: Buffer[] = [];
  let next = socket.getPeerX509Certificate()?.issuerCertificate;
  while (next !== undefined) {
    sent.push(next.raw);
    unfreedBytes += next.raw.length;
    next = next.issuerCertificate;
  }
  return sent;
}
