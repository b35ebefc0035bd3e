// Routes to the pods of other nodes, as text for `ip -batch`.
import { type Node, podCidrsOf } from '@wherry/api';
import { formatIp, parseIp, ROUTE_PROTOCOL } from '@wherry/formats';
import { ipv4, type KernelFamily, kernelFamilyOf } from './ip-family.ts';
import { entriesOf } from './ip-output.ts';
import type { PodRange } from './ipam.ts';

export interface NodeRoute {
  readonly cidr: string;
  readonly via: string;
  /** The route goes through the overlay: the cluster has chosen so, or the gateway shares no link with this node. */
  readonly far?: boolean;
}

/** The route's next hop. For an overlay route it is the other node's end of the tunnel. */
function gatewayOf({ cidr, via, far }: NodeRoute): string {
  return far === true ? tunnelAddress(cidr) : via;
}

function replaceCommand(route: NodeRoute): string {
  const device = route.far === true ? ` dev ${kernelFamilyOf(route.cidr).overlayDevice} onlink` : '';
  return `route replace ${route.cidr} via ${gatewayOf(route)}${device} proto ${ROUTE_PROTOCOL}`;
}

/** Hollow nodes have loopback addresses and no real pods, so they get no routes. */
const LOOPBACK = '127.';

/** Returns the InternalIP in the kernel's spelling. The API accepts any text there, which must not become a command. */
function internalIp(node: Node, family: KernelFamily): string | undefined {
  const given = node.status?.addresses?.find(
    ({ type, address }) => type === 'InternalIP' && kernelFamilyOf(address) === family,
  );
  const bytes = parseIp(given?.address ?? '');
  return bytes && formatIp(bytes);
}

/** Whether the node has a loopback address. */
export function isLoopbackNode(node: Node): boolean {
  return internalIp(node, ipv4)?.startsWith(LOOPBACK) === true;
}

/** Routes to the pods of all other nodes in one family. A node without CIDR or address has no pods to reach. */
export function routesToNodes(nodes: readonly Node[], ownName: string, family: KernelFamily): readonly NodeRoute[] {
  const routes: NodeRoute[] = [];
  for (const node of nodes) {
    const via = internalIp(node, family);
    if (node.metadata?.name === ownName || isLoopbackNode(node) || via === undefined) {
      continue;
    }
    for (const cidr of podCidrsOf(node)) {
      if (kernelFamilyOf(cidr) === family) {
        routes.push({ cidr, via });
      }
    }
  }
  return routes.sort((left, right) => (left.cidr < right.cidr ? -1 : 1));
}

/** The commands that turn the present routes into the wanted ones; empty if they are equal. */
export function routeChanges(present: readonly NodeRoute[], wanted: readonly NodeRoute[]): string {
  const has = (list: readonly NodeRoute[], route: NodeRoute) =>
    list.some((other) => other.cidr === route.cidr && other.via === gatewayOf(route));
  const gone = present.filter((route) => !wanted.some((other) => other.cidr === route.cidr));
  const added = wanted.filter((route) => !has(present, route));
  const deletions = gone.map((route) => `route del ${route.cidr} proto ${ROUTE_PROTOCOL}`);
  return [...deletions, ...added.map(replaceCommand)].join('\n');
}

/** The routes with our protocol number, from `ip -json route show`. */
const marked = (json: string) => entriesOf(json).filter(({ protocol }) => protocol === String(ROUTE_PROTOCOL));

/**
 * Our routes to other nodes.
 * @param json all routes of one IP family
 */
export function parseRoutes(json: string): readonly NodeRoute[] {
  return marked(json).flatMap(({ dst, gateway }) =>
    gateway === undefined ? [] : [{ cidr: String(dst), via: String(gateway) }],
  );
}

/** The commands that delete all our routes to pod CIDRs. */
export function routeRemovals(json: string): string {
  return marked(json)
    .filter(({ type, gateway }) => type === 'unreachable' || gateway !== undefined)
    .map(({ dst }) => `route del ${dst} proto ${ROUTE_PROTOCOL}`)
    .join('\n');
}

/** Leaves out the nodes to whose pods another program has set a route. */
export function withoutForeign(routes: readonly NodeRoute[], json: string): readonly NodeRoute[] {
  const foreign = entriesOf(json).filter(({ protocol, gateway }) => protocol !== String(ROUTE_PROTOCOL) && gateway);
  const taken = new Set(foreign.map(({ dst }) => dst));
  return routes.filter(({ cidr }) => !taken.has(cidr));
}

/**
 * Makes unallocated addresses of the node's pod CIDR unreachable. Their packets would otherwise take the default route.
 * A CNI bridge has its own route to the CIDR, which ours would hide.
 */
export function ownRange({ cidr }: PodRange, json: string): string {
  const isThere = marked(json).some(({ type, dst }) => type === 'unreachable' && dst === cidr);
  const hasBridgeRoute = entriesOf(json).some(({ type, dst }) => type === undefined && dst === cidr);
  if (hasBridgeRoute) {
    return isThere ? `route del unreachable ${cidr} proto ${ROUTE_PROTOCOL}` : '';
  }
  return isThere ? '' : `route replace unreachable ${cidr} proto ${ROUTE_PROTOCOL}`;
}

/** The network's own address, which no pod has. */
export function tunnelAddress(cidr: string): string {
  return cidr.split('/')[0] ?? '';
}
