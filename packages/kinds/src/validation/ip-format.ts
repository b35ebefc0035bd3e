// Warnings and strict validation for IP addresses and CIDRs that parse but are not in canonical form.
// Upstream: k8s.io/apimachinery/pkg/util/validation/ip.go.
import type { FieldError } from '@wherry/api';
import { type Cidr, formatIp, isMapped, networkAddress, parseCidr, parseIp, unmapIp } from '@wherry/formats';

/** No warning for a value that does not parse: validation reports that. */
export function ipWarnings(value: string, path: string): readonly string[] {
  const bytes = parseIp(value);
  if (bytes === undefined) {
    return [];
  }
  const unmapped = unmapIp(bytes);
  const canonical = formatIp(unmapped);
  if (canonical === value) {
    return [];
  }
  if (unmapped.length === 4) {
    return [`${path}: non-standard IP address "${value}" is invalid: use "${canonical}"`];
  }
  return [`${path}: IPv6 address "${value}" should be in RFC 5952 canonical format ("${canonical}")`];
}

export function cidrWarnings(value: string, path: string): readonly string[] {
  const block = parseCidr(value);
  if (block === undefined) {
    return [];
  }
  const { network, canonical, addressText } = cidrForms(block);
  const warnings: string[] = [];
  if (network !== addressText) {
    const alternatives = `"${canonical}" or "${addressText}/${unmapIp(block.address).length * 8}"`;
    warnings.push(`${path}: CIDR value "${value}" is ambiguous in this context (should be ${alternatives}?)`);
  }
  if (hasLeadingZeros(value) || isMapped(block.address)) {
    warnings.push(`${path}: non-standard CIDR value "${value}" is invalid: use "${canonical}"`);
  }
  if (warnings.length > 0 || canonical === value) {
    return warnings;
  }
  return [`${path}: IPv6 CIDR value "${value}" should be in RFC 5952 canonical format ("${canonical}")`];
}

const LEADING_ZEROS = 'must not have leading 0s';
const MAPPED = 'must not be an IPv4-mapped IPv6 address';
const CIDR_LEADING_ZEROS = 'must not have leading 0s in IP or prefix length';
const CIDR_MAPPED = 'must not have an IPv4-mapped IPv6 address';
const HOST_BITS = 'must not have bits set beyond the prefix length';

/** Why programs could read an address in different ways (KEP-4858), or undefined. */
export function ambiguousIpMessage(value: string, bytes: readonly number[]): string | undefined {
  if (hasLeadingZeros(value)) {
    return LEADING_ZEROS;
  }
  return isMapped(bytes) ? MAPPED : undefined;
}

export function ambiguousCidrMessage(value: string, block: Cidr): string | undefined {
  if (hasLeadingZeros(value)) {
    return CIDR_LEADING_ZEROS;
  }
  if (isMapped(block.address)) {
    return CIDR_MAPPED;
  }
  const { network, addressText } = cidrForms(block);
  return network === addressText ? undefined : HOST_BITS;
}

export function isAboutAmbiguousAddress({ message }: FieldError): boolean {
  return [LEADING_ZEROS, MAPPED, CIDR_LEADING_ZEROS, CIDR_MAPPED, HOST_BITS].some((text) => message.endsWith(text));
}

/** Newer fields accept one spelling only. Returns the error message, or undefined if the address is canonical. */
export function nonCanonicalIpMessage(value: string): string | undefined {
  const bytes = parseIp(value);
  if (bytes === undefined) {
    return undefined;
  }
  return ambiguousIpMessage(value, bytes) ?? canonicalFormMessage(value, formatIp(bytes));
}

/** Like {@link nonCanonicalIpMessage}, for a CIDR. */
export function nonCanonicalCidrMessage(value: string): string | undefined {
  const block = parseCidr(value);
  if (block === undefined) {
    return undefined;
  }
  return ambiguousCidrMessage(value, block) ?? canonicalFormMessage(value, cidrForms(block).canonical);
}

function canonicalFormMessage(value: string, canonical: string): string | undefined {
  return canonical === value ? undefined : `must be in canonical form ("${canonical}")`;
}

function cidrForms(cidr: Cidr) {
  const { address, prefixLength } = cidr;
  const text = formatIp(unmapIp(networkAddress(cidr)));
  const length = prefixLength - (isMapped(address) ? 96 : 0);
  return { network: text, canonical: `${text}/${length}`, addressText: formatIp(unmapIp(address)) };
}

/** Looks at the decimal parts only: IPv4 octets and the prefix length. */
function hasLeadingZeros(text: string): boolean {
  return /\/0\d/.test(text) || (!text.includes(':') && /(?:^|\.)0\d/.test(text));
}
