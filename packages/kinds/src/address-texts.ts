// IP addresses as texts: the canonical form, and what to say of others that are still accepted.
import { type Cidr, type IpBytes, isMapped, parseCidr, parseIp, plainOf } from './addresses.ts';

/** IPv6 in RFC 5952's form. */
export function ipText(bytes: IpBytes): string {
  if (bytes.length === 4) return bytes.join('.');
  const groups: number[] = [];
  for (let i = 0; i < bytes.length; i += 2) groups.push((bytes[i] ?? 0) * 256 + (bytes[i + 1] ?? 0));
  const texts = groups.map((group) => group.toString(16));
  const gap = longestZeros(groups);
  if (gap === undefined) return texts.join(':');
  return `${texts.slice(0, gap.start).join(':')}::${texts.slice(gap.end).join(':')}`;
}

/** How everybody else would write the same address; a text that is none comes back as it is. */
export function canonicalIp(text: string): string {
  const bytes = parseIp(text);
  return bytes === undefined ? text : ipText(plainOf(bytes));
}

/** `path` is the field's. Nothing for a text that is no address: validation speaks of those. */
export function ipWarnings(value: string, path: string): readonly string[] {
  const bytes = parseIp(value);
  if (bytes === undefined) return [];
  const plain = plainOf(bytes);
  const canonical = ipText(plain);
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
    const meant = `"${canonical}" or "${single}/${plainOf(block.address).length * 8}"`;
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
  const canonical = ipText(bytes);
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

function cidrForms({ address, prefixLength }: Cidr) {
  const network = address.map((byte, index) => {
    const bits = Math.min(8, Math.max(0, prefixLength - index * 8));
    return byte & (0xff << (8 - bits)) & 0xff;
  });
  const text = ipText(plainOf(network));
  const length = prefixLength - (isMapped(address) ? 96 : 0);
  return { network: text, canonical: `${text}/${length}`, single: ipText(plainOf(address)) };
}

/** Of decimal numbers: those of IPv4 and of a prefix. */
function hasLeadingZeros(text: string): boolean {
  return /\/0\d/.test(text) || (!text.includes(':') && /(?:^|\.)0\d/.test(text));
}

/** The first of the longest runs of at least two zero groups. */
function longestZeros(groups: readonly number[]): { readonly start: number; readonly end: number } | undefined {
  let best: { start: number; end: number } | undefined;
  for (let start = 0; start < groups.length; start++) {
    let end = start;
    while (groups[end] === 0) end++;
    if (end - start > Math.max(1, best === undefined ? 0 : best.end - best.start)) best = { start, end };
    start = end;
  }
  return best;
}
