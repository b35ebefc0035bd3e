// Nodes that share no link: their pods' packets travel inside UDP (VXLAN). All a node must know of another is its pod
// CIDR and address: link and hardware addresses at the tunnel's ends are made from the CIDR, so nothing is published.
import { isInCidr } from '@wherry/formats';
import ipaddr from 'ipaddr.js';
import type { KernelFamily } from './ip-family.ts';
import { entriesOf } from './ip-output.ts';
import type { PodRange } from './ipam.ts';
import type { NodeRoute } from './node-routes.ts';

/** Linux' own port for VXLAN, which flannel uses too; 4789 is Docker's. */
const port = 8472;
/** Tunnels of others on the same hosts have other numbers. */
const vni = 87;

/** Networks that the node reaches without a gateway. @param json what `ip -json route show` says of a family */
export function connectedNetworks(json: string): readonly string[] {
  return entriesOf(json)
    .filter(({ gateway, type }) => gateway === undefined && type === undefined)
    .map(({ dst }) => String(dst));
}

/** Marks the routes whose gateway is on no link of this node. Without any link known, none is marked. */
export function throughOverlay(routes: readonly NodeRoute[], connected: readonly string[]): readonly NodeRoute[] {
  if (connected.length === 0) return routes;
  return routes.map((route) => (connected.some((cidr) => contains(cidr, route.via)) ? route : { ...route, far: true }));
}

/** Commands that make this node's end of the tunnel; `ip` refuses nothing of them when it is there already. */
export function overlayLink(own: PodRange, mtu: number): string {
  const address = tunnelAddress(own.cidr);
  const { overlayDevice: device, overlayBytes, flag, bits } = own.family;
  return [
    `ip link show dev ${device} >/dev/null 2>&1 || ip ${flag} link add ${device} type vxlan id ${vni} dstport ${port} nolearning`,
    `ip link set ${device} address ${hardwareAddress(address)} mtu ${mtu - overlayBytes} up`,
    `ip addr replace ${address}/${bits} dev ${device}`,
  ].join(' && ');
}

/** Where the tunnel leads: input of `ip -batch` and of `bridge -batch`. */
export function overlayPeers(
  far: readonly NodeRoute[],
  { overlayDevice: device }: KernelFamily,
): { readonly neighbours: string; readonly forwarding: string } {
  const ends = far.map(({ cidr, via }) => ({ address: tunnelAddress(cidr), via }));
  return {
    neighbours: ends
      .map(({ address }) => `neigh replace ${address} lladdr ${hardwareAddress(address)} dev ${device} nud permanent`)
      .join('\n'),
    forwarding: ends
      .map(({ address, via }) => `fdb replace ${hardwareAddress(address)} dev ${device} dst ${via}`)
      .join('\n'),
  };
}

/** The network's own address, which no pod has. */
export function tunnelAddress(cidr: string): string {
  return cidr.split('/')[0] ?? '';
}

/** Another one for each node: their networks differ in less than four bytes, wherever these are in the address. */
function hardwareAddress(address: string): string {
  const octets = [0, 0, 0, 0];
  for (const [at, byte] of ipaddr.parse(address).toByteArray().entries()) octets[at % 4] = (octets[at % 4] ?? 0) ^ byte;
  // Locally administered, by its first digits.
  return ['02', '57', ...octets.map((octet) => octet.toString(16).padStart(2, '0'))].join(':');
}

function contains(cidr: string, address: string): boolean {
  return cidr === address || isInCidr(address, cidr);
}
