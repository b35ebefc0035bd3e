import { expect, it } from 'vitest';
import { forLogs, forStreams } from './pod-order.ts';

const pod = (name, phase, { readySince, restartCount = 0, nodeName = 'node' } = {}) => ({
  metadata: { name },
  spec: { nodeName },
  status: {
    phase,
    conditions: readySince && [{ type: 'Ready', status: 'True', lastTransitionTime: `${readySince}-01-01T00:00:00Z` }],
    containerStatuses: [{ restartCount }],
  },
});
const pods = [
  pod('unscheduled', 'Pending', { nodeName: '' }),
  pod('pending', 'Pending'),
  pod('failed', 'Failed'),
  pod('crashing', 'Running', { restartCount: 5 }),
  pod('starting', 'Running'),
  pod('young', 'Running', { readySince: 2021 }),
  pod('old', 'Running', { readySince: 2020 }),
];
const names = (order) =>
  pods
    .toSorted(order)
    .map(({ metadata }) => metadata.name)
    .join(' ');

it('reads the log of the pod that is ready longest, else of the one that restarts', () => {
  expect(names(forLogs)).toBe('old young crashing failed starting pending unscheduled');
});

it('connects to the pod that is ready longest, else to one that runs without restarts', () => {
  expect(names(forStreams)).toBe('old young starting crashing pending failed unscheduled');
});

it('connects to a terminating pod only if no other is ready', () => {
  const terminating = {
    ...pod('', 'Running', { readySince: 2019 }),
    metadata: { name: 'terminating', deletionTimestamp: '2022-01-01T00:00:00Z' },
  };
  expect([terminating, ...pods].sort(forStreams).indexOf(terminating)).toBe(2);
});
