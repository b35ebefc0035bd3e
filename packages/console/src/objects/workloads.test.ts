import { resources } from '@wherry/api';
import { expect, test } from 'vitest';
import { toRecord } from './record.ts';
import { workloadsOf } from './workloads.ts';

/** Its UID is its name. */
function record(resource, name, owner, { metadata, ...rest } = {}) {
  const ownerReferences = owner && [{ uid: owner }];
  const object = { metadata: { name, namespace: 'n', uid: name, ownerReferences, ...metadata }, ...rest };
  return toRecord(resources[resource], object);
}

const replicaSet = (revision, replicas, readyReplicas) =>
  record('replicasets', `web-${revision}`, 'web', {
    metadata: { annotations: { 'deployment.kubernetes.io/revision': `${revision}` } },
    spec: { replicas },
    status: { readyReplicas },
  });

const shapeOf = ({ groups }) => groups.map(({ revision, pods }) => [revision, ...pods.items.map(({ name }) => name)]);

test('every pod is under its owner, of whichever kind, or under none if that is gone', () => {
  const { workloads, unowned } = workloadsOf(
    [
      record('replicationcontrollers', 'old', undefined, { spec: { replicas: 1 }, status: { readyReplicas: 1 } }),
      record('configmaps', 'other'),
      record('nodes', 'node'),
      ...['old', 'other', 'node', 'gone'].map((owner) => record('pods', `of-${owner}`, owner)),
    ],
    [],
  );
  expect(workloads.items.map((each) => [each.status, ...shapeOf(each)])).toEqual([
    ['', [undefined, 'of-other']],
    ['1 of 1 ready', [undefined, 'of-old']],
  ]);
  expect(unowned.items).toMatchObject([{ name: 'of-gone' }]);
});

test('a Deployment has its ReplicaSets that are in use, the oldest revision first', () => {
  const conditions = [{ type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded' }];
  const { workloads, unowned } = workloadsOf(
    [
      record('deployments', 'web', undefined, { spec: { replicas: 3 }, status: { readyReplicas: 2, conditions } }),
      ...[replicaSet(10, 1, 0), replicaSet(9, 2, 2), replicaSet(8, 0, 0)],
      ...[record('pods', 'new', 'web-10'), record('pods', 'a', 'web-9'), record('pods', 'b', 'web-9')],
      record('pods', 'single'),
    ],
    [record('pods', 'gone', 'web-9')],
  );
  expect(workloads).toMatchObject({ total: 1, items: [{ status: '2 of 3 ready', problem: conditions[0].reason }] });
  expect(shapeOf(workloads.items[0])).toEqual([
    [9, 'a', 'b', 'gone'],
    [10, 'new'],
  ]);
  expect(workloads.items[0].groups[0].pods.items[2]).toMatchObject({ status: 'deleted', isDeleted: true });
  expect(unowned.items).toMatchObject([{ name: 'single' }]);
});

test.each([
  ['statefulsets', 'set-', { spec: { replicas: 2 }, status: { readyReplicas: 1 } }],
  ['daemonsets', '', { status: { desiredNumberScheduled: 2, numberReady: 1 } }],
])('the pods of %s are grouped by their ControllerRevision', (resource, prefix, state) => {
  const pod = (name, hash) =>
    record('pods', name, 'set', { metadata: { labels: { 'controller-revision-hash': prefix + hash } } });
  const revisions = ['x', 'y'].map((hash, index) =>
    record('controllerrevisions', `set-${hash}`, 'set', { revision: index + 1 }),
  );
  const all = [record(resource, 'set', undefined, state), ...revisions, pod('a', 'y'), pod('b', 'x')];
  const [workload] = workloadsOf(all, []).workloads.items;
  expect(workload.status).toBe('1 of 2 ready');
  expect(shapeOf(workload)).toEqual([
    [1, 'b'],
    [2, 'a'],
  ]);
});

test('a Job counts its completions, and only the first of many pods are sent', () => {
  const job = record('jobs', 'job', 'a CronJob', { spec: { completions: 500 }, status: { succeeded: 2 } });
  const pods = Array.from({ length: 500 }, (_, index) => record('pods', `p-${index}`, 'job'));
  const [{ status, groups }] = workloadsOf([job, ...pods], []).workloads.items;
  expect([status, groups[0].pods.items.length, groups[0].pods.total]).toEqual(['2 of 500 done', 30, 500]);
});
