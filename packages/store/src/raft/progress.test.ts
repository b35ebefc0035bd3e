import { describe, expect, it } from 'vitest';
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

const summary = ({ state, match, next, paused }) => `${state} ${match}<${next}${paused ? ' paused' : ''}`;

/** A follower that has 5 of the leader's 9 entries. At most two messages, or 100 bytes, may be in flight. */
function replicating() {
  const progress = new Progress({ ...raftDefaults, inflightMessagesMax: 2, inflightBytesMax: 100 }, 9);
  progress.acknowledge(5);
  return progress;
}

// Upstream: etcd-io/raft, tracker/progress.go.
describe('a rejection', () => {
  it.each([
    ['goes back to where the logs may agree', 9, 3, 'probe 0<4'],
    ['goes back at least one entry', 9, 12, 'probe 0<9'],
    ['of another probe than the last changes nothing', 7, 3, 'probe 0<10'],
  ])('of a probe %s', (_, prevIndex, agreeAt, after) => {
    const progress = new Progress(raftDefaults, 9);
    progress.reject(prevIndex, agreeAt);
    expect(summary(progress)).toBe(after);
  });

  it('never goes back behind what is acknowledged', () => {
    const progress = replicating();
    progress.becomeSnapshot(8);
    progress.snapshotDone(true);
    progress.reject(8, 2);
    expect(summary(progress)).toBe('probe 5<6');
  });

  it('during replication probes from what is acknowledged, whichever message it refers to', () => {
    const progress = replicating();
    progress.sent(7, 2, 10);
    progress.sent(9, 2, 10);
    expect(progress.reject(7, 6)).toBe(true);
    expect(summary(progress)).toBe('probe 5<6');
  });
});

describe('a snapshot', () => {
  it.each([
    ['is delivered', (progress) => progress.snapshotDone(true), 'probe 5<21 paused'],
    ['is lost', (progress) => progress.snapshotDone(false), 'probe 5<6 paused'],
    ['is acknowledged', (progress) => progress.acknowledge(20), 'replicate 20<21'],
    ['meets an old acknowledgement', (progress) => progress.acknowledge(7), 'installSnapshot 7<8 paused'],
    ['meets an old rejection', (progress) => progress.reject(7, 6), 'installSnapshot 5<6 paused'],
  ])('that %s', (_, happens, after) => {
    const progress = replicating();
    progress.becomeSnapshot(20);
    happens(progress);
    expect(summary(progress)).toBe(after);
  });

  it('counts only for the first probe after it', () => {
    const progress = replicating();
    progress.becomeSnapshot(20);
    progress.snapshotDone(true);
    progress.becomeProbe();
    expect(progress.next).toBe(6);
  });
});

describe('messages in flight', () => {
  function full() {
    const progress = replicating();
    progress.sent(5, 0, 0);
    progress.sent(7, 2, 10);
    expect(progress.paused, 'an empty one does not count').toBe(false);
    progress.sent(9, 2, 95);
    expect(progress.paused).toBe(true);
    return progress;
  }

  it.each([
    ['are freed as far as they are acknowledged', (progress) => progress.acknowledge(7), 'replicate 7<10'],
    ['stay if they are not', (progress) => progress.acknowledge(6), 'replicate 6<10 paused'],
    ['make room for one more when a heartbeat is answered', (progress) => progress.resume(), 'replicate 5<10'],
    ['are forgotten when replication begins anew', (progress) => progress.becomeReplicate(), 'replicate 5<6'],
  ])('%s', (_, happens, after) => {
    const progress = full();
    happens(progress);
    expect(summary(progress)).toBe(after);
  });
});

it('an acknowledgement advances the match once, and a heartbeat shows that the follower is active', () => {
  const progress = replicating();
  expect([progress.acknowledge(6), progress.acknowledge(6), progress.next]).toEqual([true, false, 7]);
  progress.resume();
  expect(progress.active).toBe(true);
});
