import type { EndpointSlice } from '@wherry/api';
import { ownSlice } from '@wherry/client';
import { MANAGER } from '../peers/peer-watch.ts';
import { type Address, parseAddress } from '../zone/names.ts';

/**
 * Validates the addresses to publish as this server's endpoints: at most one of each family.
 * @throws Error for an invalid or unspecified address, or two of one family
 */
export function publishedAddresses(texts: readonly string[]): readonly Address[] {
  const addresses = texts.map((text) => {
    const address = parseAddress(text);
    if (address === undefined) {
      throw new Error(`Cannot publish "${text}": it is not an IP address`);
    }
    if (address.text === '0.0.0.0' || address.text === '::') {
      throw new Error(`Cannot publish ${text}: --publish-address must name the address nodes reach this server at`);
    }
    return address;
  });
  const families = new Set(addresses.map(({ family }) => family));
  if (families.size === addresses.length) {
    return addresses;
  }
  throw new Error(`Cannot publish ${texts.join(' and ')}: there may be one address of each IP family`);
}

/**
 * One EndpointSlice for each address, since a slice holds one family. The first has `name`; the second gets a suffix.
 */
export function ownSlices(
  name: string,
  addresses: readonly Address[],
  port: number,
  metricsPort?: number,
): readonly EndpointSlice[] {
  return addresses.map(({ family, text }, index) =>
    ownSlice({
      name: index === 0 ? name : `${name}-${family === 'A' ? 'ipv4' : 'ipv6'}`,
      service: { namespace: 'kube-system', name: 'kube-dns' },
      manager: MANAGER,
      address: text,
      // Named as in kubeadm's Service.
      ports: [
        { name: 'dns', port, protocol: 'UDP' },
        { name: 'dns-tcp', port, protocol: 'TCP' },
        ...(metricsPort === undefined ? [] : [{ name: 'metrics', port: metricsPort, protocol: 'TCP' as const }]),
      ],
    }),
  );
}
