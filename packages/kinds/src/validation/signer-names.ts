// Domain-prefixed names such as `example.com/name`: signers, ingress controllers and a Job's `managedBy`.
// Upstream: pkg/apis/core/validation/names.go; k8s.io/apimachinery/pkg/util/validation/validation.go,
// IsDomainPrefixedPath.
import { type ErrorList, invalid, tooLong } from './errors.ts';
import { validateRequired } from './fields.ts';
import { dns1123Label, dns1123Subdomain } from './names.ts';

const PATH_PATTERN = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";
const wholePath = new RegExp(`^${PATH_PATTERN}$`);
const DOMAIN_LENGTH_MAX = 253;
const SIGNER_NAME_LENGTH_MAX = 571;

export function validateDomainPath(errors: ErrorList, value: string, path: string): void {
  if (!validateRequired(errors, value, path)) {
    return;
  }
  const separator = value.indexOf('/');
  if (separator <= 0 || separator === value.length - 1) {
    errors.push(invalid(path, value, 'must be a domain-prefixed path (such as "acme.io/foo")'));
    return;
  }
  const host = value.slice(0, separator);
  const rest = value.slice(separator + 1);
  for (const message of dns1123Subdomain(host)) {
    errors.push(invalid(path, host, message));
  }
  if (!wholePath.test(rest)) {
    errors.push(invalid(path, rest, `Invalid path (regex used for validation is '${PATH_PATTERN}')`));
  }
}

/** Stricter than {@link validateDomainPath}: the domain has at least two labels, and there is exactly one slash. */
export function validateSignerName(errors: ErrorList, value: string, path: string): void {
  if (!validateRequired(errors, value, path)) {
    return;
  }
  const [domain = '', name, ...more] = value.split('/');
  if (name === undefined || more.length > 0) {
    const detail = "must be a fully qualified domain and path of the form 'example.com/signer-name'";
    errors.push(invalid(path, value, detail));
    return;
  }
  if (domain.length > DOMAIN_LENGTH_MAX) {
    errors.push(tooLong(path, DOMAIN_LENGTH_MAX));
  }
  const labels = domain.split('.');
  validateFirstInvalidLabel(errors, labels, dns1123Label, domain, path);
  if (labels.length < 2) {
    const detail = 'should be a domain with at least two segments separated by dots';
    errors.push(invalid(path, domain, detail));
  }
  validateFirstInvalidLabel(errors, name.split('.'), dns1123Subdomain, name, path);
  if (value.length > SIGNER_NAME_LENGTH_MAX) {
    errors.push(tooLong(path, SIGNER_NAME_LENGTH_MAX));
  }
}

export const CERTIFICATE_SECONDS_MIN = 3600;

/** The longest life that a pod may ask for its certificate. It is shorter for the signers of Kubernetes itself. */
export function certificateSecondsMax(signerName: string): number {
  const [domain = ''] = signerName.split('/');
  const days = domain === 'kubernetes.io' || domain.endsWith('.kubernetes.io') ? 1 : 91;
  return days * 24 * 3600;
}

/** A ClusterTrustBundle with a signer is named `example.com:signer:suffix`; one without has no colon in its name. */
export function trustBundleName(name: string, signerName = signerOfBundle(name)): readonly string[] {
  if (signerName === '') {
    if (name.includes(':')) {
      return ['ClusterTrustBundle without signer name must not have ":" in its name'];
    }
    return dns1123Subdomain(name);
  }
  const prefix = `${signerName.replaceAll('/', ':')}:`;
  if (name.startsWith(prefix)) {
    return dns1123Subdomain(name.slice(prefix.length));
  }
  return [`ClusterTrustBundle for signerName ${signerName} must be named with prefix ${prefix}`];
}

function signerOfBundle(name: string): string {
  const separator = name.lastIndexOf(':');
  return separator === -1 ? '' : name.slice(0, separator).replaceAll(':', '/');
}

/** Reports only the first invalid label: further ones would repeat the message. */
function validateFirstInvalidLabel(
  errors: ErrorList,
  labels: readonly string[],
  rule: (label: string) => readonly string[],
  whole: string,
  path: string,
): void {
  const invalidLabel = labels.find((label) => rule(label).length > 0);
  if (invalidLabel === undefined) {
    return;
  }
  for (const message of rule(invalidLabel)) {
    errors.push(invalid(path, whole, `validating label "${invalidLabel}": ${message}`));
  }
}
