import { networkInterfaces } from 'node:os';

/** Whether IPv6 is enabled: if so, at least the loopback interface has an IPv6 address. */
export function hasIpv6(): boolean {
  return Object.values(networkInterfaces()).some((addresses) => addresses?.some(({ family }) => family === 'IPv6'));
}
