import { Failure } from '@wherry/kubectl/failure';
import ipaddr from 'ipaddr.js';

/** Addresses of a cluster's own: a /24, or a /64 of IPv6. Its gateway is this host once it is a Docker network. */
export interface Subnet {
  readonly cidr: string;
  readonly gateway: string;
}

/** Addresses below are left to the gateway and to whatever else an operator may attach. */
const FIRST_NODE = 11;
/** Behind all nodes, and far from the lowest, which Docker gives to containers that ask for none in particular. */
const FIRST_SERVER = 201;

/** First network that nothing on this machine uses: neither an interface, a route, nor a Docker network. */
export function chooseSubnet(taken: readonly string[]): Subnet {
  const networks = networksOf([...taken, ...reserved]);
  for (const prefix of candidates()) {
    const subnet = { cidr: `${prefix}.0/24`, gateway: `${prefix}.1` };
    if (!overlapsAny(subnet, networks)) return subnet;
  }
  throw new Failure(
    'Cannot find a free network for the nodes: 172.30.0.0/16 and 10.90.0.0/16 are both in use on this machine',
  );
}

/** The same for IPv6, with the numbers of the cluster's IPv4 network if they are free: addresses that look alike. */
export function chooseIpv6Subnet(taken: readonly string[], ipv4: Subnet): Subnet {
  const networks = networksOf(taken);
  for (const prefix of [ipv4.gateway.replace(/\.\d+$/, ''), ...candidates()]) {
    const network = ipaddr.parse(`fd00:${prefix.replaceAll('.', ':')}::`).toString();
    const subnet = { cidr: `${network}/64`, gateway: `${network}1` };
    if (!overlapsAny(subnet, networks)) return subnet;
  }
  throw new Failure(
    'Cannot find a free IPv6 network for the nodes: fd00:172:30::/48 and fd00:10:90::/48 are both in use on this machine',
  );
}

/** @param index from 0 */
export function nodeAddress(subnet: Subnet, index: number): string {
  return subnet.gateway.replace(/\d+$/, String(FIRST_NODE + index));
}

/** Address of an API server of several. @param index from 0 */
export function serverAddress(subnet: Subnet, index: number): string {
  return subnet.gateway.replace(/\d+$/, String(FIRST_SERVER + index));
}

/**
 * A pod network that no other cluster on this machine has, so that the host can reach the pods of each. Undefined: the
 * usual one will do, as for the first cluster, or all are taken.
 */
export function podNetwork(subnet: Subnet): string | undefined {
  const third = Number(/^172\.30\.(\d+)\./.exec(subnet.gateway)?.[1] ?? 0);
  if (third === 0 || third >= 64) return undefined;
  // From the usual 10.244 on; then below it, still within the wide network.
  return `10.${third < 12 ? 244 + third : 192 + third - 12}.0.0/16`;
}

/** What is left of the network between nodes and API servers, and behind them: for Services of type LoadBalancer. */
export function loadBalancerCidrs(subnet: Subnet): readonly string[] {
  // Of IPv6 there is so much that one range behind all others will do.
  if (subnet.gateway.includes(':')) return [`${subnet.gateway}:0/112`];
  const [prefix = ''] = /^.*\./.exec(subnet.gateway) ?? [];
  return ['112/28', '128/26', '224/28', '240/29'].map((range) => `${prefix}${range}`);
}

/** IPv6 network of all pods, with the numbers of their IPv4 network: `10.245.0.0/16`. Room for 256 nodes, too. */
export function ipv6PodNetwork(ipv4Pods: string): string {
  const [first, second] = ipv4Pods.split('.');
  return `fd00:${first}:${second}::/56`;
}

/** Whether nothing on this machine uses any of these addresses. */
export function isSubnetFree(subnet: Subnet, taken: readonly string[]): boolean {
  return !overlapsAny(subnet, networksOf(taken));
}

/** Pods and Services live here, in every cluster. */
const reserved = ['10.96.0.0/12', '10.244.0.0/16'];

function* candidates(): Generator<string> {
  for (const prefix of ['172.30', '10.90']) {
    for (let third = 0; third < 256; third++) yield `${prefix}.${third}`;
  }
}

type Network = ReturnType<typeof ipaddr.parseCIDR>;

/** Without default routes, which overlap with everything and mean nothing here. */
const networksOf = (cidrs: readonly string[]): readonly Network[] =>
  cidrs
    .filter((cidr) => ipaddr.isValidCIDR(cidr))
    .map((cidr) => ipaddr.parseCIDR(cidr))
    .filter(([, length]) => length > 0);

function overlapsAny({ cidr }: Subnet, networks: readonly Network[]): boolean {
  const [own, ownLength] = ipaddr.parseCIDR(cidr);
  return networks.some(
    ([address, length]) => address.kind() === own.kind() && address.match(own, Math.min(length, ownLength)),
  );
}
