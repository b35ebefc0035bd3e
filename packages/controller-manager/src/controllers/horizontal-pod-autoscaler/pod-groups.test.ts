import type { Pod } from '@wherry/api';
import { expect, it } from 'vitest';
import { asStored } from '../../testing/stored.ts';
import { podRequests } from './pod-groups.ts';

it('refuses a pod that lacks the container of the metric', () => {
  const pod = asStored<Pod>({ metadata: { name: 'a' }, spec: { containers: [{ name: 'main' }] } });
  expect(() => podRequests([pod], 'other', 'cpu')).toThrow('container other not found in Pod a');
});
