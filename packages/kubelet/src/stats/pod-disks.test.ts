import { systemClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { type NodeDisks, podDisks } from './pod-disks.ts';

it('a persistent volume that is slow to measure does not delay the response', async () => {
  const disks = {
    rootDirectory: '/not/there',
    persistent: () => new Map([['data', { path: '/large', kind: 'files', readOnly: false }]]),
    volumes: { measure: () => new Promise<never>(() => undefined) },
    clock: systemClock,
  } as unknown as NodeDisks;
  const pod = { metadata: { uid: 'u' }, spec: { containers: [] } };
  const found = await podDisks({ pod, containers: [], total: undefined, interfaces: [] }, disks);
  expect(found.volumes).toEqual([]);
});
