import { join } from 'node:path';
import type { ClusterLayout } from '@wherry/clusters/home';
import { type ClusterConfig, nodeNetwork } from '../state/config.ts';
import { serverAddress } from '../state/ranges/subnet.ts';
import type { HostInfo } from './host-info.ts';

/** The address at which daemons on this host reach each other. */
export const LOOPBACK = '127.0.0.1';

export const ALL_ADDRESSES = '0.0.0.0';

type HasBindAddress = { readonly bindAddress?: string | undefined };

/** Whether only this computer may reach the cluster. */
export const isPrivate = ({ bindAddress = LOOPBACK }: HasBindAddress): boolean => bindAddress === LOOPBACK;

/** Loopback, plus the one address that the user has chosen. */
export const localAddresses = ({ bindAddress = LOOPBACK }: HasBindAddress): readonly string[] =>
  bindAddress === ALL_ADDRESSES ? [LOOPBACK] : [...new Set([LOOPBACK, bindAddress])];

/** The addresses that the API listens on: those of the single API server, or of the balancer. */
export function apiAddresses(config: ClusterConfig): readonly string[] {
  if (config.bindAddress === ALL_ADDRESSES) {
    return [ALL_ADDRESSES];
  }
  const gateway = nodeNetwork(config)?.gateway;
  return [...new Set([...localAddresses(config), ...(gateway === undefined ? [] : [gateway])])];
}

/** The address at which other hosts reach the cluster; loopback if there is none. */
export const publicAddress = ({ bindAddress = LOOPBACK }: HasBindAddress, host: HostInfo): string =>
  bindAddress === ALL_ADDRESSES ? (host.address ?? LOOPBACK) : bindAddress;

/** The API server URL for nodes: their network's gateway, which is this host. */
export function nodeServer(config: ClusterConfig): string {
  return `https://${nodeNetwork(config)?.gateway ?? LOOPBACK}:${config.ports.apiserver}`;
}

export function localServer(config: ClusterConfig): string {
  return `https://${LOOPBACK}:${config.ports.apiserver}`;
}

/** A cluster without a subnet of its own uses this one. On Linux any user can bind all of these addresses. */
const loopbackSubnet = { cidr: '127.0.0.0/24', gateway: LOOPBACK };

/** Returns one address per API server if there are several, and none for a single server. */
export function serverAddresses(config: ClusterConfig): readonly string[] {
  const { apiservers } = config;
  if (apiservers === 1) {
    return [];
  }
  const subnet = isPrivate(config) ? nodeNetwork(config) : config.subnet;
  return Array.from({ length: apiservers }, (_, index) => serverAddress(subnet ?? loopbackSubnet, index));
}

export function kubeconfigFile(layout: ClusterLayout, identity: string): string {
  return join(layout.kubeconfigs, `${identity}.conf`);
}
