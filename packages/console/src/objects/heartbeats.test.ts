import { resources } from '@wherry/api';
import { expect, test } from 'vitest';
import { isSilent } from '../view/silence.ts';
import { heartbeatsOf } from './heartbeats.ts';
import { toRecord } from './record.ts';

const lease = toRecord(resources.leases, {
  metadata: { name: 'a', namespace: 'kube-node-lease' },
  spec: { renewTime: new Date(100_000).toISOString(), leaseDurationSeconds: 40 },
});
const kubelet = (state) => ({ daemons: [{ kind: 'kubelet', node: 'a', state }] });

test.each([
  ['whose heartbeat is due', { nowMs: 110_400 }, false],
  ['that has missed one', { nowMs: 113_000 }, true],
  ['whose clock is behind', { nowMs: 900_000, heardMs: 895_000 }, false],
  ['that the console cannot see', { nowMs: 900_000, stale: true }, false],
  ['whose kubelet has just been killed', { nowMs: 101_000, ...kubelet('gone') }, true],
  ['that has just been disconnected', { nowMs: 101_000, faults: [{ kind: 'disconnect-node', targets: ['a'] }] }, true],
])('a node %s', (_, { heardMs, ...view }, expected) => {
  const heard = new Map(heardMs && [[lease.item.key, heardMs]]);
  const heartbeats = heartbeatsOf({ nodes: [{ name: 'a' }] }, new Map([[lease.item.key, lease]]), heard);
  expect(isSilent({ ...kubelet('running'), faults: [], heartbeats, ...view }, 'a')).toBe(expected);
});
