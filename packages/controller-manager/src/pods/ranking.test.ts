import type { Pod } from '@wherry/api';
import { expect, it } from 'vitest';
import { asStored } from '../testing/stored.ts';
import { compareActivePods } from './ranking.ts';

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
