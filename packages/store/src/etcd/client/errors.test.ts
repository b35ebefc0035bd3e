import { expect, it } from 'vitest';
import { CallFailed, toStoreError } from './errors.ts';

it.each([
  [11, 'etcdserver: mvcc: required revision has been compacted', 'compacted', 'none'],
  [14, 'etcdserver: request timed out, possibly due to previous leader failure', 'timeout', 'unknown'],
  [14, 'etcdserver: leader changed', 'leaderChanged', 'unknown'],
  [14, 'etcdserver: no leader', 'noLeader', 'none'],
  [2, 'raft proposal dropped', 'proposalDropped', 'none'],
  [8, 'etcdserver: mvcc: database space exceeded', 'noSpace', 'none'],
  [8, 'grpc: received message larger than max (9 vs. 8)', 'requestTooLarge', 'none'],
  [7, 'etcdserver: permission denied', 'permissionDenied', 'none'],
  [14, 'transport is closing', 'connectionLost', 'unknown'],
  [4, 'context deadline exceeded', 'deadline', 'unknown'],
  [13, 'whatever', 'unexpected', 'unknown'],
])('status %i "%s" is %s: the outcome of a write is %s', (code, message, kind, outcome) => {
  expect(toStoreError(new CallFailed(code, message))).toMatchObject({ kind, outcome });
});

it('reports whether a request was sent before its connection broke', () => {
  expect(toStoreError(new CallFailed(0, 'reset'))).toMatchObject({ kind: 'connectionLost', outcome: 'unknown' });
  const unsent = new CallFailed(0, 'reset', { sent: false });
  expect(toStoreError(unsent)).toMatchObject({ kind: 'unavailable', outcome: 'none' });
});
