import { expect, test } from 'vitest';
import { VolumePending } from '../plan/volume-payload.ts';
import { claimedVolume } from './claimed-volume.ts';

test.each([
  ['an ephemeral volume is an expected wait', { ephemeral: {} }, true],
  ['another volume is a failure', { persistentVolumeClaim: { claimName: 'p-v' } }, false],
])('a missing claim of %s', async (_, source, isPending) => {
  const pod = { metadata: { namespace: 'ns', name: 'p' } };
  const error = await claimedVolume(pod, { name: 'v', ...source }, { claim: async () => undefined }, 0).catch((e) => e);
  expect(error.message).toContain('persistentvolumeclaims "p-v" not found');
  expect(error instanceof VolumePending).toBe(isPending);
});

test('a claim that is being deleted is used for as long as its finalizer protects it', async () => {
  const resolve = (finalizers: readonly string[]) => {
    const claim = {
      metadata: { uid: 'c', deletionTimestamp: 'now', finalizers },
      spec: { volumeName: 'pv' },
      status: { phase: 'Bound' },
    };
    const objects = {
      claim: async () => claim,
      volume: async () => ({ spec: { claimRef: { uid: 'c' } } }),
      node: async () => undefined,
    };
    return claimedVolume({ metadata: {} }, { name: 'v', persistentVolumeClaim: { claimName: 'c' } }, objects, 0);
  };
  expect(await resolve(['kubernetes.io/pvc-protection'])).toHaveProperty('volume');
  await expect(resolve(['other'])).rejects.toThrow('PVC is being deleted');
});
