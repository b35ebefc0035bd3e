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
import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { ObjectCache } from '../../apiclient/object-cache.ts';

/** `notOlderThanMs` is on the clock's monotonic reading. undefined: there is no such object. */
export interface StorageObjects {
  claim(namespace: string, name: string, notOlderThanMs: number): Promise<Stored<PersistentVolumeClaim> | undefined>;
  volume(name: string, notOlderThanMs: number): Promise<Stored<PersistentVolume> | undefined>;
  driver(name: string, notOlderThanMs: number): Promise<CSIDriver | undefined>;
  attachment(name: string, notOlderThanMs: number): Promise<VolumeAttachment | undefined>;
  /** Records the new capacity in the claim's status. */
  resized(claim: Stored<PersistentVolumeClaim>, size: string): Promise<void>;
  /** This node's object. */
  node(notOlderThanMs: number): Promise<Node | undefined>;
}

/** Conditions of a claim that end with its resize. */
const resizing: ReadonlySet<string> = new Set(['Resizing', 'FileSystemResizePending']);

export function apiStorageObjects(client: ApiClient, clock: Clock, nodeName: string): StorageObjects {
  const claims = new ObjectCache(client, clock, resources.persistentvolumeclaims);
  const volumes = new ObjectCache(client, clock, resources.persistentvolumes);
  const drivers = new ObjectCache(client, clock, resources.csidrivers);
  const attachments = new ObjectCache(client, clock, resources.volumeattachments);
  const nodes = new ObjectCache(client, clock, resources.nodes);
  return {
    claim: (namespace, name, notOlderThanMs) => claims.get(namespace, name, notOlderThanMs),
    volume: (name, notOlderThanMs) => volumes.get('', name, notOlderThanMs),
    driver: (name, notOlderThanMs) => drivers.get('', name, notOlderThanMs),
    attachment: (name, notOlderThanMs) => attachments.get('', name, notOlderThanMs),
    resized: async ({ metadata, status }, storage) => {
      const { name, namespace = '' } = metadata;
      const conditions = (status?.conditions ?? []).filter(({ type }) => !resizing.has(type));
      const patch = { status: { capacity: { storage }, conditions } };
      await client.patch(resources.persistentvolumeclaims, name, patch, { namespace, subresource: 'status' });
    },
    node: (notOlderThanMs) => nodes.get('', nodeName, notOlderThanMs),
  };
}
