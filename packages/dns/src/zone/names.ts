import { formatIp, parseStrictIp } from '@wherry/formats';

/** A name as its labels, leftmost first, in lower case; the root is empty. */
export type Labels = readonly string[];

/** An IP address in canonical form, so that equal addresses have equal texts. */
export interface Address {
  readonly family: 'A' | 'AAAA';
  readonly text: string;
}

const LABEL_LENGTH_MAX = 63;
const NAME_LENGTH_MAX = 253;

export function labelsOf(name: string): Labels {
  return name
    .toLowerCase()
    .split('.')
    .filter((label) => label !== '');
}

/** Labels of `name` left of `zone`, or undefined when it lies outside. */
export function labelsBelow(name: Labels, zone: Labels): Labels | undefined {
  const cut = name.length - zone.length;
  return cut >= 0 && zone.every((label, index) => name[cut + index] === label) ? name.slice(0, cut) : undefined;
}

/** Whether a name from the API fits the length limits of DNS. */
export function isEncodableName(name: string): boolean {
  const labels = labelsOf(name);
  return (
    labels.length > 0 && name.length <= NAME_LENGTH_MAX && labels.every((label) => label.length <= LABEL_LENGTH_MAX)
  );
}

/** @returns undefined when the text is not an IP address */
export function parseAddress(text: string): Address | undefined {
  const bytes = parseStrictIp(text);
  if (bytes === undefined) {
    return undefined;
  }
  return { family: bytes.length === 4 ? 'A' : 'AAAA', text: formatIp(bytes) };
}

/** An address as a label, as used in the names of pods and of endpoints without a hostname. */
export function dashed(address: string): string {
  return address.replaceAll(/[.:]/g, '-');
}

/** The inverse of `dashed`. A label with three single dashes is IPv4; any other is tried as IPv6. */
export function undashed(label: string): Address | undefined {
  const isIpv4 = label.split('-').length === 4 && !label.includes('--');
  return parseAddress(label.replaceAll('-', isIpv4 ? '.' : ':'));
}

/** The address of a complete name below in-addr.arpa or ip6.arpa. */
export function addressOfReverseName(name: Labels): Address | undefined {
  const ipv4 = labelsBelow(name, ['in-addr', 'arpa']);
  if (ipv4 !== undefined) {
    return ipv4.length === 4 ? parseAddress(ipv4.toReversed().join('.')) : undefined;
  }
  const nibbles = labelsBelow(name, ['ip6', 'arpa']);
  if (nibbles?.length !== 32 || !nibbles.every((nibble) => /^[0-9a-f]$/.test(nibble))) {
    return undefined;
  }
  const groups = nibbles.toReversed().join('').match(/.{4}/g);
  return groups === null ? undefined : parseAddress(groups.join(':'));
}
