// When to rotate a certificate.

/** The subject and addresses that the node's certificate must have. */
export interface CertificateTemplate {
  readonly commonName: string;
  readonly organization: string;
  readonly ipAddresses: readonly string[];
}

export function nodeTemplate(nodeName: string, ipAddresses: readonly string[]): CertificateTemplate {
  return { commonName: `system:node:${nodeName}`, organization: 'system:nodes', ipAddresses };
}

/** The contents of a certificate. Times are milliseconds since the epoch. */
export interface CertificateInfo {
  readonly commonName: string;
  readonly organizations: readonly string[];
  readonly ipAddresses: readonly string[];
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
}

/**
 * As upstream, rotation falls between 70 and 90 % of the lifetime, so nodes created together do not rotate together.
 */
const LIFE_SHARE_MIN = 0.7;
const LIFE_SHARE_SPREAD = 0.2;

/**
 * The time at which to rotate; -Infinity if the certificate is missing or does not match the template.
 * @param random uniform in [0, 1), drawn once for each certificate
 */
export function renewAtMs(
  certificate: CertificateInfo | undefined,
  template: CertificateTemplate,
  random: number,
): number {
  if (certificate === undefined || !satisfies(certificate, template)) {
    return Number.NEGATIVE_INFINITY;
  }
  const { notBeforeMs, notAfterMs } = certificate;
  return notBeforeMs + (notAfterMs - notBeforeMs) * (LIFE_SHARE_MIN + LIFE_SHARE_SPREAD * random);
}

/** Additional organizations and addresses are accepted. */
function satisfies(certificate: CertificateInfo, template: CertificateTemplate): boolean {
  return (
    certificate.commonName === template.commonName &&
    certificate.organizations.includes(template.organization) &&
    template.ipAddresses.every((address) => certificate.ipAddresses.includes(address))
  );
}
