import type Docker from 'dockerode';
import { hasStatus, unlessMissing } from '../engine/docker.ts';
import { CLUSTER_LABEL, NODE_LABEL, networkName } from './network.ts';

/** Selects containers by label only, so that unrelated containers are never touched. */
async function listContainerIds(
  docker: Docker,
  cluster: string,
  node: string | undefined,
  running: boolean,
): Promise<readonly string[]> {
  const label = [`${CLUSTER_LABEL}=${cluster}`, ...(node === undefined ? [] : [`${NODE_LABEL}=${node}`])];
  const found = await docker.listContainers({ all: !running, filters: { label } });
  return found.map((container) => container.Id);
}

/**
 * Kills the containers of a cluster, or of one node.
 * @returns how many
 */
export async function killContainers(docker: Docker, cluster: string, node?: string): Promise<number> {
  const ids = await listContainerIds(docker, cluster, node, true);
  await Promise.all(ids.map((id) => docker.getContainer(id).kill().catch(unlessGone)));
  return ids.length;
}

const STOP_SECONDS = 5;

/** Stops a cluster's containers, killing those that do not exit in time. */
export async function stopContainers(docker: Docker, cluster: string): Promise<void> {
  const ids = await listContainerIds(docker, cluster, undefined, true);
  await Promise.all(ids.map((id) => docker.getContainer(id).stop({ t: STOP_SECONDS }).catch(unlessGone)));
}

/** Removes every container of a cluster, or of one node. */
export async function removeContainers(docker: Docker, cluster: string, node?: string): Promise<void> {
  const ids = await listContainerIds(docker, cluster, node, false);
  await Promise.all(ids.map((id) => docker.getContainer(id).remove({ force: true, v: true }).catch(unlessGone)));
}

/** Removes every container and the network of a cluster. */
export async function removeContainersAndNetwork(docker: Docker, cluster: string): Promise<void> {
  await removeContainers(docker, cluster);
  await unlessMissing(docker.getNetwork(networkName(cluster)).remove());
}

/** Ignores 404 (already removed), 304 (already stopped) and 409 (being stopped or removed). */
function unlessGone(error: unknown): void {
  if (!hasStatus(error, 404) && !hasStatus(error, 304) && !hasStatus(error, 409)) {
    throw error;
  }
}
