import type { Pair } from './check-certificate.ts';
import { issue, loadIssuer } from './issue.ts';

/** A serving certificate for one DNS name, and the new CA that signed it, whose key is discarded. */
export async function serviceCertificate(dnsName: string, nowMs: number): Promise<Pair & { readonly ca: string }> {
  const common = { name: dnsName, organizations: [], ipAddresses: [], signedBy: 'itself' } as const;
  const ca = issue({ ...common, commonName: 'service-ca', usages: [], dnsNames: [] }, undefined, nowMs);
  const spec = { ...common, commonName: 'service', usages: ['server'], dnsNames: [dnsName] } as const;
  return { ...issue(spec, loadIssuer(ca), nowMs), ca: ca.cert };
}
