// The one reader of client certificates, for every server.
// Upstream: k8s.io/apiserver/pkg/authentication/request/x509.
import { createHash } from 'node:crypto';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { getOrInsert, messageOf, type Subject } from '@wherry/formats';
import { expiryOf, verifyPeer } from '../tls/verify-peer.ts';
import { systemClock } from './system-clock.ts';

export type ClientCertificate =
  | { readonly kind: 'none' }
  | { readonly kind: 'untrusted'; readonly reason: string }
  | ({
      readonly kind: 'trusted';
      /** SHA-256 of the certificate, hexadecimal. */
      readonly fingerprint: string;
      /** The earliest end in its chain. */
      readonly expiresAtMs: number;
    } & Subject);

interface CachedResult {
  readonly certificate: ClientCertificate;
  readonly untilMs: number;
}

/** The results are cached by connection and then by CA bundle. */
const results = new WeakMap<TLSSocket, Map<string, CachedResult>>();

/** A certificate that is not trusted may become valid, so it is verified again after this time. */
const UNTRUSTED_MS = 1_000;

/** The client's certificate, verified against a CA bundle (PEM). Ask for each request: a connection can outlive it. */
export function clientCertificate(socket: Socket, authority: string | undefined): ClientCertificate {
  if (!authority || !(socket instanceof TLSSocket)) {
    return { kind: 'none' };
  }
  const ofSocket = getOrInsert(results, socket, () => new Map());
  const known = ofSocket.get(authority);
  const nowMs = systemClock.now();
  if (known !== undefined && nowMs <= known.untilMs) {
    return known.certificate;
  }
  const certificate = verified(socket, authority, nowMs);
  ofSocket.set(authority, {
    certificate,
    untilMs: certificate.kind === 'trusted' ? certificate.expiresAtMs : nowMs + UNTRUSTED_MS,
  });
  return certificate;
}

function verified(socket: TLSSocket, authority: string, nowMs: number): ClientCertificate {
  try {
    const chain = verifyPeer(socket, authority, undefined, nowMs) ?? [];
    const [leaf] = chain;
    if (leaf === undefined) {
      return { kind: 'none' };
    }
    const fingerprint = createHash('sha256').update(leaf.raw).digest('hex');
    return {
      kind: 'trusted',
      ...leaf.subject,
      fingerprint,
      expiresAtMs: expiryOf(chain),
    };
  } catch (error) {
    return { kind: 'untrusted', reason: messageOf(error) };
  }
}
