// The addresses that the proxy subresources may reach. Write access to the status of a node or pod must not give access
// to the API server's own host or to a metadata service.
// Upstream: isProxyableHostname in pkg/registry/core/node/strategy.go.
import { badRequest, type KubeletAddress } from '@wherry/api';
import { canonicalIp, isInCidr, messageOf, parseIp } from '@wherry/formats';
import type { KubeletOptions } from './kubelets.ts';
import type { Outbound } from './outbound.ts';

/** What Go's IsGlobalUnicast excludes. */
const localRanges = [
  '0.0.0.0/32',
  '127.0.0.0/8',
  '169.254.0.0/16',
  '224.0.0.0/4',
  '255.255.255.255/32',
  '::/127',
  'fe80::/10',
  'ff00::/8',
];

/** The default --node-network of the hollow-nodes daemon. */
const HOLLOW_NETWORK = '127.128.0.0/16';

function isGlobalUnicast(address: string): boolean {
  const ip = canonicalIp(address);
  return parseIp(ip) !== undefined && !localRanges.some((range) => isInCidr(ip, range));
}

/**
 * @returns the address to dial, which is the one that was checked: the resolver would read `0177.0.0.1` as 127.0.0.1
 * @throws StatusError BadRequest
 */
export function proxyableIp(address: string): string {
  if (!isGlobalUnicast(address)) {
    throw badRequest('address not allowed');
  }
  return canonicalIp(address);
}

/**
 * As `proxyableIp`, but a host name is allowed if all its addresses are.
 * @throws StatusError BadRequest
 */
export async function proxyableHost(host: string, outbound: Pick<Outbound, 'lookUp'>): Promise<string> {
  if (parseIp(host) !== undefined) {
    return proxyableIp(host);
  }
  const addresses = await outbound.lookUp(host).catch((error: unknown) => {
    throw badRequest(messageOf(error));
  });
  if (!addresses.every(isGlobalUnicast)) {
    throw badRequest('address not allowed');
  }
  return host;
}

/**
 * Whether this is the kubelet of a hollow node, which is reached although it is on loopback. A node chooses its address
 * and port itself, so the peer must prove the address with a certificate. Other daemons have one for 127.0.0.1 too, so
 * there only the listed ports count.
 */
export function isHollowKubelet({ host, port }: KubeletAddress, { authority, loopbackPorts }: KubeletOptions): boolean {
  if (authority === undefined) {
    return false;
  }
  if (host === '127.0.0.1') {
    return loopbackPorts?.includes(String(port)) === true;
  }
  return host === canonicalIp(host) && isInCidr(host, HOLLOW_NETWORK);
}
