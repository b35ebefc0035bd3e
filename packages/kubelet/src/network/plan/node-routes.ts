// Routes to the pods of other nodes, as text for `ip -batch`.
import type { Node } from '@wherry/api';
import { ipv4, type KernelFamily, kernelFamilyOf } from './ip-family.ts';
import { entriesOf } from './ip-output.ts';
import type { PodRange } from './ipam.ts';
import { tunnelAddress } from './overlay.ts';

export interface NodeRoute {
  readonly cidr: string;
  readonly via: string;
  /** The gateway is on no link of this node: packets go there through the overlay. */
  readonly far?: boolean;
}

/** What the kernel is told: the far end of the overlay is a gateway of its own. */
function hop({ cidr, via, far }: NodeRoute): string {
  return far === true ? `${tunnelAddress(cidr)} dev ${kernelFamilyOf(cidr).overlayDevice} onlink` : via;
}

/** Hollow nodes have loopback addresses: nothing leads there from elsewhere, and no pod of theirs would answer. */
const loopback = '127.';

function internalIp(node: Node, family: KernelFamily): string | undefined {
  return node.status?.addresses?.find(
    ({ type, address }) => type === 'InternalIP' && kernelFamilyOf(address) === family,
  )?.address;
}

/** Whether a node is no place on the network. */
export function isNowhere(node: Node): boolean {
  return internalIp(node, ipv4)?.startsWith(loopback) === true;
}

/** Networks of a node's pods, the primary family's first; older nodes have only one. */
export function podCidrsOf({ spec }: Node): readonly string[] {
  const { podCIDRs = [], podCIDR = '' } = spec ?? {};
  return podCIDRs.length > 0 ? podCIDRs : [podCIDR].filter((cidr) => cidr !== '');
}

/** Routes to the pods of all other nodes in one family. A node without CIDR or address has no pods to reach. */
export function routesToNodes(nodes: readonly Node[], ownName: string, family: KernelFamily): readonly NodeRoute[] {
  const routes: NodeRoute[] = [];
  for (const node of nodes) {
    const via = internalIp(node, family);
    if (node.metadata?.name === ownName || isNowhere(node) || via === undefined) continue;
    for (const cidr of podCidrsOf(node)) if (kernelFamilyOf(cidr) === family) routes.push({ cidr, via });
  }
  return routes.sort((left, right) => (left.cidr < right.cidr ? -1 : 1));
}

/** Kernel route protocol number that marks our routes: only those are ever removed. */
export const routeProtocol = 87;

/** What turns the routes the kernel has into those that are wanted; empty when nothing is to be done. */
export function routeChanges(present: readonly NodeRoute[], wanted: readonly NodeRoute[]): string {
  const has = (list: readonly NodeRoute[], route: NodeRoute) =>
    list.some((one) => one.cidr === route.cidr && one.via === hop(route).split(' ')[0]);
  const gone = present.filter((route) => !wanted.some((one) => one.cidr === route.cidr));
  const added = wanted.filter((route) => !has(present, route));
  return [
    ...gone.map((route) => `route del ${route.cidr} proto ${routeProtocol}`),
    ...added.map((route) => `route replace ${route.cidr} via ${hop(route)} proto ${routeProtocol}`),
  ].join('\n');
}

/** Of what `ip -json route show` says, the routes with our mark. */
const marked = (json: string) => entriesOf(json).filter(({ protocol }) => protocol === String(routeProtocol));

/** Routes of ours to other nodes. @param json all routes of a family */
export function parseRoutes(json: string): readonly NodeRoute[] {
  return marked(json).flatMap(({ dst, gateway }) =>
    gateway === undefined ? [] : [{ cidr: String(dst), via: String(gateway) }],
  );
}

/** Addresses of this node that no pod has are told to be nobody's: they would leave by the default route. */
export function ownRange({ cidr }: PodRange, json: string): string {
  const isThere = marked(json).some(({ type, dst }) => type === 'unreachable' && dst === cidr);
  return isThere ? '' : `route replace unreachable ${cidr} proto ${routeProtocol}`;
}
