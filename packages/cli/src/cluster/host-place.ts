import { networkInterfaces } from 'node:os';
import type { Context } from '../context.ts';
import { dockerHost } from '../engine/provider.ts';

/** What command lines say about this machine. */
export interface HostPlace {
  /** Where its Docker engine is. */
  readonly dockerHost: string;
  /** An address by which others reach it; undefined on a machine without a network. */
  readonly address: string | undefined;
  /** Whether it answers at all of 127.0.0.0/8, as Linux does; macOS has 127.0.0.1 only. */
  readonly hasLoopbackNetwork: boolean;
}

export function hostPlace(context: Context): HostPlace {
  return {
    // Lazily: a cluster without real nodes does not depend on Docker's files.
    get dockerHost() {
      return dockerHost(context);
    },
    address: hostAddresses()[0],
    hasLoopbackNetwork: context.platform === 'linux',
  };
}

/** Addresses by which others reach this host. Docker's bridges and pods' links come and go, and are none of them. */
export function hostAddresses(): readonly string[] {
  return Object.entries(networkInterfaces())
    .filter(([name]) => !/^(br-|docker|veth)/.test(name))
    .flatMap(([, addresses]) => addresses ?? [])
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map(({ address }) => address);
}
