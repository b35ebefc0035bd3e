import type { NodeStatus } from '@wherry/api';
import { familyOf, type IpFamily } from '@wherry/formats';

/** A route on this host to an address (`192.0.2.1`) or a network (`10.244.1.0/24`). */
export interface HostRoute {
  readonly destination: string;
  readonly via: string;
}

/** The protocol number that marks Wherry's routes in the kernel. All clusters on a host share it. */
export const ROUTE_PROTOCOL = 88;

/** The input for `ip -batch` that turns the present routes into the wanted ones; empty if they are equal. */
export function routeCommands(present: readonly HostRoute[], wanted: readonly HostRoute[]): string {
  const keep = new Set(wanted.map(({ destination }) => destination));
  const has = new Map(present.map(({ destination, via }) => [destination, via]));
  return [
    ...present
      .filter(({ destination }) => !keep.has(destination))
      .map(({ destination }) => `route del ${destination} proto ${ROUTE_PROTOCOL}`),
    ...wanted
      .filter(({ destination, via }) => has.get(destination) !== via)
      .map(({ destination, via }) => `route replace ${destination} via ${via} proto ${ROUTE_PROTOCOL}`),
  ].join('\n');
}

/** Parses the output of `ip -json route show proto 88`. */
export function parseRoutes(json: string): readonly HostRoute[] {
  const parsed: unknown = json.trim() === '' ? [] : JSON.parse(json);
  if (!Array.isArray(parsed)) {
    return [];
  }
  return parsed.flatMap((entry: unknown) => {
    if (typeof entry !== 'object' || entry === null || !('dst' in entry) || !('gateway' in entry)) {
      return [];
    }
    return [{ destination: String(entry.dst), via: String(entry.gateway) }];
  });
}

/** A node's InternalIP of one family. Undefined for hollow nodes, whose loopback addresses lead to no pods. */
export function nodeAddress(status: NodeStatus | undefined, family: IpFamily): string | undefined {
  const found = status?.addresses?.find(
    ({ type, address }) => type === 'InternalIP' && familyOf(address) === family,
  )?.address;
  return found !== undefined && /^127\.|^::1$/.test(found) ? undefined : found;
}
