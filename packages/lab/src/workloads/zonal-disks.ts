// A cloud's disks, for a simulation: the provisioner and the attacher of a CSI driver whose volumes belong to a zone.
// When a volume is attached or detached is up to the controller-manager and the kubelets.
import {
  type ApiObject,
  ignoreErrors,
  isAlreadyExists,
  isNotFound,
  type PersistentVolumeClaim,
  resources,
  SELECTED_NODE,
  type VolumeAttachment,
} from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { ZONE_LABEL } from '../steps/nodes.ts';

/** Simulated nodes have this driver. It is also the name of its StorageClass. */
export const ZONAL_DRIVER = 'zonal.lab.wherry.io';

export const zonalClass = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: ZONAL_DRIVER },
  provisioner: ZONAL_DRIVER,
  volumeBindingMode: 'WaitForFirstConsumer',
} as ApiObject;

/**
 * Serves claims and attachments until the signal aborts.
 * @throws Error if a request fails
 */
export async function serveZonalDisks(client: ApiClient, signal: AbortSignal): Promise<void> {
  const provisionAll = async () => {
    while (!signal.aborted) {
      for await (const { type, object } of client.watch(resources.persistentvolumeclaims, { signal })) {
        if (type === 'ADDED' || type === 'MODIFIED') {
          await provision(client, object, signal);
        }
      }
    }
  };
  const attachAll = async () => {
    while (!signal.aborted) {
      for await (const { type, object } of client.watch(resources.volumeattachments, { signal })) {
        if (type === 'ADDED') {
          await attach(client, object, signal);
        }
      }
    }
  };
  await Promise.all([provisionAll(), attachAll()]);
}

async function provision(client: ApiClient, claim: PersistentVolumeClaim, signal: AbortSignal): Promise<void> {
  const { namespace = '', name = '', uid = '', annotations } = claim.metadata ?? {};
  const {
    storageClassName,
    volumeName,
    accessModes = [],
    volumeMode = 'Filesystem',
    resources: asked,
  } = claim.spec ?? {};
  const nodeName = annotations?.[SELECTED_NODE];
  if (storageClassName !== ZONAL_DRIVER || volumeName || nodeName === undefined) {
    return;
  }
  const node = await client.get(resources.nodes, nodeName, { signal });
  const inZone = { key: ZONE_LABEL, operator: 'In', values: [node.metadata.labels?.[ZONE_LABEL] ?? ''] } as const;
  const spec = {
    storageClassName,
    accessModes,
    volumeMode,
    capacity: asked?.requests ?? {},
    claimRef: { namespace, name, uid },
    csi: { driver: ZONAL_DRIVER, volumeHandle: uid },
    nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [inZone] }] } },
  };
  await client
    .create(resources.persistentvolumes, { metadata: { name: `pvc-${uid}` }, spec }, { signal })
    .catch(ignoreErrors(isAlreadyExists));
}

async function attach(client: ApiClient, { metadata, spec }: VolumeAttachment, signal: AbortSignal): Promise<void> {
  if (spec.attacher === ZONAL_DRIVER) {
    const options = { type: 'merge', subresource: 'status', signal } as const;
    await client
      .patch(resources.volumeattachments, metadata?.name ?? '', { status: { attached: true } }, options)
      .catch(ignoreErrors(isNotFound));
  }
}
