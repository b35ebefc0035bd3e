// Names of pools, attributes and capacities.

import { checkCsiDriverName } from '../core/volume/sources.ts';
import { checkDnsSubdomain, checkRequired } from '../validation/common.ts';
import { type Findings, invalid, tooLong } from '../validation/errors.ts';

const poolNameLengthMax = 253;
const identifierLengthMax = 32;
const identifierPattern = '[A-Za-z_][A-Za-z0-9_]*';
const identifier = new RegExp(`^${identifierPattern}$`);
const badIdentifier = `a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '${identifierPattern}')`;
const uuid = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/** One or more DNS subdomains with slashes between them. */
export function checkPoolName(findings: Findings, name: string, path: string): void {
  if (!checkRequired(findings, name, path)) return;
  if (name.length > poolNameLengthMax) findings.push(tooLong(path, '', poolNameLengthMax));
  for (const part of name.split('/')) checkDnsSubdomain(findings, part, path);
}

/** `name`, or `domain/name`. */
export function checkAttributeName(findings: Findings, name: string, path: string): void {
  const [first = '', second, ...more] = name.split('/');
  if (more.length > 0) {
    findings.push(invalid(path, name, 'must not contain more than one slash'));
  } else if (second === undefined) {
    checkIdentifier(findings, first, path);
  } else {
    if (first === '') findings.push(invalid(path, '', 'the domain must not be empty'));
    else checkCsiDriverName(findings, first, path);
    if (second === '') findings.push(invalid(path, '', 'the name must not be empty'));
    else checkIdentifier(findings, second, path);
  }
}

export function checkFullAttributeName(findings: Findings, name: string, path: string): void {
  checkAttributeName(findings, name, path);
  if (name !== '' && !name.includes('/')) findings.push(invalid(path, name, 'must include a domain'));
}

export function checkShareId(findings: Findings, id: string | undefined, path: string): void {
  if (id !== undefined && !uuid.test(id)) {
    const form = '`xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase hexadecimal characters';
    findings.push(invalid(path, id, `uid must be in RFC 4122 normalized form, ${form}`));
  }
}

function checkIdentifier(findings: Findings, name: string, path: string): void {
  if (!checkRequired(findings, name, path, 'name required')) return;
  if (name.length > identifierLengthMax) findings.push(tooLong(path, '', identifierLengthMax));
  if (!identifier.test(name)) findings.push(invalid(path, name, badIdentifier));
}
