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
