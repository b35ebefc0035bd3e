// IP addresses as texts: the canonical form, and what to say of others that are still accepted.
import { type Cidr, formatIp, isMapped, networkAddress, parseCidr, parseIp, unmapIp } from '@wherry/formats';

/** `path` is the field's. Nothing for a text that is no address: validation speaks of those. */
export function ipWarnings(value: string, path: string): readonly string[] {
  const bytes = parseIp(value);
  if (bytes === undefined) return [];
  const plain = unmapIp(bytes);
  const canonical = formatIp(plain);
  if (canonical === value) return [];
  if (plain.length === 4) {
    return [
      `${path}: non-standard IP address "${value}" will be considered invalid in a future Kubernetes release: use "${canonical}"`,
    ];
  }
  return [`${path}: IPv6 address "${value}" should be in RFC 5952 canonical format ("${canonical}")`];
}

export function cidrWarnings(value: string, path: string): readonly string[] {
  const block = parseCidr(value);
  if (block === undefined) return [];
  const { network, canonical, single } = cidrForms(block);
  const warnings: string[] = [];
  if (network !== single) {
    const meant = `"${canonical}" or "${single}/${unmapIp(block.address).length * 8}"`;
    warnings.push(`${path}: CIDR value "${value}" is ambiguous in this context (should be ${meant}?)`);
  }
  if (hasLeadingZeros(value) || isMapped(block.address)) {
    warnings.push(
      `${path}: non-standard CIDR value "${value}" will be considered invalid in a future Kubernetes release: use "${canonical}"`,
    );
  }
  if (warnings.length > 0 || canonical === value) return warnings;
  return [`${path}: IPv6 CIDR value "${value}" should be in RFC 5952 canonical format ("${canonical}")`];
}

/** What newer fields refuse in an address that older ones accept; undefined when it is as it should be. */
export function formProblem(value: string): string | undefined {
  const bytes = parseIp(value);
  if (bytes === undefined) return undefined;
  if (hasLeadingZeros(value)) return 'must not have leading 0s';
  if (isMapped(bytes)) return 'must not be an IPv4-mapped IPv6 address';
  const canonical = formatIp(bytes);
  return canonical === value ? undefined : `must be in canonical form ("${canonical}")`;
}

/** The same for a network. */
export function cidrFormProblem(value: string): string | undefined {
  const block = parseCidr(value);
  if (block === undefined) return undefined;
  if (hasLeadingZeros(value)) return 'must not have leading 0s in IP or prefix length';
  if (isMapped(block.address)) return 'must not have an IPv4-mapped IPv6 address';
  const { network, canonical, single } = cidrForms(block);
  if (network !== single) return 'must not have bits set beyond the prefix length';
  return canonical === value ? undefined : `must be in canonical form ("${canonical}")`;
}

function cidrForms(cidr: Cidr) {
  const { address, prefixLength } = cidr;
  const text = formatIp(unmapIp(networkAddress(cidr)));
  const length = prefixLength - (isMapped(address) ? 96 : 0);
  return { network: text, canonical: `${text}/${length}`, single: formatIp(unmapIp(address)) };
}

/** Of decimal numbers: those of IPv4 and of a prefix. */
function hasLeadingZeros(text: string): boolean {
  return /\/0\d/.test(text) || (!text.includes(':') && /(?:^|\.)0\d/.test(text));
}
