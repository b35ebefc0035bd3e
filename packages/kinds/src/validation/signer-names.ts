// Names below somebody's domain, `example.com/name`: those of signers, controllers and Job managers.
import { type Findings, invalid, required, tooLong } from './errors.ts';
import { dns1123Label, dns1123Subdomain } from './names.ts';

const pathPattern = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";
const wholePath = new RegExp(`^${pathPattern}$`);
const domainLengthMax = 253;
const signerNameLengthMax = 571;

export function checkDomainPath(findings: Findings, value: string, path: string): void {
  if (value === '') {
    findings.push(required(path, ''));
    return;
  }
  const cut = value.indexOf('/');
  if (cut <= 0 || cut === value.length - 1) {
    findings.push(invalid(path, value, 'must be a domain-prefixed path (such as "acme.io/foo")'));
    return;
  }
  const [host, rest] = [value.slice(0, cut), value.slice(cut + 1)];
  for (const message of dns1123Subdomain(host)) findings.push(invalid(path, host, message));
  if (!wholePath.test(rest)) {
    findings.push(invalid(path, rest, `Invalid path (regex used for validation is '${pathPattern}')`));
  }
}

/** Stricter than {@link checkDomainPath}: a domain of at least two labels, and exactly one slash. */
export function checkSignerName(findings: Findings, value: string, path: string): void {
  if (value === '') {
    findings.push(required(path, ''));
    return;
  }
  const [domain = '', name, ...more] = value.split('/');
  if (name === undefined || more.length > 0) {
    const detail = "must be a fully qualified domain and path of the form 'example.com/signer-name'";
    findings.push(invalid(path, value, detail));
    return;
  }
  if (domain.length > domainLengthMax) findings.push(tooLong(path, domain, domainLengthMax));
  const labels = domain.split('.');
  checkFirstBad(findings, labels, dns1123Label, domain, path);
  if (labels.length < 2) {
    const detail = 'should be a domain with at least two segments separated by dots';
    findings.push(invalid(path, domain, detail));
  }
  checkFirstBad(findings, name.split('.'), dns1123Subdomain, name, path);
  if (value.length > signerNameLengthMax) findings.push(tooLong(path, value, signerNameLengthMax));
}

/** A signer's trust bundles are named after it: `example.com:signer:anything`; others have no colon. */
export function trustBundleName(name: string, signerName = signerOfBundle(name)): readonly string[] {
  if (signerName === '') {
    if (name.includes(':')) return ['ClusterTrustBundle without signer name must not have ":" in its name'];
    return dns1123Subdomain(name);
  }
  const prefix = `${signerName.replaceAll('/', ':')}:`;
  if (name.startsWith(prefix)) return dns1123Subdomain(name.slice(prefix.length));
  return [`ClusterTrustBundle for signerName ${signerName} must be named with prefix ${prefix}`];
}

function signerOfBundle(name: string): string {
  const cut = name.lastIndexOf(':');
  return cut === -1 ? '' : name.slice(0, cut).replaceAll(':', '/');
}

/** Further bad labels would only repeat the message. */
function checkFirstBad(
  findings: Findings,
  labels: readonly string[],
  rule: (label: string) => readonly string[],
  whole: string,
  path: string,
): void {
  const bad = labels.find((label) => rule(label).length > 0);
  if (bad === undefined) return;
  for (const message of rule(bad)) findings.push(invalid(path, whole, `validating label "${bad}": ${message}`));
}
