import type { PersistentVolumeClaim, Pod } from '@wherry/api';
import { expect, it } from 'vitest';
import { CLAIM_FINALIZER, planClaim } from './plan.ts';

const claim = (finalizers: readonly string[], deleted: boolean): PersistentVolumeClaim => ({
  metadata: { name: 'data', finalizers, ...(deleted && { deletionTimestamp: '2026-01-01T00:00:00Z' }) },
});
const pod = (volume: object, nodeName?: string): Pod => ({
  metadata: { name: 'p', uid: 'u' },
  spec: { containers: [], volumes: [{ name: 'v', ...volume }], ...(nodeName !== undefined && { nodeName }) },
});
const used = pod({ persistentVolumeClaim: { claimName: 'data' } }, 'n1');
const ephemeral = pod({ ephemeral: {} }, 'n1');
const ephemeralClaim = (uid: string): PersistentVolumeClaim => ({
  metadata: {
    ...claim([CLAIM_FINALIZER], true).metadata,
    name: 'p-v',
    ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name: 'p', uid, controller: true }],
  },
});

it.each<readonly [string, PersistentVolumeClaim, readonly Pod[], string | undefined, readonly string[]]>([
  ['is added to a claim without', claim(['x'], false), [], 'add', ['x', CLAIM_FINALIZER]],
  ['stays on a living claim', claim([CLAIM_FINALIZER], false), [], undefined, []],
  ['goes from a deleted claim', claim(['x', CLAIM_FINALIZER], true), [], 'remove', ['x']],
  ['stays while a pod on a node uses it', claim([CLAIM_FINALIZER], true), [used], undefined, []],
  [
    'waits for no pod without a node',
    claim([CLAIM_FINALIZER], true),
    [{ ...used, spec: { ...used.spec, containers: [], nodeName: '' } }],
    'remove',
    [],
  ],
  ['stays for an ephemeral volume', ephemeralClaim('u'), [ephemeral], undefined, []],
  [
    'goes from a claim that only has the name of an ephemeral volume',
    ephemeralClaim('other'),
    [ephemeral],
    'remove',
    [],
  ],
  [
    'goes from an ephemeral volume whose pod is shut down',
    ephemeralClaim('u'),
    [{ ...ephemeral, metadata: { ...ephemeral.metadata, deletionTimestamp: 'x', deletionGracePeriodSeconds: 0 } }],
    'remove',
    [],
  ],
  ['is not added to a dying claim', claim([], true), [], undefined, []],
])('the finalizer %s', (_, given, pods, kind, finalizers) => {
  const plan = planClaim(given, pods);
  expect(plan?.kind).toBe(kind);
  expect(plan?.finalizers ?? []).toEqual(finalizers);
});
