// The names of pools, attributes and capacities.
// Upstream: pkg/apis/resource/validation/validation.go, validatePoolName, validateQualifiedName.

import { validateCsiDriverName } from '../core/volume/sources.ts';
import { type ErrorList, invalid, tooLong } from '../validation/errors.ts';
import { validateDnsSubdomain, validateRequired } from '../validation/fields.ts';

const POOL_NAME_LENGTH_MAX = 253;
const IDENTIFIER_LENGTH_MAX = 32;
const IDENTIFIER_PATTERN = '[A-Za-z_][A-Za-z0-9_]*';
const identifier = new RegExp(`^${IDENTIFIER_PATTERN}$`);
const invalidIdentifierMessage = `a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '${IDENTIFIER_PATTERN}')`;
const uuid = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/** One or more DNS subdomains, separated by slashes. */
export function validatePoolName(errors: ErrorList, name: string, path: string): void {
  if (!validateRequired(errors, name, path)) return;
  if (name.length > POOL_NAME_LENGTH_MAX) errors.push(tooLong(path, POOL_NAME_LENGTH_MAX));
  for (const part of name.split('/')) validateDnsSubdomain(errors, part, path);
}

/** `name`, or `domain/name`. */
export function validateAttributeName(errors: ErrorList, name: string, path: string): void {
  const [first = '', second, ...more] = name.split('/');
  // Upstream accepts any name with more than one slash, by mistake.
  if (more.length > 0) return;
  if (second === undefined) {
    validateIdentifier(errors, first, path);
  } else {
    if (first === '') errors.push(invalid(path, '', 'the domain must not be empty'));
    else validateCsiDriverName(errors, first, path);
    if (second === '') errors.push(invalid(path, '', 'the name must not be empty'));
    else validateIdentifier(errors, second, path);
  }
}

export function validateFullAttributeName(errors: ErrorList, name: string, path: string): void {
  validateAttributeName(errors, name, path);
  if (name.includes('/')) return;
  errors.push(invalid(path, name, 'a fully qualified name must be a domain and a name separated by a slash'));
}

export function validateShareId(errors: ErrorList, id: string | undefined, path: string): void {
  if (id !== undefined && !uuid.test(id)) {
    const form = '`xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase hexadecimal characters';
    errors.push(invalid(path, id, `uid must be in RFC 4122 normalized form, ${form}`));
  }
}

function validateIdentifier(errors: ErrorList, name: string, path: string): void {
  if (name.length > IDENTIFIER_LENGTH_MAX) errors.push(tooLong(path, IDENTIFIER_LENGTH_MAX));
  if (!identifier.test(name)) errors.push(invalid(path, name, invalidIdentifierMessage));
}
