import { expect, it } from 'vitest';
import { StorageError } from '../storage/storage.ts';
import { RetryThenReinitialize } from './recovery.ts';

const noLeader = new StorageError('unavailable', 'etcdserver: no leader', undefined);

it.each([
  ['errors for 30 s', [0, 15, 30], ['resume', 'resume', 'resume']],
  ['errors for longer, and then a new series', [0, 15, 31, 32], ['resume', 'resume', 'reinitialize', 'resume']],
  ['a second outage within a minute', [0, 50], ['resume', 'reinitialize']],
  ['a second outage after a minute', [0, 60], ['resume', 'resume']],
])('%s', (_, seconds, steps) => {
  const recovery = new RetryThenReinitialize();
  expect(seconds.map((second) => recovery.after(noLeader, second * 1000))).toEqual(steps);
});

it('does not retry a watch that was compacted', () => {
  const compacted = new StorageError('compacted', 'required revision has been compacted', undefined);
  expect(new RetryThenReinitialize().after(compacted, 0)).toBe('reinitialize');
});
