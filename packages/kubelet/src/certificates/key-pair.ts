import { loadKeyPair } from '@wherry/daemon';
import type { CertificateInfo } from './plan/rotation.ts';

/** A certificate and its key, as PEM. */
export interface Pair {
  readonly cert: string;
  readonly key: string;
}

/** A parsed pair whose key matches its certificate. */
export interface ParsedKeyPair extends Pair {
  readonly info: CertificateInfo;
}

/** @throws when either part cannot be parsed, or the key does not match */
export function readPair(pair: Pair): ParsedKeyPair {
  const { cert, key, certificate } = loadKeyPair(pair.cert, pair.key);
  const { subject, names, notBeforeMs, notAfterMs } = certificate;
  const { commonName, organizations } = subject;
  return { cert, key, info: { commonName, organizations, ipAddresses: names.ipAddresses, notBeforeMs, notAfterMs } };
}
