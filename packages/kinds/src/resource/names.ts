// The names of pools, attributes and capacities.
// Upstream: pkg/apis/resource/validation/validation.go, validatePoolName, validateQualifiedName.

import { validateCsiDriverName } from '../core/volume/sources.ts';
import { declared, type ErrorList, invalid, tooLong } from '../validation/errors.ts';
import { validateDnsSubdomain, validateRequired } from '../validation/fields.ts';
import { dns1123Subdomain, qualifiedName } from '../validation/names.ts';

const POOL_NAME_LENGTH_MAX = 253;
const DOMAIN_LENGTH_MAX = 63;
const IDENTIFIER_LENGTH_MAX = 32;
const IDENTIFIER_PATTERN = '[A-Za-z_][A-Za-z0-9_]*';
const identifier = new RegExp(`^${IDENTIFIER_PATTERN}$`);
const invalidIdentifierMessage = `a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '${IDENTIFIER_PATTERN}')`;
const uuid = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/** One or more DNS subdomains, separated by slashes. */
export function validatePoolName(errors: ErrorList, name: string, path: string): void {
  if (!validateRequired(errors, name, path)) {
    return;
  }
  if (name.length > POOL_NAME_LENGTH_MAX) {
    errors.push(tooLong(path, POOL_NAME_LENGTH_MAX));
  }
  for (const part of name.split('/')) {
    validateDnsSubdomain(errors, part, path);
  }
}

/**
 * `name`, or `domain/name`.
 * @param validateDomain upstream words the error differently where the rule is declared in a tag of the field
 */
export function validateAttributeName(
  errors: ErrorList,
  name: string,
  path: string,
  validateDomain = validateCsiDriverName,
): void {
  const [first = '', second, ...more] = name.split('/');
  // Upstream accepts any name with more than one slash, by mistake.
  if (more.length > 0) {
    return;
  }
  if (second === undefined) {
    validateIdentifier(errors, first, path);
  } else {
    if (first === '') {
      errors.push(invalid(path, '', 'the domain must not be empty'));
    } else {
      validateDomain(errors, first, path);
    }
    if (second === '') {
      errors.push(invalid(path, '', 'the name must not be empty'));
    } else {
      validateIdentifier(errors, second, path);
    }
  }
}

export function validateFullAttributeName(errors: ErrorList, name: string, path: string): void {
  const countBefore = errors.length;
  validateAttributeName(errors, name, path, (_errors, domain) => {
    if (domain.length > DOMAIN_LENGTH_MAX) {
      errors.push(tooLong(path, DOMAIN_LENGTH_MAX));
    }
    for (const message of dns1123Subdomain(domain)) {
      errors.push(invalid(path, domain, `prefix: ${message}`));
    }
  });
  if (!name.includes('/')) {
    errors.push(invalid(path, name, 'a fully qualified name must be a domain and a name separated by a slash'));
  }
  errors.slice(countBefore).forEach(declared);
}

export function extendedResourceName(name: string): readonly string[] {
  const messages: string[] = [];
  if (!name.includes('/')) {
    messages.push("a name must be a domain-prefixed path, such as 'example.com/my-prop'");
  } else if (name.includes('kubernetes.io/')) {
    messages.push('must not have "kubernetes.io/" domain');
  }
  if (name.startsWith('requests.')) {
    messages.push('must not have "requests." prefix');
  }
  // A quota names the resource with this prefix.
  return [...messages, ...qualifiedName(`requests.${name}`)];
}

export function validateShareId(errors: ErrorList, id: string | undefined, path: string): void {
  if (id !== undefined && !uuid.test(id)) {
    const form = '`xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase hexadecimal characters';
    errors.push(invalid(path, id, `uid must be in RFC 4122 normalized form, ${form}`));
  }
}

function validateIdentifier(errors: ErrorList, name: string, path: string): void {
  if (name.length > IDENTIFIER_LENGTH_MAX) {
    errors.push(tooLong(path, IDENTIFIER_LENGTH_MAX));
  }
  if (!identifier.test(name)) {
    errors.push(invalid(path, name, invalidIdentifierMessage));
  }
}
