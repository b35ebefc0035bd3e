// Translates Node's connection errors to Go's messages, which users know and search for.
import { formatHostPort } from '@wherry/formats';

const unknownAuthority = 'x509: certificate signed by unknown authority';
const expired = 'x509: certificate has expired or is not yet valid';

const certificateProblems: Readonly<Record<string, string>> = {
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: unknownAuthority,
  UNABLE_TO_GET_ISSUER_CERT: unknownAuthority,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: unknownAuthority,
  SELF_SIGNED_CERT_IN_CHAIN: unknownAuthority,
  DEPTH_ZERO_SELF_SIGNED_CERT: unknownAuthority,
  CERT_SIGNATURE_FAILURE: unknownAuthority,
  CERT_HAS_EXPIRED: expired,
  CERT_NOT_YET_VALID: expired,
};

const systemErrors: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  EHOSTUNREACH: 'no route to host',
  ENETUNREACH: 'network is unreachable',
  ETIMEDOUT: 'connection timed out',
  ECONNRESET: 'connection reset by peer',
};

interface ConnectionError extends NodeJS.ErrnoException {
  readonly address?: string;
  readonly port?: number;
  readonly hostname?: string;
  readonly cert?: { readonly subjectaltname?: string };
}

/** @param host the name that the certificate was verified against */
export function goErrorText(error: unknown, host: string): string {
  if (!(error instanceof Error)) return String(error);
  const { code = '', message, address, port, hostname, cert } = error as ConnectionError;
  const certificate =
    code === 'ERR_TLS_CERT_ALTNAME_INVALID' ? nameMismatch(cert?.subjectaltname, host) : certificateProblems[code];
  if (certificate !== undefined) return `tls: failed to verify certificate: ${certificate}`;
  if (code === 'ENOTFOUND') return `dial tcp: lookup ${hostname ?? host}: no such host`;
  const system = systemErrors[code];
  if (system === undefined) return message;
  return address === undefined
    ? `read: ${system}`
    : `dial tcp ${formatHostPort(address, port ?? 0)}: connect: ${system}`;
}

/** @param subjects in Node's format: `DNS:a.example, IP Address:10.0.0.1` */
function nameMismatch(subjects: string | undefined, host: string): string {
  const names = (subjects ?? '').split(', ').flatMap((subject) => /^(?:DNS|IP Address):(.+)$/.exec(subject)?.[1] ?? []);
  return names.length === 0
    ? `x509: certificate is not valid for any names, but wanted to match ${host}`
    : `x509: certificate is valid for ${names.join(', ')}, not ${host}`;
}
