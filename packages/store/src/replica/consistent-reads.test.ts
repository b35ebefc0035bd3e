import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { ConsistentReads } from './consistent-reads.ts';

it('a new leader fails the oldest open read, and is asked for the later ones; a confirmed read waits for its index', () => {
  const reads = new ConsistentReads(new VirtualClock(), 7_000, 0);
  const outcomes = {};
  const [confirmed] = ['confirmed', 'oldest', 'second', 'third'].map((name) => {
    reads.add((outcome) => {
      outcomes[name] = outcome?.refused ?? 'served';
    });
    return reads.startBatch();
  });
  reads.confirm([{ context: confirmed, index: 5 }]);

  reads.leaderChanged();
  expect(outcomes).toEqual({ oldest: 'leaderChanged' });

  reads.confirm([{ context: reads.startBatch(), index: 6 }]);
  reads.applied(5);
  expect(outcomes).toEqual({ oldest: 'leaderChanged', confirmed: 'served' });
  reads.applied(6);
  expect(outcomes).toEqual({ oldest: 'leaderChanged', confirmed: 'served', second: 'served', third: 'served' });
});
