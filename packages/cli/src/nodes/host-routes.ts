import { readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { findSystemProgram } from '@wherry/daemon';
import { bitsOf, familyOf, parseCidr } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';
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

/** The networks of this host's interfaces, and its routes in all tables, since WireGuard and Tailscale have their own. */
export async function readHostRoutes(context: Context): Promise<readonly HostRoute[]> {
  const interfaces = Object.entries(networkInterfaces()).flatMap(([device, addresses = []]) =>
    addresses.flatMap(({ cidr }) => (cidr === null ? [] : [{ cidr: claimedBy(cidr), device }])),
  );
  return context.platform === 'linux' ? [...(await readTables(context)), ...interfaces] : interfaces;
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

async function readTables(context: Context): Promise<readonly HostRoute[]> {
  const ip = findSystemProgram('ip', context.environment);
  try {
    if (ip !== undefined) {
      return parseIpRoutes(await runProgram(ip, ['-json', 'route', 'show', 'table', 'all'], context));
    }
  } catch (error) {
    // The `ip` of BusyBox has no JSON.
    if (!(error instanceof Failure)) throw error;
  }
  return parseProcRoutes(readFileSync('/proc/net/route', 'utf8'));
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

/** @param table the main table of IPv4: hexadecimal, in host byte order (assumed little-endian) */
export function parseProcRoutes(table: string): readonly HostRoute[] {
  const [, ...lines] = table.trim().split('\n');
  return lines.map((line) => {
    const [device = '', destination = '', , , , , , mask = ''] = line.split(/\s+/);
    const bytes = Buffer.from(destination, 'hex').reverse();
    const bits = Number.parseInt(mask, 16).toString(2).replaceAll('0', '').length;
    return { cidr: `${bytes.join('.')}/${bits}`, device };
  });
}
