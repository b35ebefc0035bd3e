// A pod's link to its node, as text for `ip -batch`: a point-to-point veth as CNI's ptp plugin makes it. Every packet
// passes the node's IP layer, so no bridge, no br_netfilter and no hairpin mode is needed.
import { ipv6, type KernelFamily, kernelFamilyOf } from './ip-family.ts';
import { entriesOf } from './ip-output.ts';
import type { PodRange } from './ipam.ts';

/** Ethernet's usual size, where the node's own link does not say otherwise; the veth adds no encapsulation. */
export const DEFAULT_MTU = 1500;

/** Name of the node's end of a pod's veth: at most 15 characters, found again from the sandbox's id. */
export function vethName(sandboxId: string): string {
  return `wh${sandboxId.slice(0, 11)}`;
}

/** Pairs each address with its range. An address whose family the node no longer has is skipped. */
function withRanges(podIps: readonly string[], ranges: readonly PodRange[]) {
  return podIps.flatMap((ip) =>
    ranges.filter(({ family }) => family === kernelFamilyOf(ip)).map((range) => ({ ip, ...range })),
  );
}

/** Commands for the node's namespace. The veth's peer is created directly in the sandbox's namespace. */
export function attachOnNode(
  veth: string,
  sandboxPid: number,
  podIps: readonly string[],
  ranges: readonly PodRange[],
  mtu: number,
): string {
  const addresses = withRanges(podIps, ranges);
  return [
    `link add name ${veth} mtu ${mtu} type veth peer name eth0 mtu ${mtu} netns ${sandboxPid}`,
    // Neighbour solicitations for forwarded packets need a link-local source address. The kernel's own would be
    // unusable for a second, during duplicate address detection.
    ...(addresses.some(({ family }) => family === ipv6)
      ? [`link set ${veth} addrgenmode none`, `addr add fe80::1/64 dev ${veth} nodad`]
      : []),
    ...addresses.map(({ gateway, family }) => `addr add ${hostPrefix(gateway, family)} dev ${veth}${noDad(family)}`),
    `link set ${veth} up`,
    ...addresses.map((address) => podRoute(veth, address)),
  ].join('\n');
}

/** Commands that give an existing link its gateway addresses and its routes back. */
export function restoreOnNode(veth: string, podIps: readonly string[], ranges: readonly PodRange[]): readonly string[] {
  return withRanges(podIps, ranges).flatMap((address) => [
    `addr replace ${hostPrefix(address.gateway, address.family)} dev ${veth}${noDad(address.family)}`,
    podRoute(veth, address),
  ]);
}

function podRoute(veth: string, { ip, gateway, family }: PodRange & { readonly ip: string }): string {
  return `route replace ${hostPrefix(ip, family)} dev ${veth} src ${gateway}`;
}

/**
 * The links that the family's routes use.
 * @param json output of `ip -json route show`
 */
export function routedLinks(json: string): ReadonlySet<string> {
  return new Set(entriesOf(json).flatMap(({ dev, prefsrc }) => (prefsrc === undefined ? [] : [String(dev)])));
}

/** Commands in the sandbox's namespace. */
export function attachInPod(podIps: readonly string[], ranges: readonly PodRange[]): string {
  const addresses = withRanges(podIps, ranges);
  return [
    'link set lo up',
    ...addresses.map(({ ip, family }) => `addr add ${hostPrefix(ip, family)} dev eth0${noDad(family)}`),
    'link set eth0 up',
    ...addresses.flatMap(({ ip, gateway }) => [
      `route add ${gateway} dev eth0 scope link src ${ip}`,
      `route add default via ${gateway} dev eth0 src ${ip}`,
    ]),
  ].join('\n');
}

const hostPrefix = (address: string, { bits }: KernelFamily): string => `${address}/${bits}`;

/** The address is known to be unique, so the second of duplicate address detection is skipped. */
const noDad = (family: KernelFamily): string => (family === ipv6 ? ' nodad' : '');

/** The link of the default route, from `ip -json route show default`; undefined if there is none. */
export function defaultLink(json: string): string | undefined {
  const device = entriesOf(json)[0]?.['dev'];
  return typeof device === 'string' ? device : undefined;
}

/** Reads the names from the output of `ip -json link show`. */
export function linkNames(json: string): ReadonlySet<string> {
  return new Set(entriesOf(json).map(({ ifname }) => String(ifname)));
}
