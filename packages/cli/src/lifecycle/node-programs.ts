// What `up` needs besides daemons for `--runtime containerd`, `--cni` and IPVS: Debian's packages, and a CNI configuration.

import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { findSystemProgram } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { type InstallOptions, installPackages } from '../engine/install.ts';
import { removeGenerated, type Say, writeGenerated } from '../host/generated-file.ts';
import { type ClusterConfig, nodeNetwork, type UpFlags } from '../state/config.ts';

/** @throws Failure if the cluster cannot have what the flags ask for, or a package cannot be installed */
export async function ensureNodePrograms(
  context: Context,
  config: ClusterConfig,
  { cni = 'none' }: UpFlags,
  install: InstallOptions,
): Promise<void> {
  if (cni !== 'none' && nodeNetwork(config) === undefined) {
    throw new Failure(`Cannot use --cni ${cni}: no node of cluster "${config.name}" runs containers`);
  }
  const lacks = (program: string) => findSystemProgram(program, context.environment) === undefined;
  const plugin = config.official?.kubelet === undefined ? cni : 'ptp';
  const usesIpvs = nodeNetwork(config) !== undefined && config.extraFlags?.['proxy']?.['proxy-mode'] === 'ipvs';
  const packages = [
    ...(usesIpvs && lacks('ipvsadm') ? ['ipvsadm'] : []),
    ...(config.runtime === 'containerd' && ['containerd', 'ctr'].some(lacks) ? ['containerd'] : []),
    ...(plugin === 'none' || cniFolderWith(plugin) !== undefined ? [] : ['containernetworking-plugins']),
  ];
  if (packages.length > 0) {
    await installPackages(context, packages, install);
  }
}

export function cniFolderWith(plugin: string): string | undefined {
  return ['/opt/cni/bin', '/usr/lib/cni'].find((folder) => existsSync(join(folder, plugin)));
}

/** Writes or removes the sample configuration. The kubelets give host-local their pod CIDRs as `ipRanges`. */
export async function setCniSample(
  layout: ClusterLayout,
  config: ClusterConfig,
  type: NonNullable<UpFlags['cni']>,
  say: Say,
): Promise<void> {
  const file = join(layout.cni, '50-wherry.conflist');
  if (type === 'none') {
    return removeGenerated(file, say);
  }
  const routes = ['0.0.0.0/0', ...(config.ipv6 === undefined ? [] : ['::/0'])].map((dst) => ({ dst }));
  const plugins = [
    {
      type,
      ...(type === 'bridge' && { bridge: 'cni0', isGateway: true, hairpinMode: true }),
      capabilities: { ipRanges: true },
      ipam: { type: 'host-local', routes },
    },
    { type: 'portmap', capabilities: { portMappings: true } },
    { type: 'bandwidth', capabilities: { bandwidth: true } },
  ];
  await mkdir(layout.cni, { recursive: true });
  await writeGenerated(
    file,
    `${JSON.stringify({ cniVersion: '1.0.0', name: 'pods', plugins }, undefined, 2)}\n`,
    0o600,
    say,
  );
}
