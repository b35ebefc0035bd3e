import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { eventually } from '../../harness/eventually.ts';

export const inDefault = { namespace: 'default' };

/** Longer than a call's timeout and the longest back-off together. */
export const patiently = { timeoutMs: 300_000, everyMs: 2_000 };

/** A ReadWriteOnce volume for the driver's disk, and a claim that is bound to it. */
export async function createClaim(client: ApiClient, name: string, driver: string): Promise<void> {
  const common = { accessModes: ['ReadWriteOnce'], storageClassName: '' };
  const size = { storage: '1Gi' };
  const volume = { ...common, capacity: size, csi: { driver, volumeHandle: 'disk' } };
  await client.create(resources.persistentvolumes, { metadata: { name }, spec: volume });
  const claim = { ...common, volumeName: name, resources: { requests: size } };
  await client.create(resources.persistentvolumeclaims, { metadata: { name }, spec: claim }, inDefault);
  const isBound = async () => {
    const { status } = await client.get(resources.persistentvolumeclaims, name, inDefault);
    if (status?.phase !== 'Bound') {
      throw new Error(`it is ${status?.phase}`);
    }
  };
  await eventually(`the claim ${name} is bound`, isBound, patiently);
}

/** Does the resizer's part of an expansion. */
export async function growDisk(client: ApiClient, name: string): Promise<void> {
  await client.patch(resources.persistentvolumes, name, { spec: { capacity: { storage: '2Gi' } } });
}

export async function createPod(client: ApiClient, name: string, nodeName: string, claimName: string): Promise<void> {
  const spec = {
    nodeName,
    hostNetwork: true,
    automountServiceAccountToken: false,
    terminationGracePeriodSeconds: 1,
    tolerations: [{ operator: 'Exists' }],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }],
    containers: [
      {
        name: 'c',
        image: 'wherry/echo:1',
        command: ['sleep', '3600'],
        volumeMounts: [{ name: 'data', mountPath: '/data' }],
      },
    ],
  };
  await client.create(resources.pods, { metadata: { name }, spec }, inDefault);
}
