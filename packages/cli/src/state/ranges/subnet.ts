import { canonicalIp } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { reserveSubnetNumber } from '../../host/port-reservations.ts';
import { addressIn, enclosing, overlaps } from './ranges.ts';

/** A cluster's own subnet: a /24, or an IPv6 /64. As a Docker network, its gateway is this host. */
export interface Subnet {
  readonly cidr: string;
  readonly gateway: string;
}

/** Lower addresses are left for the gateway and for containers that an operator attaches. */
const FIRST_NODE = 11;
/** This address lies above those of all nodes, and far from the low addresses that Docker assigns automatically. */
const FIRST_SERVER = 201;

/** The first candidate subnet that overlaps no interface, route or Docker network of this machine. */
export function chooseSubnet(taken: readonly string[]): Subnet {
  const networks = [...taken, ...reserved];
  for (const prefix of candidates()) {
    const subnet = { cidr: `${prefix}.0/24`, gateway: `${prefix}.1` };
    if (!overlapsAny(subnet, networks)) {
      return subnet;
    }
  }
  throw new Failure(
    'Cannot find a free network for the nodes: 172.30.0.0/16, 10.90.0.0/16 and 198.18.0.0/16 are in use on this machine. Give one with --subnet',
  );
}

/**
 * Works like `chooseSubnet`, and keeps other wherry processes from choosing the same subnet until this process exits.
 */
export async function reserveSubnet(taken: readonly string[]): Promise<Subnet> {
  const subnet = chooseSubnet(taken);
  const index = [...candidates()].findIndex((prefix) => subnet.cidr === `${prefix}.0/24`);
  return (await reserveSubnetNumber(index)) ? subnet : reserveSubnet([...taken, subnet.cidr]);
}

/** Works like `chooseSubnet` for IPv6. It prefers the digits of the IPv4 subnet, so that the addresses look alike. */
export function chooseIpv6Subnet(taken: readonly string[], ipv4: Subnet): Subnet {
  for (const prefix of [ipv4.gateway.replace(/\.\d+$/, ''), ...candidates()]) {
    const network = canonicalIp(`fd00:${prefix.replaceAll('.', ':')}::`);
    const subnet = { cidr: `${network}/64`, gateway: `${network}1` };
    if (!overlapsAny(subnet, taken)) {
      return subnet;
    }
  }
  throw new Failure(
    'Cannot find a free IPv6 network for the nodes: all candidates in fd00::/16 are in use on this machine. Give one with --subnet',
  );
}

/** @param index 0-based */
export function nodeAddress(subnet: Subnet, index: number): string {
  return subnet.gateway.replace(/\d+$/, String(FIRST_NODE + index));
}

/**
 * The address of one of several API servers.
 * @param index 0-based
 */
export function serverAddress(subnet: Subnet, index: number): string {
  return subnet.gateway.replace(/\d+$/, String(FIRST_SERVER + index));
}

/** The pod CIDR that goes with a subnet, and that a cluster prefers. Undefined means the default. `migrate.ts` relies on it. */
export function podNetwork(subnet: Subnet): string | undefined {
  const third = Number(/^172\.30\.(\d+)\./.exec(subnet.gateway)?.[1] ?? 0);
  if (third === 0 || third >= 64) {
    return undefined;
  }
  // Count up from 10.244, then continue from 10.192, staying inside `wideClusterCidr`.
  return `10.${third < 12 ? 244 + third : 192 + third - 12}.0.0/16`;
}

/** The ranges for LoadBalancer Services: the parts of the subnet between nodes and API servers, and above those. */
export function loadBalancerCidrs(subnet: Subnet): readonly string[] {
  // In IPv6 one range above all other addresses is enough.
  if (subnet.gateway.includes(':')) {
    return [`${subnet.gateway}:0/112`];
  }
  const [prefix = ''] = /^.*\./.exec(subnet.gateway) ?? [];
  return ['112/28', '128/26', '224/28', '240/29'].map((range) => `${prefix}${range}`);
}

/** The IPv6 pod CIDR with the digits of the IPv4 one (such as `10.245.0.0/16`). It also has room for 256 nodes. */
export function ipv6PodNetwork(ipv4Pods: string): string {
  const [first, second] = ipv4Pods.split('.');
  return enclosing(`fd00:${first}:${second}::/56`, 56);
}

/** The gateway has the first address. */
export const subnetAt = (cidr: string): Subnet => ({ cidr, gateway: addressIn(cidr, 1) });

/** The default Service and pod CIDRs, which machines have too. */
const reserved = ['10.96.0.0/12', '10.244.0.0/16'];

/** The last pool is for hosts that route all private addresses. */
function* candidates(): Generator<string> {
  for (const prefix of ['172.30', '10.90', '198.18']) {
    for (let third = 0; third < 256; third++) {
      yield `${prefix}.${third}`;
    }
  }
}

const overlapsAny = ({ cidr }: Subnet, taken: readonly string[]): boolean => taken.some((each) => overlaps(cidr, each));
