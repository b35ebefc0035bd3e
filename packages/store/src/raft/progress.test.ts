import { expect, it } from 'vitest';
import { Progress } from './progress.ts';
import { raftDefaults } from './types.ts';

it('waits for the next heartbeat if a follower rejects an index that it has acknowledged', () => {
  const progress = new Progress(raftDefaults, 9);
  progress.acknowledge(5);
  progress.becomeProbe();
  progress.sent(9, 4, 100);
  expect(progress.reject(5, 3)).toBe(false);
  expect(progress.paused).toBe(true);
  progress.resume();
  expect(progress.paused).toBe(false);
});
