import { authority, clientIdentities } from './certificate-specs.ts';
import type { Pair } from './check-certificate.ts';
import { issue, loadIssuer } from './issue.ts';

/** Certificates for a server on 127.0.0.1 and for its administrator, and their new CA, whose key is discarded. */
export function loopbackCertificates(nowMs: number): {
  readonly ca: string;
  readonly server: Pair;
  readonly admin: Pair;
} {
  const spec = authority('ca', 'kubernetes');
  const ca = issue(spec, undefined, nowMs);
  const issuer = loadIssuer(ca);
  const names = { commonName: 'kube-apiserver', dnsNames: ['localhost'], ipAddresses: ['127.0.0.1'] };
  const server = issue({ ...spec, ...names, usages: ['server'] }, issuer, nowMs);
  return { ca: ca.cert, server, admin: issue(clientIdentities.admin, issuer, nowMs) };
}
