// Upstream: k8s.io/apiserver/pkg/cel/library/ip.go; k8s.io/apiserver/pkg/cel/library/cidr.go.
import {
  type Cidr,
  cidrContains,
  formatIp,
  type IpBytes,
  isMapped,
  networkAddress,
  parseStrictIp,
} from '@wherry/formats';
import { declare, type Overload } from '../functions/declaration.ts';
import { opaque } from '../types/type.ts';
import { Failure, OpaqueValue, type Value } from '../values/value.ts';

class IpValue extends OpaqueValue {
  static readonly type = opaque('net.IP');
  readonly type = IpValue.type;
  readonly address: IpBytes;

  constructor(address: IpBytes) {
    super();
    this.address = address;
  }

  override equals(other: OpaqueValue): boolean {
    return other instanceof IpValue && other.text === this.text;
  }

  override get size(): number {
    return this.address.length;
  }

  get text(): string {
    return formatIp(this.address);
  }
}

class CidrValue extends OpaqueValue {
  static readonly type = opaque('net.CIDR');
  readonly type = CidrValue.type;
  readonly ip: IpValue;
  readonly length: number;

  constructor(ip: IpValue, length: number) {
    super();
    this.ip = ip;
    this.length = length;
  }

  override equals(other: OpaqueValue): boolean {
    return other instanceof CidrValue && other.text === this.text;
  }

  override get size(): number {
    return Math.ceil(this.length / 8);
  }

  get text(): string {
    return `${this.ip.text}/${this.length}`;
  }

  contains({ address }: IpValue): boolean {
    return cidrContains(this.#cidr, address);
  }

  masked(): CidrValue {
    return new CidrValue(new IpValue(networkAddress(this.#cidr)), this.length);
  }

  get #cidr(): Cidr {
    return { address: this.ip.address, prefixLength: this.length };
  }
}

/** An IPv6 address may have a zone, after the first `%`. */
function withoutZone(text: string): string {
  return /^([^%]*:[^%]*)%./s.exec(text)?.[1] ?? text;
}

function ip(text: string): IpValue | Failure {
  const quoted = JSON.stringify(text);
  const address = parseStrictIp(withoutZone(text));
  if (address === undefined) {
    return new Failure(
      `IP Address ${quoted} parse error during conversion from string: ParseAddr(${quoted}): unable to parse IP`,
    );
  }
  if (text.includes('%')) {
    return new Failure(`IP address ${quoted} with zone value is not allowed`);
  }
  return isMapped(address) ? new Failure(`IPv4-mapped IPv6 address ${quoted} is not allowed`) : new IpValue(address);
}

const CIDR_ERROR = 'network address parse error during conversion from string';

function cidr(text: string): CidrValue | Failure {
  const [, host = '', length = ''] = /^([^/%]+)\/(0|[1-9]\d{0,2})$/.exec(text) ?? [];
  const address = parseStrictIp(host);
  if (address === undefined || Number(length) > address.length * 8) {
    return new Failure(`${CIDR_ERROR}: ${CIDR_ERROR}`);
  }
  if (isMapped(address)) {
    return new Failure(`${CIDR_ERROR}: IPv4-mapped IPv6 address ${JSON.stringify(text)} is not allowed`);
  }
  return new CidrValue(new IpValue(address), Number(length));
}

const inRange = ({ address }: IpValue, ...ranges: readonly string[]): boolean =>
  ranges.some((range) => cidr(range) instanceof CidrValue && (cidr(range) as CidrValue).contains(new IpValue(address)));

const isUnspecified = ({ text }: IpValue): boolean => text === '0.0.0.0' || text === '::';
const isLoopback = (value: IpValue): boolean => inRange(value, '127.0.0.0/8', '::1/128');
const isLinkLocalMulticast = (value: IpValue): boolean => inRange(value, '224.0.0.0/24', 'ff02::/16');
const isLinkLocalUnicast = (value: IpValue): boolean => inRange(value, '169.254.0.0/16', 'fe80::/10');
const isMulticast = (value: IpValue): boolean => inRange(value, '224.0.0.0/4', 'ff00::/8');

const containsCidr = (range: CidrValue, other: CidrValue): boolean =>
  range.length <= other.length && range.contains(other.ip);

export const networkFunctions: readonly Overload[] = declare({
  'ip(string): net.IP': ip,
  'isIP(string): bool': (text: string) => ip(text) instanceof IpValue,
  'ip.isCanonical(string): bool': (text: string) => {
    const value = ip(text);
    return value instanceof Failure ? value : value.text === text;
  },
  'string(net.IP): string': ({ text }: IpValue) => text,
  '(net.IP).family(): int': ({ address }: IpValue) => (address.length === 4 ? 4n : 6n),
  '(net.IP).isUnspecified(): bool': isUnspecified,
  '(net.IP).isLoopback(): bool': isLoopback,
  '(net.IP).isLinkLocalMulticast(): bool': isLinkLocalMulticast,
  '(net.IP).isLinkLocalUnicast(): bool': isLinkLocalUnicast,
  '(net.IP).isGlobalUnicast(): bool': (value: IpValue) =>
    !(
      isUnspecified(value) ||
      isLoopback(value) ||
      isMulticast(value) ||
      isLinkLocalUnicast(value) ||
      value.text === '255.255.255.255'
    ),
  'cidr(string): net.CIDR': cidr,
  'isCIDR(string): bool': (text: string) => cidr(text) instanceof CidrValue,
  'string(net.CIDR): string': ({ text }: CidrValue) => text,
  '(net.CIDR).containsIP(string): bool': (range: CidrValue, text: string): Value => {
    const value = ip(text);
    return value instanceof Failure ? value : range.contains(value);
  },
  '(net.CIDR).containsIP(net.IP): bool': (range: CidrValue, value: IpValue) => range.contains(value),
  '(net.CIDR).containsCIDR(string): bool': (range: CidrValue, text: string): Value => {
    const other = cidr(text);
    return other instanceof Failure ? other : containsCidr(range, other);
  },
  '(net.CIDR).containsCIDR(net.CIDR): bool': containsCidr,
  '(net.CIDR).ip(): net.IP': (range: CidrValue) => range.ip,
  '(net.CIDR).prefixLength(): int': ({ length }: CidrValue) => BigInt(length),
  '(net.CIDR).masked(): net.CIDR': (range: CidrValue) => range.masked(),
});
