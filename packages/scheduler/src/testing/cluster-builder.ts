import type { Stored } from '@wherry/api';
import {
  type CSINode,
  claimClass,
  type Labels,
  type Node,
  type NodeSpec,
  objectKey,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type PodSpec,
  type StorageClass,
  type VolumeAttachment,
  volumeClass,
} from '@wherry/api';
import { PodClaimsCache } from '../devices/pod-claims.ts';
import { NodeTable } from '../framework/node-table.ts';
import type { ClusterView } from '../framework/plugin.ts';
import { newPodInfo } from '../framework/pod-info.ts';
import type { ReservedVolumes, StorageView } from '../framework/storage-view.ts';
import { devicesOf } from './device-objects.ts';

/** Metadata that every stored object has and scheduling ignores. */
export const STORED = { resourceVersion: '1', creationTimestamp: '2024-01-01T00:00:00Z' };

/** A node for tests, with defaults. */
export function node(
  name: string,
  options: {
    labels?: Labels;
    spec?: NodeSpec;
    allocatable?: Record<string, string>;
    images?: Record<string, number>;
  } = {},
): Stored<Node> {
  return {
    metadata: { ...STORED, name, uid: name, labels: { 'kubernetes.io/hostname': name, ...options.labels } },
    spec: options.spec ?? {},
    status: {
      allocatable: { cpu: '4', memory: '8Gi', pods: '110', ...options.allocatable },
      images: Object.entries(options.images ?? {}).map(([image, sizeBytes]) => ({ names: [image], sizeBytes })),
    },
  };
}

export function pod(
  name: string,
  options: {
    labels?: Labels;
    requests?: Record<string, string>;
    hostPort?: number;
    image?: string;
    spec?: Partial<PodSpec>;
    namespace?: string;
  } = {},
): Stored<Pod> {
  const { requests, hostPort, image = 'app:1' } = options;
  return {
    metadata: {
      ...STORED,
      namespace: options.namespace ?? 'default',
      name,
      uid: `uid-${name}`,
      labels: options.labels ?? {},
    },
    spec: {
      schedulerName: 'default-scheduler',
      containers: [
        {
          name: 'main',
          image,
          ...(requests === undefined ? {} : { resources: { requests } }),
          ...(hostPort === undefined ? {} : { ports: [{ containerPort: hostPort, hostPort }] }),
        },
      ],
      ...options.spec,
    },
  };
}

const NOTHING_RESERVED: ReservedVolumes = {
  nodeFor: () => undefined,
  volumeFor: () => undefined,
  volumes: new Set(),
};

/** A StorageView of the given objects. */
export function storageOf(
  given: {
    claims?: readonly Stored<PersistentVolumeClaim>[];
    volumes?: readonly Stored<PersistentVolume>[];
    classes?: readonly StorageClass[];
    csiNodes?: readonly CSINode[];
    attachments?: readonly VolumeAttachment[];
    reserved?: ReservedVolumes;
    hasCapacity?: boolean;
  } = {},
): StorageView {
  const { claims = [], volumes = [], classes = [], csiNodes = [], attachments = [] } = given;
  const named = <T extends { readonly metadata?: { readonly name?: string } }>(all: readonly T[], name: string) =>
    all.find(({ metadata }) => metadata?.name === name);
  return {
    claim: (namespace, name) => claims.find((claim) => objectKey(claim) === `${namespace}/${name}`),
    volume: (name) => named(volumes, name),
    volumesFor: (claim) => volumes.filter((volume) => volumeClass(volume) === claimClass(claim)),
    storageClass: (name) => named(classes, name),
    csiNode: (name) => named(csiNodes, name),
    attachments: (nodeName) => attachments.filter(({ spec }) => spec.nodeName === nodeName),
    hasCapacity: () => given.hasCapacity ?? true,
    reserved: given.reserved ?? NOTHING_RESERVED,
  };
}

/** A view of nodes with pods on them: `{ 'node-1': [pod('a')] }` places by name. */
export function viewOf(
  nodes: readonly Stored<Node>[],
  placed: Readonly<Record<string, readonly Stored<Pod>[]>> = {},
  more: Partial<ClusterView> = {},
): ClusterView {
  const table = new NodeTable();
  for (const one of nodes) {
    table.setNode(one);
  }
  for (const [name, pods] of Object.entries(placed)) {
    for (const one of pods) {
      table.addPod(newPodInfo(one), name);
    }
  }
  const devices = new PodClaimsCache(devicesOf());
  return {
    table,
    devices,
    storage: storageOf(),
    namespaceLabels: () => undefined,
    workloadSelector: () => undefined,
    ...more,
  };
}
