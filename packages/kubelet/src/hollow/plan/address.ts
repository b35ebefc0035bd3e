// Each hollow node has its own loopback address, so the address that a client dials identifies the node.
import ipaddr from 'ipaddr.js';
import { addressAt } from '../../network/plan/ipam.ts';

/**
 * The address of the node with a zero-based index. The network address itself is skipped.
 * @param network a CIDR such as `127.128.0.0/16`
 * @throws RangeError when the network is not an IPv4 CIDR, or too small
 */
export function hollowAddress(network: string, index: number): string {
  if (!ipaddr.IPv4.isValidCIDRFourPartDecimal(network)) {
    throw new RangeError(`Cannot read network "${network}": write an IPv4 CIDR`);
  }
  const size = 2 ** (32 - ipaddr.IPv4.parseCIDR(network)[1]);
  if (index + 1 >= size) throw new RangeError(`Cannot give node ${index + 1} an address: network ${network} is full`);
  return addressAt(ipaddr.IPv4.networkAddressFromCIDR(network).toByteArray(), index + 1);
}
