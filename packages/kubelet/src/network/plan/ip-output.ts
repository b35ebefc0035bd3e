/** What `ip -json` prints: a list of objects, or nothing at all. */
export function entriesOf(json: string): readonly Readonly<Record<string, unknown>>[] {
  const parsed: unknown = json.trim() === '' ? [] : JSON.parse(json);
  if (!Array.isArray(parsed)) {
    return [];
  }
  return parsed.filter(
    (entry): entry is Readonly<Record<string, unknown>> => typeof entry === 'object' && entry !== null,
  );
}

export interface Link {
  readonly name: string;
  readonly mtu: number;
  readonly isUp: boolean;
  readonly hardwareAddress: string;
  readonly addresses: readonly string[];
}

/** @param json `ip -json addr show` */
export function parseLinks(json: string): readonly Link[] {
  return entriesOf(json).map(({ ifname, mtu, flags, address, addr_info: addresses }) => ({
    name: String(ifname),
    mtu: Number(mtu),
    isUp: Array.isArray(flags) && flags.includes('UP'),
    hardwareAddress: String(address),
    addresses: Array.isArray(addresses) ? addresses.map(({ local }) => String(local)) : [],
  }));
}
