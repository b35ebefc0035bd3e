// Reads the API objects behind a pod's volumes. The Node authorizer allows a node only those that its pods use.
import {
  type CSIDriver,
  type Node,
  type PersistentVolume,
  type PersistentVolumeClaim,
  resources,
  type Stored,
  type VolumeAttachment,
} from '@wherry/api';
import { type ApiClient, unlessNotFound, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { ObjectCache } from '../../apiclient/object-cache.ts';

/** `notOlderThanMs` is on the clock's monotonic reading. undefined: there is no such object. */
export interface StorageObjects {
  claim(namespace: string, name: string, notOlderThanMs: number): Promise<Stored<PersistentVolumeClaim> | undefined>;
  volume(name: string, notOlderThanMs: number): Promise<Stored<PersistentVolume> | undefined>;
  driver(name: string, notOlderThanMs: number): Promise<CSIDriver | undefined>;
  /** Never from a cache, since an old answer could show a detached volume as attached. */
  attachment(name: string): Promise<VolumeAttachment | undefined>;
  /** Never from a cache either. */
  currentNode(): Promise<Node>;
  /** @throws a conflict if the claim has changed since it was read */
  patchClaimStatus(claim: Stored<PersistentVolumeClaim>, status: object): Promise<Stored<PersistentVolumeClaim>>;
  /** This node's object. */
  node(notOlderThanMs: number): Promise<Node | undefined>;
}

/** A request holds up the other operations on its volume. */
const REQUEST_MS_MAX = 30_000;

export function apiStorageObjects(client: ApiClient, clock: Clock, nodeName: string): StorageObjects {
  const claims = new ObjectCache(client, clock, resources.persistentvolumeclaims);
  const volumes = new ObjectCache(client, clock, resources.persistentvolumes);
  const drivers = new ObjectCache(client, clock, resources.csidrivers);
  const nodes = new ObjectCache(client, clock, resources.nodes);
  const limited = <T>(send: (signal: AbortSignal) => Promise<T>) => withTimeout(clock, REQUEST_MS_MAX, send);
  return {
    claim: (namespace, name, notOlderThanMs) => claims.get(namespace, name, notOlderThanMs),
    volume: (name, notOlderThanMs) => volumes.get('', name, notOlderThanMs),
    driver: (name, notOlderThanMs) => drivers.get('', name, notOlderThanMs),
    attachment: (name) =>
      unlessNotFound(limited((signal) => client.get(resources.volumeattachments, name, { signal }))),
    currentNode: () => limited((signal) => client.get(resources.nodes, nodeName, { signal })),
    patchClaimStatus: ({ metadata }, status) => {
      const { name, namespace = '', resourceVersion } = metadata;
      const patch = { metadata: { resourceVersion }, status };
      return limited((signal) =>
        client.patch(resources.persistentvolumeclaims, name, patch, { namespace, subresource: 'status', signal }),
      );
    },
    node: (notOlderThanMs) => nodes.get('', nodeName, notOlderThanMs),
  };
}
