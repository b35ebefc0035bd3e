// Each hollow node has its own loopback address, so the address that a client dials identifies the node.
import { formatIpNumber, parseIpBlock } from '@wherry/formats';

/**
 * The address of the node with a zero-based index. The network address itself is skipped.
 * @param network a CIDR such as `127.128.0.0/16`
 * @throws RangeError when the network is not an IPv4 CIDR, or too small
 */
export function hollowAddress(network: string, index: number): string {
  const block = parseIpBlock(network);
  if (block?.family !== 'IPv4') {
    throw new RangeError(`Cannot read network "${network}": write an IPv4 CIDR`);
  }
  const { first, size } = block;
  if (index + 1 >= size) {
    throw new RangeError(`Cannot give node ${index + 1} an address: network ${network} is full`);
  }
  return formatIpNumber('IPv4', first + BigInt(index + 1));
}
