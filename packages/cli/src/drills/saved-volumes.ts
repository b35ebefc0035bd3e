// A copy of the healthy machines' volumes, in a volume that no machine mounts. It has the cluster's label, and so goes with it.
import { createRequest } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import { unlessMissing } from '../engine/docker.ts';
import { labelsOf, ownedBy, volumeFolders } from '../machines/containers.ts';
import type { MachineCluster } from '../machines/machine-cluster.ts';

const NO_COPY = 3;

/** The rename marks the copy as complete. etcd's preallocated logs are mostly zeros. */
const SAVE = 'rm -rf /saved/*; cp -a --sparse=always /machines /saved/partial; mv /saved/partial "/saved/$1"';
const RESTORE = `[ -d "/saved/$1" ] || exit ${NO_COPY}; cp -a "/saved/$1/." /machines`;

const savedPrefix = ({ record }: MachineCluster): string => `${record.prefix}-saved-`;

/** All machines are paused meanwhile, so the copy is what a power failure would have left. */
export async function saveVolumes(cluster: MachineCluster): Promise<void> {
  try {
    await copy(cluster, SAVE, () => Promise.all(cluster.machines.map((machine) => machine.pause())));
  } finally {
    await Promise.all(cluster.machines.map((machine) => machine.resume()));
  }
}

/**
 * Fills new volumes for machines that do not exist.
 * @returns false, and leaves them empty, if a cluster of this size has not been saved
 */
export const restoreVolumes = (cluster: MachineCluster): Promise<boolean> => copy(cluster, RESTORE);

/** Removes all containers and volumes but the saved ones, also those of nodes that the student has added. */
export async function discardMachines(cluster: MachineCluster): Promise<void> {
  const { docker, record } = cluster;
  const containers = await docker.listContainers({ all: true, ...ownedBy(record.prefix) });
  await Promise.all(containers.map(({ Id }) => unlessMissing(docker.getContainer(Id).remove({ force: true }))));
  const volumes = (await docker.listVolumes(ownedBy(record.prefix))).Volumes ?? [];
  const used = volumes.filter(({ Name }) => !Name.startsWith(savedPrefix(cluster)));
  await Promise.all(used.map(({ Name }) => unlessMissing(docker.getVolume(Name).remove())));
}

async function copy(cluster: MachineCluster, script: string, beforeStart?: () => Promise<unknown>): Promise<boolean> {
  const { docker, record, machines } = cluster;
  const mount = (volume: string, path: string) => ({
    Type: 'volume' as const,
    Source: volume,
    Target: path,
    VolumeOptions: { NoCopy: true, Labels: labelsOf(cluster), DriverConfig: { Name: 'local', Options: {} } },
  });
  const mounts = machines.flatMap(({ name, container }) =>
    volumeFolders.map((folder) => mount(`${container.id}-${folder}`, `/machines/${name}-${folder}`)),
  );
  mounts.push(mount(`${savedPrefix(cluster)}${record.controlPlanes}`, '/saved'));
  // /var has links into the image, so a copy is named after the image that it fits.
  const folder = record.image.replaceAll('/', '-');
  const container = await docker.createContainer(
    createRequest({
      Image: record.image,
      Entrypoint: ['sh', '-ec', script, 'sh', folder],
      Labels: labelsOf(cluster),
      Tty: true,
      HostConfig: { Mounts: mounts, NetworkMode: 'none', UsernsMode: 'host' },
    }),
  );
  try {
    await beforeStart?.();
    await container.start();
    const { StatusCode: code } = await container.wait();
    if (code === 0 || code === NO_COPY) {
      return code === 0;
    }
    throw new Failure(`Cannot copy the machines' volumes: ${await container.logs({ stdout: true, tail: 5 })}`);
  } finally {
    await container.remove({ force: true });
  }
}
