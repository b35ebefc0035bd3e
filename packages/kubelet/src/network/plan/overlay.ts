// A VXLAN overlay for nodes that share no link. The IP and MAC addresses of a tunnel's ends are derived from the pod
// CIDR, so nodes need to publish nothing.
import { isInCidr, parseIp } from '@wherry/formats';
import type { KernelFamily } from './ip-family.ts';
import { entriesOf } from './ip-output.ts';
import type { PodRange } from './ipam.ts';
import type { NodeRoute } from './node-routes.ts';

/** Linux' own port for VXLAN, which flannel uses too; 4789 is Docker's. */
const port = 8472;
/** Differs from the VNIs of other overlays on the same hosts. */
const vni = 87;

/** Networks that the node reaches without a gateway. @param json `ip -json route show` for one IP family */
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

/** Idempotent commands that create this node's end of the tunnel. */
export function overlayLink(own: PodRange, mtu: number): string {
  const address = tunnelAddress(own.cidr);
  const { overlayDevice: device, overlayBytes, flag, bits } = own.family;
  return [
    `ip link show dev ${device} >/dev/null 2>&1 || ip ${flag} link add ${device} type vxlan id ${vni} dstport ${port} nolearning`,
    `ip link set ${device} address ${hardwareAddress(address)} mtu ${mtu - overlayBytes} up`,
    `ip addr replace ${address}/${bits} dev ${device}`,
  ].join(' && ');
}

/** The tunnel's peers, as input for `ip -batch` and `bridge -batch`. */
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

/**
 * Folds the address into four bytes. Pod CIDRs differ in fewer than four adjacent bytes, so the result is unique for
 * each node.
 */
function hardwareAddress(address: string): string {
  const octets = [0, 0, 0, 0];
  for (const [at, byte] of (parseIp(address) ?? []).entries()) octets[at % 4] = (octets[at % 4] ?? 0) ^ byte;
  // 02 marks a locally administered address.
  return ['02', '57', ...octets.map((octet) => octet.toString(16).padStart(2, '0'))].join(':');
}

function contains(cidr: string, address: string): boolean {
  return cidr === address || isInCidr(address, cidr);
}
