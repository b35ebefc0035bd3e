// Verifies a certificate as Go does. OpenSSL differs: it wants a self-signed root, takes a certificate whose subject
// equals its issuer for one, accepts a common name for a host, and has other rules for key usages.
// Upstream: Go's crypto/x509, Certificate.Verify.
import { rfc3339 } from '../time/rfc3339.ts';
import { hostnameProblem } from './alternative-names.ts';
import type { Certificate } from './certificate.ts';
import { latin1, x509Error } from './der-reader.ts';
import { extendedUsageIds } from './extensions.ts';
import { type CheckSignature, signatureProblem } from './keys.ts';
import { constraintProblem } from './name-constraints.ts';
import { arePoliciesValid } from './policies.ts';

/** Go's limit. It ends the search among certificates that sign each other. */
const SIGNATURE_CHECKS_MAX = 100;
const TOO_MANY_CHECKS = 'signature check attempts limit reached while verifying certificate chain';

export class CertificatePool {
  readonly #bySubject: ReadonlyMap<string, readonly Certificate[]>;

  constructor(certificates: readonly Certificate[]) {
    const distinct = new Map(certificates.map((certificate) => [latin1(certificate.raw), certificate]));
    this.#bySubject = Map.groupBy(distinct.values(), ({ rawSubject }) => latin1(rawSubject));
  }

  has({ raw, rawSubject }: Certificate): boolean {
    return this.#bySubject.get(latin1(rawSubject))?.some((other) => latin1(other.raw) === latin1(raw)) ?? false;
  }

  /** Returns the certificates with the issuer's name. Key identifiers only order them: equal first, different last. */
  issuersOf({ rawIssuer, authorityKeyId }: Certificate): readonly Certificate[] {
    const idOf = (id: Uint8Array | undefined): string => (id ? latin1(id) : '');
    const wanted = idOf(authorityKeyId);
    const rank = ({ subjectKeyId }: Certificate): number => {
      if (idOf(subjectKeyId) === wanted) {
        return 0;
      }
      const bothHaveIds = wanted !== '' && subjectKeyId !== undefined;
      return bothHaveIds ? 2 : 1;
    };
    return this.#bySubject.get(latin1(rawIssuer))?.toSorted((a, b) => rank(a) - rank(b)) ?? [];
  }
}

export interface VerifyOptions {
  /** Each is trusted, whether it is self-signed or not. */
  readonly roots: CertificatePool;
  /** Sent by the peer, in any order. */
  readonly intermediates: readonly Certificate[];
  readonly usage: 'server auth' | 'client auth';
  /** The DNS name or IP address that a server's certificate must have. */
  readonly host?: string;
  readonly nowMs: number;
  readonly checkSignature: CheckSignature;
}

/** The certificates from the leaf to a root. */
export type Chain = readonly Certificate[];

/** @throws Error with Go's message */
export function verifyCertificate(leaf: Certificate, options: VerifyOptions): Chain {
  const { host, usage } = options;
  const problem =
    validityProblem(leaf, options.nowMs) ?? (host === undefined ? undefined : hostnameProblem(leaf, host));
  if (problem !== undefined) {
    throw x509Error(problem);
  }
  const found = options.roots.has(leaf) ? [[leaf]] : new ChainSearch(options).above([leaf]);
  if (typeof found === 'string') {
    throw x509Error(found);
  }
  const chains = found.filter(arePoliciesValid);
  if (chains.length === 0) {
    throw x509Error('no valid chains built: all candidate chains have invalid policies');
  }
  const wanted = [extendedUsageIds['any'], extendedUsageIds[usage]];
  const allowsUsage = ({ extendedUsages }: Certificate): boolean =>
    extendedUsages.length === 0 || extendedUsages.some((id) => wanted.includes(id));
  const chain = chains.find((certificates) => certificates.every(allowsUsage));
  if (chain === undefined) {
    throw x509Error('certificate specifies an incompatible key usage');
  }
  return chain;
}

/**
 * The intermediates to give to `verifyCertificate` when anybody may have sent them. Go searches upwards from the leaf,
 * with keys of the sender's choice, which can be slow ones. This follows signatures downwards from the roots, so it
 * uses only keys that a trusted CA has certified.
 * @returns all of them if signatures lead to the leaf, and otherwise those to which they lead
 * @throws Error after as many checks as Go allows
 */
export function screenIntermediates(
  leaf: Certificate,
  { roots, intermediates, checkSignature }: Pick<VerifyOptions, 'roots' | 'intermediates' | 'checkSignature'>,
): readonly Certificate[] {
  let checks = 0;
  const isSigned = (certificate: Certificate, issuers: CertificatePool): boolean =>
    issuers.issuersOf(certificate).some((issuer) => {
      checks++;
      if (checks > SIGNATURE_CHECKS_MAX) {
        throw x509Error(TOO_MANY_CHECKS);
      }
      return maySign(issuer) && signatureProblem(certificate, issuer.publicKey, checkSignature, false) === undefined;
    });
  const reached = new Set<Certificate>();
  let issuers = roots;
  while (!isSigned(leaf, issuers)) {
    const level = intermediates.filter((certificate) => !reached.has(certificate) && isSigned(certificate, issuers));
    if (level.length === 0) {
      return [...reached];
    }
    for (const certificate of level) {
      reached.add(certificate);
    }
    issuers = new CertificatePool(level);
  }
  return intermediates;
}

class ChainSearch {
  readonly #options: VerifyOptions;
  readonly #intermediates: CertificatePool;
  #signatureChecks = 0;

  constructor(options: VerifyOptions) {
    this.#options = options;
    this.#intermediates = new CertificatePool(options.intermediates);
  }

  /** Every way to complete a chain, or why there is none. */
  above(chain: Chain): readonly Chain[] | string {
    const { roots, nowMs, checkSignature } = this.#options;
    const last = chain.at(-1) as Certificate;
    const candidates = [
      ...roots.issuersOf(last).map((issuer) => ({ issuer, isRoot: true })),
      ...this.#intermediates.issuersOf(last).map((issuer) => ({ issuer, isRoot: false })),
    ];
    const chains: Chain[] = [];
    let problem: string | undefined;
    let hint = '';
    for (const { issuer, isRoot } of candidates) {
      if (chain.some((certificate) => isSameAuthority(certificate, issuer))) {
        continue;
      }
      this.#signatureChecks++;
      if (this.#signatureChecks > SIGNATURE_CHECKS_MAX) {
        problem = TOO_MANY_CHECKS;
        break;
      }
      const signatureError = maySign(issuer)
        ? signatureProblem(last, issuer.publicKey, checkSignature, false)
        : 'x509: invalid signature: parent certificate cannot sign this kind of certificate';
      if (signatureError === undefined) {
        problem = validityProblem(issuer, nowMs) ?? authorityProblem(issuer, isRoot, chain);
      }
      const cause = signatureError ?? (problem && `x509: ${problem}`);
      if (cause !== undefined) {
        // The message names only the first candidate that failed.
        const name = JSON.stringify(nameOf(issuer));
        hint ||= ` (possibly because of "${cause}" while trying to verify candidate authority certificate ${name})`;
        continue;
      }
      const found = isRoot ? [[...chain, issuer]] : this.above([...chain, issuer]);
      if (typeof found === 'string') {
        problem = found;
      } else {
        chains.push(...found);
      }
    }
    if (chains.length > 0) {
      return chains;
    }
    return problem ?? `certificate signed by unknown authority${hint}`;
  }
}

function validityProblem(certificate: Certificate, nowMs: number): string | undefined {
  const { notBeforeMs, notAfterMs } = certificate;
  if (certificate.hasUnhandledCriticalExtension) {
    return 'unhandled critical extension';
  }
  if (notBeforeMs <= nowMs && nowMs <= notAfterMs) {
    return undefined;
  }
  const limit = nowMs < notBeforeMs ? `before ${rfc3339(notBeforeMs)}` : `after ${rfc3339(notAfterMs)}`;
  return `certificate has expired or is not yet valid: current time ${rfc3339(nowMs)} is ${limit}`;
}

/** A certificate of version 1 has no extensions, and may be a root. */
function maySign({ version, isAuthority, keyUsages }: Certificate): boolean {
  return (isAuthority ?? version < 3) && (keyUsages.length === 0 || keyUsages.includes('cert sign'));
}

function authorityProblem(issuer: Certificate, isRoot: boolean, below: Chain): string | undefined {
  if (issuer.nameConstraints !== undefined) {
    const namesBelow = below.map(({ names }) => names);
    const problem = constraintProblem(issuer.nameConstraints, namesBelow);
    if (problem !== undefined) {
      return problem;
    }
  }
  if (!isRoot && !issuer.isAuthority) {
    return 'certificate is not authorized to sign other certificates';
  }
  return below.length - 1 > issuer.intermediatesMax ? 'too many intermediates for path length constraint' : undefined;
}

function isSameAuthority(a: Certificate, b: Certificate): boolean {
  const identity = ({ rawSubject, publicKey, names }: Certificate): string =>
    latin1(rawSubject) + latin1(publicKey.raw) + JSON.stringify(names);
  return identity(a) === identity(b);
}

function nameOf({ subject, serialNumber }: Certificate): string {
  return subject.commonName || (subject.organizations[0] ?? `serial:${serialNumber}`);
}
