import { networkInterfaces } from 'node:os';
import type { Context } from '@wherry/clusters/home';
import { findSystemProgram } from '@wherry/daemon';
import { bitsOf, familyOf, parseCidr } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { runProgram } from '../host/run-program.ts';
import { overlaps } from '../state/ranges/ranges.ts';

export interface HostRoute {
  readonly cidr: string;
  readonly device: string;
  /** Whether a controller-manager has made it, to the pods or a load balancer of its cluster. */
  readonly isOfCluster?: true;
}

/** The controller-manager's mark on its routes. */
const CLUSTER_PROTOCOL = '88';

/**
 * The networks of this host's interfaces, and its routes in all tables, since WireGuard and Tailscale have their own.
 * @param warn is told if the routes cannot be read; the result then has only the interfaces
 */
export async function readHostRoutes(context: Context, warn: (text: string) => void): Promise<readonly HostRoute[]> {
  const interfaces = Object.entries(networkInterfaces()).flatMap(([device, addresses = []]) =>
    addresses.flatMap(({ cidr }) => (cidr === null ? [] : [{ cidr: claimedBy(cidr), device }])),
  );
  if (context.platform !== 'linux') {
    return interfaces;
  }
  const unknown = "Warning: this host's routes are not known, so the cluster's addresses may overlap those of a VPN";
  const ip = findSystemProgram('ip', context.environment);
  if (ip === undefined) {
    warn(`${unknown}. Install iproute2`);
    return interfaces;
  }
  try {
    return [...parseIpRoutes(await runProgram(ip, ['-json', 'route', 'show', 'table', 'all'], context)), ...interfaces];
  } catch (error) {
    if (!(error instanceof Failure)) {
      throw error;
    }
    // The `ip` of BusyBox has no JSON.
    warn(`${unknown}. It takes the "ip" of iproute2, and ${error.message.split('\n')[0]}`);
    return interfaces;
  }
}

/** The shared address space of RFC 6598. */
const SHARED_CIDR = '100.64.0.0/10';

/**
 * The range that an interface with this address uses. Tailscale has a route only for each peer, but drops whatever comes
 * from the shared address space by another link.
 */
export function claimedBy(cidr: string): string {
  const address = cidr.replace(/\d+$/, '32');
  return overlaps(address, SHARED_CIDR) ? SHARED_CIDR : cidr;
}

/** Leaves out default routes, and those that lead to no host, such as broadcast and blackhole. */
export function parseIpRoutes(json: string): readonly HostRoute[] {
  const entries: readonly Readonly<Record<string, string>>[] = JSON.parse(json || '[]');
  return entries.flatMap(({ dst = '', dev: device = 'several links', type = 'unicast', protocol }) => {
    const cidr = dst.includes('/') ? dst : `${dst}/${bitsOf(familyOf(dst))}`;
    if (parseCidr(cidr) === undefined || !['unicast', 'local'].includes(type)) {
      return [];
    }
    return [{ cidr, device, ...(protocol === CLUSTER_PROTOCOL && { isOfCluster: true as const }) }];
  });
}
