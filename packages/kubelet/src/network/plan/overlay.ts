// A VXLAN overlay, as pkg/backend/vxlan of flannel-io/flannel: one route, one neighbour and one FDB entry for each node.
// Flannel publishes each device's MAC address on the Node. Here it is derived from the pod CIDR, so it never goes stale.
import type { Node } from '@wherry/api';
import { isInCidr, OVERLAY_PORT, parseIp } from '@wherry/formats';
import { ipv4, ipv6, type KernelFamily } from './ip-family.ts';
import { entriesOf, type Link } from './ip-output.ts';
import type { PodRange } from './ipam.ts';
import { type NodeRoute, tunnelAddress } from './node-routes.ts';

/** Differs from the VNIs of other overlays on the same hosts. */
const VNI = 87;

/** `vxlan` on the Node of a kubelet with `--pod-network=vxlan`. */
export const POD_NETWORK_ANNOTATION = 'wherry.io/pod-network';

/** A tunnel needs both of its ends, so one node's choice holds for all, and a node that joins needs no flag. */
export const asksForOverlay = (node: Node): boolean => node.metadata?.annotations?.[POD_NETWORK_ANNOTATION] === 'vxlan';

/**
 * Networks that the node reaches without a gateway.
 * @param json `ip -json route show` for one IP family
 */
export function connectedNetworks(json: string): readonly string[] {
  return entriesOf(json)
    .filter(({ gateway, type }) => gateway === undefined && type === undefined)
    .map(({ dst }) => String(dst));
}

/** Marks the routes whose gateway is on no link of this node. Without any link known, none is marked. */
export function throughOverlay(routes: readonly NodeRoute[], connected: readonly string[]): readonly NodeRoute[] {
  if (connected.length === 0) {
    return routes;
  }
  return routes.map((route) => (connected.some((cidr) => contains(cidr, route.via)) ? route : { ...route, far: true }));
}

/**
 * Input for `ip -batch` that leaves this node's end of the tunnel as it should be; empty if it is.
 * @param linkMtu of the link that carries the tunnel; undefined if there should be no tunnel
 */
export function overlayLinkChanges(links: readonly Link[], own: PodRange, linkMtu: number | undefined): string {
  const { overlayDevice: device, overlayBytes, bits } = own.family;
  const present = links.find(({ name }) => name === device);
  const removal = present === undefined ? [] : [`link del ${device}`];
  if (linkMtu === undefined) {
    return removal.join();
  }
  const address = tunnelAddress(own.cidr);
  const mtu = linkMtu - overlayBytes;
  const mac = hardwareAddress(address);
  const isUsable = present?.isUp && present.hardwareAddress === mac && present.addresses.includes(address);
  if (isUsable) {
    return present.mtu === mtu ? '' : `link set ${device} mtu ${mtu}`;
  }
  return [
    ...removal,
    `link add ${device} address ${mac} type vxlan id ${VNI} dstport ${OVERLAY_PORT} nolearning`,
    `link set ${device} mtu ${mtu} up`,
    `addr add ${address}/${bits} dev ${device}${own.family === ipv6 ? ' nodad' : ''}`,
  ].join('\n');
}

/** The MTU of pods: their packets must fit the node's default route and each tunnel. */
export function podMtu(links: readonly Link[], defaultLinkMtu: number): number {
  const tunnels = links.filter(({ name }) => name === ipv4.overlayDevice || name === ipv6.overlayDevice);
  return Math.min(defaultLinkMtu, ...tunnels.map(({ mtu }) => mtu));
}

/** The tunnel's two tables: as `-json … show` of `ip neigh` and `bridge fdb` print them, or as input for `-batch`. */
export interface OverlayPeers {
  readonly neighbours: string;
  readonly forwarding: string;
}

/** The commands that leave entries for exactly these nodes. */
export function overlayPeerChanges(
  present: OverlayPeers,
  far: readonly NodeRoute[],
  { overlayDevice: device }: KernelFamily,
): OverlayPeers {
  const ends = far.map(({ cidr, via }) => ({ address: tunnelAddress(cidr), via }));
  const neighbour = (address: unknown, mac: unknown) => `${address} lladdr ${mac} dev ${device} nud permanent`;
  const forwarding = (mac: unknown, via: unknown) => `${mac} dev ${device} dst ${via}`;
  const permanent = entriesOf(present.neighbours).filter(({ state }) => String(state) === 'PERMANENT');
  const presentNeighbours = permanent.map(({ dst, lladdr }) => neighbour(dst, lladdr));
  const wantedNeighbours = ends.map(({ address }) => neighbour(address, hardwareAddress(address)));
  const remote = entriesOf(present.forwarding).filter(({ dst }) => dst !== undefined);
  const presentForwarding = remote.map(({ mac, dst }) => forwarding(mac, dst));
  const wantedForwarding = ends.map(({ address, via }) => forwarding(hardwareAddress(address), via));
  return {
    neighbours: entryChanges('neigh', presentNeighbours, wantedNeighbours),
    forwarding: entryChanges('fdb', presentForwarding, wantedForwarding),
  };
}

function entryChanges(table: string, present: readonly string[], wanted: readonly string[]): string {
  const old = new Set(present);
  const next = new Set(wanted);
  return [
    ...present.filter((entry) => !next.has(entry)).map((entry) => `${table} del ${entry}`),
    ...wanted.filter((entry) => !old.has(entry)).map((entry) => `${table} replace ${entry}`),
  ].join('\n');
}

/**
 * Folds the address into four bytes. Pod CIDRs differ in fewer than four adjacent bytes, so the result is unique for
 * each node.
 */
function hardwareAddress(address: string): string {
  const octets = [0, 0, 0, 0];
  for (const [at, byte] of (parseIp(address) ?? []).entries()) {
    octets[at % 4] = (octets[at % 4] ?? 0) ^ byte;
  }
  // 02 marks a locally administered address.
  return ['02', '57', ...octets.map((octet) => octet.toString(16).padStart(2, '0'))].join(':');
}

function contains(cidr: string, address: string): boolean {
  return cidr === address || isInCidr(address, cidr);
}
