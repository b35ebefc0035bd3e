import { networkInterfaces } from 'node:os';
import type { Context } from '@wherry/clusters/home';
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

export interface InterfaceAddress {
  readonly address: string;
  readonly device: string;
  /** Whether the device is a bridge or link of containers. Those come and go. */
  readonly isOfContainers: boolean;
}

/** This host's IPv4 addresses, without those of loopback. */
export function interfaceAddresses(): readonly InterfaceAddress[] {
  return Object.entries(networkInterfaces()).flatMap(([label, addresses = []]) => {
    // A further address of eth0 may have a label such as "eth0:1".
    const device = label.replace(/:.*/, '');
    const isOfContainers = /^(br-|docker|veth)/.test(device);
    const external = addresses.filter(({ family, internal }) => family === 'IPv4' && !internal);
    return external.map(({ address }) => ({ address, device, isOfContainers }));
  });
}

/** The hypervisors that give each of their guests this address. No other host can reach it. */
export const natAddresses: ReadonlyMap<string, string> = new Map([
  ['10.0.2.15', 'VirtualBox or QEMU'],
  ['192.168.5.15', 'Lima'],
]);

/** This host's external IPv4 addresses, without those of containers' devices. A NAT address comes last. */
export function hostAddresses(all: readonly InterfaceAddress[] = interfaceAddresses()): readonly string[] {
  const addresses = all.filter(({ isOfContainers }) => !isOfContainers).map(({ address }) => address);
  return addresses.toSorted((a, b) => Number(natAddresses.has(a)) - Number(natAddresses.has(b)));
}
