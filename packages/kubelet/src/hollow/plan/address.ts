// Hollow nodes live in one process and yet have addresses of their own, of the loopback network: so whoever dials one
// says which node is meant.
import ipaddr from 'ipaddr.js';
import { addressAt } from '../../network/plan/ipam.ts';

/**
 * Address of the node at an index from 0; the network's own is no node's.
 * @param network CIDR, `127.128.0.0/16`
 * @throws RangeError when the network is no IPv4 CIDR, or too small
 */
export function hollowAddress(network: string, index: number): string {
  if (!ipaddr.IPv4.isValidCIDRFourPartDecimal(network)) {
    throw new RangeError(`Cannot read network "${network}": write an IPv4 CIDR`);
  }
  const size = 2 ** (32 - ipaddr.IPv4.parseCIDR(network)[1]);
  if (index + 1 >= size) throw new RangeError(`Cannot give node ${index + 1} an address: network ${network} is full`);
  return addressAt(ipaddr.IPv4.networkAddressFromCIDR(network).toByteArray(), index + 1);
}
