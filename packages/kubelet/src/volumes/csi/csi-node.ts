// The CSINode object: a node's drivers, their IDs for the node, and how many volumes each can attach.
// Upstream: pkg/volume/csi/nodeinfomanager/nodeinfomanager.go.
import { type CSINode, isAlreadyExists, isConflict, isNotFound, type Node, resources, type Stored } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { RegisteredDriver } from './plugin-registry.ts';

const NODE_IDS = 'csi.volume.kubernetes.io/nodeid';

export function wantedCsiNode(node: Stored<Node>, drivers: readonly RegisteredDriver[]): CSINode {
  const { name, uid } = node.metadata;
  return {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'CSINode',
    metadata: { name, ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }] },
    spec: {
      drivers: drivers.map(({ name: driver, info }) => ({
        name: driver,
        nodeID: info.nodeId,
        topologyKeys: Object.keys(info.accessibleTopology?.segments ?? {}),
        ...(info.maxVolumesPerNode > 0 && { allocatable: { count: info.maxVolumesPerNode } }),
      })),
    },
  };
}

/** Writes the CSINode, and adds the drivers' topology to the node's labels. */
export async function publishDrivers(
  client: ApiClient,
  nodeName: string,
  drivers: readonly RegisteredDriver[],
): Promise<void> {
  const node = await client.get(resources.nodes, nodeName);
  const labels = Object.assign({}, ...drivers.map(({ info }) => info.accessibleTopology?.segments ?? {}));
  const ids = JSON.stringify(Object.fromEntries(drivers.map(({ name, info }) => [name, info.nodeId])));
  const annotations = { [NODE_IDS]: drivers.length === 0 ? null : ids };
  const patch = { metadata: { labels, annotations } };
  await client.patch(resources.nodes, nodeName, patch);
  const wanted = wantedCsiNode(node, drivers);
  for (;;) {
    try {
      const present = await client.get(resources.csinodes, nodeName);
      const metadata = { ...wanted.metadata, resourceVersion: present.metadata.resourceVersion };
      await client.update(resources.csinodes, { ...wanted, metadata });
      return;
    } catch (error) {
      if (isConflict(error)) {
        continue;
      }
      if (!isNotFound(error)) {
        throw error;
      }
    }
    try {
      await client.create(resources.csinodes, wanted);
      return;
    } catch (error) {
      if (!isAlreadyExists(error)) {
        throw error;
      }
    }
  }
}
