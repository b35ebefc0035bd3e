// Finds out where on this machine pods' control groups can be, if we and the engine see the same ones.
import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { Logger } from '@wherry/daemon';
import { createRequest } from '@wherry/images';
import type Docker from 'dockerode';
import { pageBytes } from '../../cgroups/cgroup-files.ts';
import { folderNames, sliceNames } from '../../cgroups/plan/cgroup-names.ts';
import type { CgroupLimits } from '../../cgroups/plan/container-cgroup.ts';
import { type CgroupMount, cgroupMounts, cgroupPlace } from '../../cgroups/plan/resource-usage.ts';
import { groupVersion, PodGroups } from '../../cgroups/pod-cgroups.ts';
import { Slices } from '../../cgroups/systemd-slices.ts';
import type { RunCommand } from '../../host/commands.ts';
import type { NodeSettings } from './create-options.ts';
import { statusOf } from './errors.ts';
import { type Ownership, scoutLabels } from './labels.ts';

/** Where an engine puts containers that nobody wants elsewhere, by its cgroup driver. */
const usualParents: Readonly<Record<string, string>> = { cgroupfs: '/docker', systemd: '/system.slice' };

/** @returns undefined where pods have to do without; then limits hold for each container */
export async function openPodGroups(
  docker: Docker,
  settings: NodeSettings,
  node: CgroupLimits,
  run: RunCommand,
  logger: Logger,
): Promise<PodGroups | undefined> {
  const { owner, anchor, podPidsMax } = settings;
  try {
    const driver: string = (await docker.info()).CgroupDriver;
    const usualParent = usualParents[driver];
    if (usualParent === undefined) throw new Error(`the engine's cgroup driver is "${driver}"`);
    const mounts = cgroupMounts(readFileSync('/proc/self/mountinfo', 'utf8'));
    const engineParent = await parentOf(docker, settings, mounts);
    const top = engineParent === usualParent ? '' : engineParent;
    // Virtual nodes share a machine, and each has groups of its own.
    const own = anchor === undefined ? [] : ['wherry', owner.cluster, owner.node];
    const isSystemd = driver === 'systemd';
    const names = isSystemd
      ? sliceNames([...partsOfSlice(top), ...own])
      : folderNames([top === '/' ? '' : top, ...own].join('/'));
    const slices = isSystemd ? new Slices(run, groupVersion(mounts)) : undefined;
    const groups = new PodGroups({ mounts, names, slices, podPidsMax, node, pageBytes: pageBytes() });
    await groups.prepare();
    return groups;
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    logger.warn(
      { why },
      'pods have no control groups of their own: their limits hold for each container, not for the sum',
    );
    return undefined;
  }
}

/** `/a.slice/a-b.slice` is `a`, `b`. */
function partsOfSlice(path: string): readonly string[] {
  return basename(path, '.slice')
    .split('-')
    .filter((part) => part !== '');
}

/** The group that the engine's containers are in: that of a virtual node's anchor, or of a container made to find out. */
async function parentOf(docker: Docker, settings: NodeSettings, mounts: readonly CgroupMount[]): Promise<string> {
  const { anchor, owner, sandboxImage } = settings;
  if (anchor !== undefined) return parentOfContainer(docker.getContainer(anchor), mounts);
  const scout = await makeScout(docker, owner, sandboxImage);
  try {
    await scout.start();
    return await parentOfContainer(scout, mounts);
  } finally {
    await scout.remove({ force: true });
  }
}

async function makeScout(docker: Docker, owner: Ownership, image: string): Promise<Docker.Container> {
  const name = `wherry_${owner.cluster}_${owner.node}_scout`;
  const create = () =>
    docker.createContainer(
      createRequest({
        name,
        Image: image,
        Labels: scoutLabels(owner),
        HostConfig: { NetworkMode: 'none', LogConfig: { Type: 'none', Config: {} } },
      }),
    );
  try {
    return await create();
  } catch (error) {
    if (statusOf(error) !== 409) throw error;
    // Of a kubelet that was killed half-way.
    await docker.getContainer(name).remove({ force: true });
    return create();
  }
}

async function parentOfContainer(container: Docker.Container, mounts: readonly CgroupMount[]): Promise<string> {
  const { Id: id, State: state } = await container.inspect();
  const groups = readFileSync(`/proc/${state.Pid}/cgroup`, 'utf8');
  const place = groups.includes(id) ? cgroupPlace(mounts, groups) : undefined;
  if (place === undefined) throw new Error("the engine's containers are not in control groups that this process sees");
  const folder = place.version === 1 ? place.memory : place.path;
  const mount = mounts.find(({ path, controllers }) =>
    place.version === 1 ? controllers.includes('memory') : controllers.length === 0 && folder.startsWith(path),
  );
  return dirname(folder.slice(mount?.path.length ?? 0));
}
