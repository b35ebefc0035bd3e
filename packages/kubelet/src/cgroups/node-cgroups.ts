// Decides where a node's pod cgroups are, and creates them.
import type { Logger } from '@wherry/daemon';
import type { RunCommand } from '../host/commands.ts';
import { machineCpuMillis } from '../host/machine-info.ts';
import { pageBytes } from './cgroup-files.ts';
import { folderNames, sliceNames } from './plan/cgroup-names.ts';
import { cpuShares } from './plan/container-cgroup.ts';
import { cgroupVersion, PodCgroups, type PodCgroupsOptions } from './pod-cgroups.ts';
import { Slices } from './systemd-slices.ts';

/** The parent of all virtual nodes of a machine, whatever their cluster. */
const VIRTUAL_NODES_CGROUP = 'wherry';

export interface NodeCgroupsOptions extends Pick<PodCgroupsOptions, 'mounts' | 'podPidsMax' | 'node'> {
  readonly isSystemd: boolean;
  /** The names of the cgroups below which the runtime's containers are, outermost first. */
  readonly ancestors: readonly string[];
  /** Virtual nodes share a machine, so each gets its own subtree. Undefined for a node that is the machine. */
  readonly virtualNode: { readonly cluster: string; readonly node: string } | undefined;
  readonly run: RunCommand;
  readonly logger: Logger;
}

/** @throws when the cgroups cannot be written */
export async function prepareNodeCgroups(options: NodeCgroupsOptions): Promise<PodCgroups> {
  const { mounts, podPidsMax, node, isSystemd, ancestors, virtualNode, run, logger } = options;
  const namesBelow = (own: readonly string[]) =>
    isSystemd ? sliceNames([...ancestors, ...own]) : folderNames(['', ...ancestors, ...own].join('/'));
  const subtree = virtualNode === undefined ? [] : [VIRTUAL_NODES_CGROUP, virtualNode.cluster, virtualNode.node];
  const names = namesBelow(subtree);
  const slices = isSystemd ? new Slices(run, cgroupVersion(mounts)) : undefined;
  const groups = new PodCgroups({ mounts, names, slices, podPidsMax, node, pageBytes: pageBytes() });
  await groups.prepare();
  if (virtualNode !== undefined) {
    // The parent of all virtual nodes competes with the machine's other processes, as upstream's kubepods does, and so
    // gets the same weight.
    const parent = namesBelow([]).name(VIRTUAL_NODES_CGROUP);
    await groups
      .limit(parent, { cpuShares: cpuShares(machineCpuMillis()) })
      .catch((err: unknown) => logger.warn({ err }, 'cannot set the CPU weight of all virtual nodes together'));
  }
  return groups;
}
