import { networkInterfaces } from 'node:os';
import type { Context } from '../context/context.ts';
import { dockerHost } from '../engine/provider.ts';

/** Facts about this machine that go into daemons' command lines. */
export interface HostInfo {
  /** The address of the Docker engine. */
  readonly dockerHost: string;
  /** An address that other hosts can reach; undefined on a machine without a network. */
  readonly address: string | undefined;
  /** Whether all of 127.0.0.0/8 is local, as on Linux; macOS has only 127.0.0.1. */
  readonly hasLoopbackNetwork: boolean;
  /** Whether this is the container of a cluster, whose engine is not the user's. */
  readonly isInContainer: boolean;
}

export function readHostInfo(context: Context): HostInfo {
  return {
    // A getter, so that a cluster without real nodes never reads Docker's configuration.
    get dockerHost() {
      return dockerHost(context);
    },
    address: hostAddresses()[0],
    hasLoopbackNetwork: context.platform === 'linux',
    isInContainer: context.environment['WHERRY_IN_CONTAINER'] === 'true',
  };
}

/** This host's external IPv4 addresses, without those of Docker bridges and veth devices, which come and go. */
export function hostAddresses(): readonly string[] {
  return Object.entries(networkInterfaces())
    .filter(([name]) => !/^(br-|docker|veth)/.test(name))
    .flatMap(([, addresses]) => addresses ?? [])
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map(({ address }) => address);
}
