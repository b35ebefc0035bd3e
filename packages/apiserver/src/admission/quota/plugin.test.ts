import { resources } from '@wherry/api';
import { expect, it } from 'vitest';
import { UnreadableObjects } from '../../cache/unreadable-objects.ts';
import type { AdmissionAttributes } from '../chain.ts';
import { resourceQuota } from './plugin.ts';
import type { QuotaReservations } from './reservations.ts';

it.each([
  ['', undefined, 30, true],
  ['', 60, 30, false],
  ['', undefined, undefined, false],
  ['status', undefined, 30, false],
  ['resize', undefined, undefined, true],
])('an update of pods/%s from deadline %s to %s is charged: %s', async (subresource, before, after, expected) => {
  let isCharged = false;
  const reserve = async () => {
    isCharged = true;
    return '';
  };
  const [old, object] = [before, after].map((activeDeadlineSeconds) => ({ spec: { activeDeadlineSeconds } }));
  const attributes = { storedKind: resources.pods, namespace: 'ns', operation: 'UPDATE', subresource, old, object };
  const plugin = resourceQuota({ isNeeded: () => true, reserve } as unknown as QuotaReservations, {
    unreadable: new UnreadableObjects(),
  });
  await plugin.validate?.(attributes as unknown as AdmissionAttributes);
  expect(isCharged).toBe(expected);
});
