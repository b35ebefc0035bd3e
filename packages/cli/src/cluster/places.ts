import { join } from 'node:path';
import { type ClusterConfig, nodeNetwork } from './config.ts';
import type { HostPlace } from './host-place.ts';
import type { ClusterLayout } from './layout.ts';
import { serverAddress } from './subnet.ts';

/** Where daemons on this host reach each other. */
export const LOOPBACK = '127.0.0.1';

export const ALL_ADDRESSES = '0.0.0.0';

/** Loopback, and the address that the cluster was bound to. */
export const localAddresses = ({ bindAddress = LOOPBACK }: Pick<ClusterConfig, 'bindAddress'>): readonly string[] => [
  ...new Set([LOOPBACK, bindAddress]),
];

/** What the API listens on: the only API server, or the balancer in front of several. */
export function apiAddresses(config: ClusterConfig): readonly string[] {
  if (config.bindAddress === undefined) return [ALL_ADDRESSES];
  const gateway = nodeNetwork(config)?.gateway;
  return [...new Set([...localAddresses(config), ...(gateway === undefined ? [] : [gateway])])];
}

/** Where other hosts reach the cluster; loopback when none can. */
export const publicAddress = (config: ClusterConfig, host: HostPlace): string =>
  config.bindAddress ?? host.address ?? LOOPBACK;

/** Where nodes reach the API: through their own network's gateway, which is this host. */
export function nodeServer(config: ClusterConfig): string {
  return `https://${nodeNetwork(config)?.gateway ?? LOOPBACK}:${config.ports.apiserver}`;
}

export function localServer(config: ClusterConfig): string {
  return `https://${LOOPBACK}:${config.ports.apiserver}`;
}

/** For a cluster without a network of its own: Linux answers at all of these addresses, for any user. */
const loopbackSubnet = { cidr: '127.0.0.0/24', gateway: LOOPBACK };

/** An address for each API server when there are several; none when the only one has all of this host's. */
export function serverAddresses({ apiservers, subnet }: ClusterConfig): readonly string[] {
  if (apiservers === 1) return [];
  return Array.from({ length: apiservers }, (_, index) => serverAddress(subnet ?? loopbackSubnet, index));
}

export function kubeconfigFile(layout: ClusterLayout, identity: string): string {
  return join(layout.kubeconfigs, `${identity}.conf`);
}
