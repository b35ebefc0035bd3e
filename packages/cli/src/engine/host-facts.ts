import { existsSync, readFileSync } from 'node:fs';
import { hostname, release } from 'node:os';
import type { Context } from '@wherry/clusters/home';
import { findSystemProgram } from '@wherry/daemon';
import { type Capability, capabilityNames, missingCapabilities } from './capabilities.ts';

/** The facts about this machine that decide how it can run a Docker engine. */
export interface HostFacts {
  readonly platform: NodeJS.Platform;
  readonly isRoot: boolean;
  /** The kernel's release, for example "6.1.0-18-amd64". */
  readonly kernel: string;
  readonly hostname: string;
  readonly missingCapabilities: readonly Capability[];
  /** Whether apt-get can install packages here. */
  readonly hasApt: boolean;
  readonly hasSystemd: boolean;
  readonly hasDockerSnap: boolean;
  readonly hasPodman: boolean;
  /** Programs of `nodePrograms` that are not on the PATH. */
  readonly missingPrograms: readonly string[];
}

/** The host programs that virtual nodes use, and the Debian package of each. */
export const nodePrograms: Readonly<Record<string, string>> = {
  dockerd: 'docker.io',
  nsenter: 'util-linux',
  ip: 'iproute2',
  nft: 'nftables',
  iptables: 'iptables',
  conntrack: 'conntrack',
};

export function readHostFacts(context: Context): HostFacts {
  return {
    platform: context.platform,
    isRoot: context.userId === 0,
    kernel: release(),
    hostname: hostname(),
    missingCapabilities:
      context.platform === 'linux' ? missingCapabilities(readFileSync('/proc/self/status', 'utf8')) : capabilityNames,
    hasApt: existsSync('/usr/bin/apt-get'),
    hasSystemd: existsSync('/run/systemd/system'),
    hasDockerSnap: existsSync('/snap/bin/docker'),
    hasPodman: findSystemProgram('podman', context.environment) !== undefined,
    missingPrograms: Object.keys(nodePrograms).filter(
      (name) => findSystemProgram(name, context.environment) === undefined,
    ),
  };
}
