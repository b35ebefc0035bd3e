// Upstream: MaybeDefaultWithSelfSignedCerts in k8s.io/apiserver/pkg/server/options/serving.go.
import { isIP } from 'node:net';
import { createCertificate, SERIAL_BYTES } from '@wherry/formats';
import type { Random } from '../random/random.ts';
import { newRsaKey, signerOf } from '../tls/keys.ts';

const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;

/**
 * A certificate and its key in PEM, for a server that was given none.
 * @param hosts names and addresses; the first is also in the common name
 * @param key its type decides which suites of TLS 1.2 work. The programs of Kubernetes make an RSA key.
 */
export function selfSignedPair(
  hosts: readonly string[],
  nowMs: number,
  random: Random,
  key = newRsaKey(),
): { readonly cert: string; readonly key: string } {
  const signer = signerOf(key);
  const notBeforeMs = nowMs - HOUR_MS;
  const template = {
    serialNumber: random.bytes(SERIAL_BYTES),
    subject: { commonName: `${hosts[0]}@${Math.floor(nowMs / 1000)}`, organizations: [] },
    names: {
      dnsNames: hosts.filter((host) => isIP(host) === 0),
      ipAddresses: hosts.filter((host) => isIP(host) !== 0),
    },
    publicKey: signer.publicKey,
    notBeforeMs,
    notAfterMs: notBeforeMs + YEAR_MS,
    usages: ['digital signature', 'key encipherment', 'server auth'],
  };
  return { cert: createCertificate(template, signer), key };
}
