// Addresses as commands for nft may hold them. The API takes octets with leading zeros for decimal numbers; nft reads them
// as octal ones or refuses the whole transaction, and with it the changes of all services.
import { bitsOf, familyOf, formatIp, type IpFamily, parseIp, unmapIp } from '@wherry/formats';

/** Those a node speaks that has these addresses: loopback has one of each that is not switched off. */
export function familiesOf(addresses: Iterable<string>): ReadonlySet<IpFamily> {
  return new Set([...addresses].map(familyOf));
}

/** An address in its usual form; undefined for one of the other family, and for anything else. */
export function addressOf(family: IpFamily, text: string): string | undefined {
  const bytes = parseIp(text);
  const usual = bytes && formatIp(unmapIp(bytes));
  return usual !== undefined && familyOf(usual) === family ? usual : undefined;
}

/** The same for a range such as `10.0.0.0/8`. */
export function cidrOf(family: IpFamily, text: string): string | undefined {
  const [, start = '', prefix = ''] = /^([^/]+)\/(\d+)$/.exec(text) ?? [];
  const usual = addressOf(family, start);
  return usual !== undefined && Number(prefix) <= bitsOf(family) ? `${usual}/${Number(prefix)}` : undefined;
}

export function addressesOf(family: IpFamily, texts: readonly string[]): readonly string[] {
  return texts.flatMap((text) => addressOf(family, text) ?? []);
}

export function cidrsOf(family: IpFamily, texts: readonly string[]): readonly string[] {
  return texts.flatMap((text) => cidrOf(family, text) ?? []);
}
