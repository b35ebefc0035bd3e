// Finds where pod cgroups can be created, which requires that the kubelet and the engine see the same cgroup hierarchy.
import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { Logger } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { createRequest } from '@wherry/images';
import type Docker from 'dockerode';
import { prepareNodeCgroups } from '../../cgroups/node-cgroups.ts';
import type { CgroupUpdate } from '../../cgroups/plan/pod-cgroup.ts';
import { type CgroupMount, cgroupMounts, cgroupPaths } from '../../cgroups/plan/resource-usage.ts';
import type { PodCgroups } from '../../cgroups/pod-cgroups.ts';
import type { RunCommand } from '../../host/commands.ts';
import type { NodeSettings } from './create-options.ts';
import { statusOf } from './errors.ts';
import { type Ownership, scoutLabels } from './labels.ts';

/** The engine's default cgroup parent, by cgroup driver. */
const defaultParents: Readonly<Record<string, string>> = { cgroupfs: '/docker', systemd: '/system.slice' };

/** @returns undefined if pods cannot have cgroups; limits then apply only to each container */
export async function setUpPodCgroups(
  docker: Docker,
  settings: NodeSettings,
  node: CgroupUpdate,
  run: RunCommand,
  logger: Logger,
): Promise<PodCgroups | undefined> {
  const { owner, anchor, podPidsMax } = settings;
  try {
    const driver: string = (await docker.info()).CgroupDriver;
    const defaultParent = defaultParents[driver];
    if (defaultParent === undefined) {
      throw new Error(`the engine's cgroup driver is "${driver}"`);
    }
    const mounts = cgroupMounts(readFileSync('/proc/self/mountinfo', 'utf8'));
    const engineParent = await findEngineParent(docker, settings, mounts);
    const top = engineParent === defaultParent ? '' : engineParent;
    const isSystemd = driver === 'systemd';
    // The slice `/a.slice/a-b.slice` is `b` below `a`.
    const ancestors = (isSystemd ? basename(top, '.slice').split('-') : top.split('/')).filter((part) => part !== '');
    const virtualNode = anchor === undefined ? undefined : owner;
    return await prepareNodeCgroups({ mounts, podPidsMax, node, isSystemd, ancestors, virtualNode, run, logger });
  } catch (error) {
    const why = messageOf(error);
    logger.warn({ why }, 'pods get no cgroups of their own: pod limits apply to each container separately');
    return undefined;
  }
}

/** The parent cgroup of the engine's containers, read from a virtual node's anchor or from a temporary container. */
async function findEngineParent(
  docker: Docker,
  settings: NodeSettings,
  mounts: readonly CgroupMount[],
): Promise<string> {
  const { anchor, owner, sandboxImage } = settings;
  if (anchor !== undefined) {
    return parentOfContainer(docker.getContainer(anchor), mounts);
  }
  const scout = await createScout(docker, owner, sandboxImage);
  try {
    await scout.start();
    return await parentOfContainer(scout, mounts);
  } finally {
    await scout.remove({ force: true });
  }
}

async function createScout(docker: Docker, owner: Ownership, image: string): Promise<Docker.Container> {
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
    if (statusOf(error) !== 409) {
      throw error;
    }
    // A leftover of a kubelet that was killed during this step.
    await docker.getContainer(name).remove({ force: true });
    return create();
  }
}

async function parentOfContainer(container: Docker.Container, mounts: readonly CgroupMount[]): Promise<string> {
  const { Id: id, State: state } = await container.inspect();
  const groups = readFileSync(`/proc/${state.Pid}/cgroup`, 'utf8');
  const place = groups.includes(id) ? cgroupPaths(mounts, groups) : undefined;
  if (place === undefined) {
    throw new Error("the engine's containers are not in control groups that this process sees");
  }
  const folder = place.version === 1 ? place.memory : place.path;
  const mount = mounts.find(({ path, controllers }) =>
    place.version === 1 ? controllers.includes('memory') : controllers.length === 0 && folder.startsWith(path),
  );
  return dirname(folder.slice(mount?.path.length ?? 0));
}
