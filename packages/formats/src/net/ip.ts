// Upstream: ParseIPSloppy and ParseCIDRSloppy in k8s.io/utils/net/parse.go.

/** The 4 or 16 bytes of an IP address. */
export type IpBytes = readonly number[];

export type IpFamily = 'IPv4' | 'IPv6';
export const IP_FAMILIES = ['IPv4', 'IPv6'] as const;

export interface Cidr {
  /** The address is kept as written, so bits beyond the prefix may be set. */
  readonly address: IpBytes;
  readonly prefixLength: number;
}

/** Undefined when `text` is not an address. IPv4 octets with leading zeros are decimal, not octal. */
export function parseIp(text: string): IpBytes | undefined {
  return text.includes(':') ? parseIpv6(text) : parseIpv4(text);
}

/** As Go's net.ParseIP and netip.ParseAddr, it refuses an IPv4 octet with a leading zero. It takes no zone. */
export function parseStrictIp(text: string): IpBytes | undefined {
  const lastGroup = text.slice(text.lastIndexOf(':') + 1);
  const hasLeadingZero = lastGroup.includes('.') && /(?:^|\.)0\d/.test(lastGroup);
  return hasLeadingZero ? undefined : parseIp(text);
}

export function parseCidr(text: string): Cidr | undefined {
  const [, start = '', length = ''] = /^([^/]+)\/(\d{1,3})$/.exec(text) ?? [];
  const address = parseIp(start);
  const prefixLength = Number(length);
  return address !== undefined && prefixLength <= address.length * 8 ? { address, prefixLength } : undefined;
}

/** Dotted decimal for IPv4, and the form of RFC 5952 for IPv6. */
export function formatIp(bytes: IpBytes): string {
  if (bytes.length === 4) {
    return bytes.join('.');
  }
  const groups: number[] = [];
  for (let i = 0; i < bytes.length; i += 2) {
    groups.push((bytes[i] ?? 0) * 256 + (bytes[i + 1] ?? 0));
  }
  const texts = groups.map((group) => group.toString(16));
  const gap = longestZeros(groups);
  if (gap === undefined) {
    return texts.join(':');
  }
  return `${texts.slice(0, gap.start).join(':')}::${texts.slice(gap.end).join(':')}`;
}

/** The address as Go prints it. A text that is not an address is returned unchanged. */
export function canonicalIp(text: string): string {
  const bytes = parseIp(text);
  return bytes === undefined ? text : formatIp(unmapIp(bytes));
}

/** Whether the address is IPv4-mapped: `::ffff:a.b.c.d`. */
export function isMapped(bytes: IpBytes): boolean {
  return bytes.length === 16 && bytes.every((byte, index) => index >= 12 || byte === (index >= 10 ? 0xff : 0));
}

/** Turns an IPv4-mapped address into the IPv4 address, which Go treats as the same. */
export function unmapIp(address: IpBytes): IpBytes {
  return isMapped(address) ? address.slice(12) : address;
}

export function familyOfIp(address: IpBytes): IpFamily {
  return unmapIp(address).length === 4 ? 'IPv4' : 'IPv6';
}

/** The family of a text that is known to be a canonical address or CIDR. It does not parse the text. */
export function familyOf(text: string): IpFamily {
  return text.includes(':') ? 'IPv6' : 'IPv4';
}

/** False also for a text that is not an address, and for an IPv4-mapped one. */
export function isIpv6(text: string): boolean {
  const bytes = parseIp(text);
  return bytes !== undefined && familyOfIp(bytes) === 'IPv6';
}

export function bitsOf(family: IpFamily): 32 | 128 {
  return family === 'IPv4' ? 32 : 128;
}

/** The first address of the CIDR: all bits beyond the prefix are cleared. */
export function networkAddress({ address, prefixLength }: Cidr): IpBytes {
  return address.map((byte, index) => byte & (0xff00 >> Math.min(8, Math.max(0, prefixLength - index * 8))));
}

export function cidrContains(cidr: Cidr, address: IpBytes): boolean {
  if (cidr.address.length !== address.length) {
    return false;
  }
  const network = networkAddress({ address, prefixLength: cidr.prefixLength });
  return networkAddress(cidr).every((byte, index) => byte === network[index]);
}

/** `cidrContains` for texts. False when either does not parse. */
export function isInCidr(address: string, cidr: string): boolean {
  const bytes = parseIp(address);
  const parsed = parseCidr(cidr);
  return bytes !== undefined && parsed !== undefined && cidrContains(parsed, bytes);
}

function parseIpv4(text: string): number[] | undefined {
  if (!/^\d{1,10}(?:\.\d{1,10}){3}$/.test(text)) {
    return undefined;
  }
  const bytes = text.split('.').map(Number);
  return bytes.every((byte) => byte <= 255) ? bytes : undefined;
}

function parseIpv6(text: string): number[] | undefined {
  const [before = '', after, ...more] = text.split('::');
  const head = parseGroups(before);
  if (after === undefined) {
    return head?.length === 16 ? head : undefined;
  }
  const tail = parseGroups(after);
  // Dotted decimal may only stand at the end of the address.
  if (head === undefined || tail === undefined || more.length > 0 || before.includes('.')) {
    return undefined;
  }
  const missing = 16 - head.length - tail.length;
  return missing >= 2 ? [...head, ...new Array<number>(missing).fill(0), ...tail] : undefined;
}

function parseGroups(text: string): number[] | undefined {
  if (text === '') {
    return [];
  }
  const bytes: number[] = [];
  const groups = text.split(':');
  for (const [index, group] of groups.entries()) {
    if (index === groups.length - 1 && group.includes('.')) {
      const embedded = parseIpv4(group);
      if (embedded === undefined) {
        return undefined;
      }
      bytes.push(...embedded);
    } else {
      if (!/^[0-9a-fA-F]{1,4}$/.test(group)) {
        return undefined;
      }
      const value = Number.parseInt(group, 16);
      bytes.push(value >> 8, value & 0xff);
    }
  }
  return bytes;
}

/** The first of the longest runs of at least two zero groups (RFC 5952, section 4.2). */
function longestZeros(groups: readonly number[]): { readonly start: number; readonly end: number } | undefined {
  let best: { start: number; end: number } | undefined;
  for (let start = 0; start < groups.length; start++) {
    let end = start;
    while (groups[end] === 0) {
      end++;
    }
    if (end - start > Math.max(1, best === undefined ? 0 : best.end - best.start)) {
      best = { start, end };
    }
    start = end;
  }
  return best;
}
