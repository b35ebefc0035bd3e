import type { Pod } from '@wherry/api';
import { expect, it } from 'vitest';
import { asStored } from '../testing/stored.ts';
import { compareActivePods, podsToDelete } from './ranking.ts';

it('a Job removes the newest pod first, whatever its deletion cost', () => {
  const pod = (name: string, second: number, cost: string) =>
    asStored<Pod>({
      metadata: {
        name,
        creationTimestamp: `2025-01-01T00:00:0${second}Z`,
        annotations: { 'controller.kubernetes.io/pod-deletion-cost': cost },
      },
    });
  const pods = [pod('old', 1, '-5'), pod('new', 3, '5'), pod('middle', 2, '0')];
  expect(pods.sort(compareActivePods).map(({ metadata }) => metadata.name)).toEqual(['new', 'middle', 'old']);
});

it.each([
  [100, 'a'],
  [60, 'b'],
])('ages within one power of two are equal: of a pod of 130 s and one of %i s, %s goes first', (seconds, name) => {
  const nowMs = Date.UTC(2025, 0, 1);
  const pod = (uid: string, ageSeconds: number) =>
    asStored<Pod>({
      metadata: { name: uid, uid, creationTimestamp: new Date(nowMs - ageSeconds * 1000).toISOString() },
    });
  expect(podsToDelete([pod('a', 130), pod('b', seconds)], [], 1, nowMs)[0]?.metadata.name).toBe(name);
});
