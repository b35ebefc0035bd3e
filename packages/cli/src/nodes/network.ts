import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import { findSystemProgram } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import type { Context } from '../context/context.ts';
import { unlessMissing } from '../engine/docker.ts';
import { runProgram } from '../host/run-program.ts';
import { isSameFolder } from '../host/same-folder.ts';
import type { ClusterLayout } from '../state/layout.ts';
import type { Subnet } from '../state/subnet.ts';

export const CLUSTER_LABEL = 'io.wherry.cluster';
export const NODE_LABEL = 'io.wherry.node';
export const ROLE_LABEL = 'io.wherry.role';
/** The cluster's folder. It tells apart two users' clusters of the same name on one engine. */
export const HOME_LABEL = 'io.wherry.home';

const MTU_OPTION = 'com.docker.network.driver.mtu';
const ETHERNET_MTU = 1500;
const IPV6_MTU_MIN = 1280;
const GATEWAY_MODE = 'com.docker.network.bridge.gateway_mode';

export const networkName = (cluster: string): string => `wherry-${cluster}`;

/**
 * The CIDRs of this machine's interfaces and IPv4 routes.
 * @param docker if given, its networks are included too
 */
export async function networksInUse(docker: Docker | undefined): Promise<readonly string[]> {
  const own = Object.values(networkInterfaces()).flatMap((addresses) =>
    (addresses ?? []).map((address) => address.cidr ?? ''),
  );
  const networks = (await docker?.listNetworks()) ?? [];
  const engine = networks.flatMap((network) => (network.IPAM?.Config ?? []).map((config) => config.Subnet ?? ''));
  const table = process.platform === 'linux' ? readFileSync('/proc/net/route', 'utf8') : '';
  return [...own, ...engine, ...routes(table)];
}

/** @param table the contents of /proc/net/route: hexadecimal, in host byte order (assumed little-endian) */
export function routes(table: string): readonly string[] {
  return table
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => {
      const [, destination = '', , , , , , mask = ''] = line.split(/\s+/);
      const bytes = Buffer.from(destination, 'hex').reverse();
      const bits = [...Buffer.from(mask, 'hex')].reduce(
        (sum, byte) => sum + byte.toString(2).replaceAll('0', '').length,
        0,
      );
      return `${[...bytes].join('.')}/${bits}`;
    });
}

/**
 * Creates the cluster's Docker network if it is missing.
 * @param subnets one, or one per IP family
 * @param isPublic whether other machines with a route to it may reach it
 * @returns whether it was created
 * @throws Failure if a network of that name belongs to something else
 */
export async function ensureNetwork(
  context: Context,
  docker: Docker,
  layout: ClusterLayout,
  subnets: readonly Subnet[],
  isPublic: boolean,
): Promise<boolean> {
  const name = networkName(layout.name);
  const found = await unlessMissing(docker.getNetwork(name).inspect());
  if (found !== undefined) {
    const owner = found.Labels?.[HOME_LABEL];
    if (isSameFolder(owner, layout.folder)) return false;
    const other = owner === undefined ? 'something else' : `the cluster in ${owner}`;
    throw new Failure(`Docker network "${name}" belongs to ${other}: choose another --name`);
  }
  const routed = isPublic && Number.parseInt((await docker.version()).Version, 10) >= 28;
  await docker
    .createNetwork({
      Name: name,
      Driver: 'bridge',
      EnableIPv6: subnets.length > 1,
      IPAM: {
        Driver: 'default',
        Config: subnets.map(({ cidr, gateway }) => ({ Subnet: cidr, Gateway: gateway })),
      },
      Labels: { [CLUSTER_LABEL]: layout.name, [HOME_LABEL]: layout.folder },
      Options: {
        ...(await mtuOption(context, docker)),
        // In any other mode, Docker 28 and later drop packets that other machines route to the bridge.
        ...(routed && { [`${GATEWAY_MODE}_ipv4`]: 'nat-unprotected', [`${GATEWAY_MODE}_ipv6`]: 'nat-unprotected' }),
      },
      CheckDuplicate: true,
    })
    .catch((cause: unknown) => {
      throw new Failure(
        `Cannot create the Docker network "${name}" on ${subnets.map(({ cidr }) => cidr).join(' and ')}`,
        { cause },
      );
    });
  return true;
}

/**
 * Docker gives a new network an MTU of 1500, whatever its default bridge or the machine's link has. Where a VPN drops
 * larger packets silently, pods' connections would hang, so take the lower of those two.
 */
export async function mtuOption(context: Context, docker: Docker): Promise<Record<string, string>> {
  const configured = (await unlessMissing(docker.getNetwork('bridge').inspect()))?.Options?.[MTU_OPTION];
  const uplink = Math.max(IPV6_MTU_MIN, await uplinkMtu(context));
  return { [MTU_OPTION]: String(Math.min(Number(configured ?? ETHERNET_MTU), uplink)) };
}

/** The MTU of the link to the Internet; infinite if there is none, or no `ip` to ask. */
async function uplinkMtu(context: Context): Promise<number> {
  const ip = context.platform === 'linux' ? findSystemProgram('ip', context.environment) : undefined;
  if (ip === undefined) return Infinity;
  try {
    // A lookup also follows the policy rules of WireGuard. It sends nothing; the address is one of RFC 5737.
    const route = await runProgram(ip, ['route', 'get', '198.51.100.1'], context);
    const device = / dev (\S+)/.exec(route)?.[1] ?? 'lo';
    const link = await runProgram(ip, ['link', 'show', 'dev', device], context);
    const mtu = / mtu (\d+)/.exec(link)?.[1];
    return mtu === undefined ? Infinity : Number(mtu);
  } catch (error) {
    // "Network is unreachable".
    if (error instanceof Failure) return Infinity;
    throw error;
  }
}

/** The subnets of the cluster's network, IPv4 first; none if it has no network. */
export async function ownSubnets(docker: Docker, layout: ClusterLayout): Promise<readonly Subnet[]> {
  const found = await unlessMissing(docker.getNetwork(networkName(layout.name)).inspect());
  const configs = isSameFolder(found?.Labels?.[HOME_LABEL], layout.folder) ? (found?.IPAM?.Config ?? []) : [];
  return configs
    .map(({ Subnet: cidr = '', Gateway: gateway = '' }) => ({ cidr, gateway }))
    .sort((a, b) => Number(a.cidr.includes(':')) - Number(b.cidr.includes(':')));
}

/**
 * Disables duplicate address detection on the bridge, which would delay binding its IPv6 address by two seconds. Call
 * it before the first container joins the network.
 */
export async function claimIpv6Gateway(docker: Docker, cluster: string): Promise<void> {
  const { Id: id } = await docker.getNetwork(networkName(cluster)).inspect();
  for (const setting of ['dad_transmits', 'router_solicitation_delay']) {
    await writeFile(`/proc/sys/net/ipv6/conf/br-${id.slice(0, 12)}/${setting}`, '0');
  }
}

/** Whether the network exists and belongs to this cluster, not to one of the same name in another folder. */
export async function ownsNetwork(docker: Docker, layout: ClusterLayout): Promise<boolean> {
  const found = await unlessMissing(docker.getNetwork(networkName(layout.name)).inspect());
  return isSameFolder(found?.Labels?.[HOME_LABEL], layout.folder);
}
