// Canonical addresses for nft commands. The API reads octets with leading zeros as decimal. nft reads them as octal or
// rejects the whole transaction, which holds the changes of all Services.
import { bitsOf, familyOf, formatIp, type IpFamily, parseIp, unmapIp } from '@wherry/formats';

/** The families of these addresses. A node's loopback interface has an address of each enabled family. */
export function familiesOf(addresses: Iterable<string>): ReadonlySet<IpFamily> {
  return new Set([...addresses].map(familyOf));
}

/** The canonical form of an address; undefined when the text is not an address of this family. */
export function addressOf(family: IpFamily, text: string): string | undefined {
  const bytes = parseIp(text);
  const canonical = bytes && formatIp(unmapIp(bytes));
  return canonical !== undefined && familyOf(canonical) === family ? canonical : undefined;
}

/** The canonical form of a CIDR; undefined when the text is not a CIDR of this family. */
export function cidrOf(family: IpFamily, text: string): string | undefined {
  const [, start = '', prefix = ''] = /^([^/]+)\/(\d+)$/.exec(text) ?? [];
  const canonical = addressOf(family, start);
  return canonical !== undefined && Number(prefix) <= bitsOf(family) ? `${canonical}/${Number(prefix)}` : undefined;
}

export function addressesOf(family: IpFamily, texts: readonly string[]): readonly string[] {
  return texts.flatMap((text) => addressOf(family, text) ?? []);
}

export function cidrsOf(family: IpFamily, texts: readonly string[]): readonly string[] {
  return texts.flatMap((text) => cidrOf(family, text) ?? []);
}
