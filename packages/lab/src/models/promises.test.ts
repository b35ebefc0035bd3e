// Each row is a situation with one parameter: a value that keeps a promise of the API, and one that breaks it.
import { resources } from '@wherry/api';
import { expect, test } from 'vitest';
import { followerDueActions } from './due-actions/lifetimes.ts';
import { workloadDueActions } from './due-actions/workloads.ts';
import { StoreHistory } from './history/store-history.ts';
import { View } from './history/view.ts';
import { judgeDecisions } from './reasons/judge.ts';

const nowMs = 600_000;
const ago = (seconds) => new Date(nowMs - 1000 * seconds).toISOString();

const maker =
  ({ group, version, kind, namespaced }) =>
  (spec = {}, status = {}, { name = 'a', ...metadata } = {}) => ({
    apiVersion: group === '' ? version : `${group}/${version}`,
    kind,
    metadata: { name, uid: `${kind}-${name}`, ...(namespaced && { namespace: 'default' }), ...metadata },
    spec,
    status,
  });
const pod = maker(resources.pods);
const job = maker(resources.jobs);
const cronJob = maker(resources.cronjobs);
const deployment = maker(resources.deployments);
const replicaSet = maker(resources.replicasets);
const statefulSet = maker(resources.statefulsets);
const daemonSet = maker(resources.daemonsets);
const revision = maker(resources.controllerrevisions);
const claim = maker(resources.persistentvolumeclaims);
const budget = maker(resources.poddisruptionbudgets);
const node = (name, taints = []) => maker(resources.nodes)({ taints }, {}, { name });

function of(owner, name = 'a', more = {}) {
  const { apiVersion, kind, metadata } = owner();
  return { name, ownerReferences: [{ apiVersion, kind, name: 'a', uid: metadata.uid, controller: true }], ...more };
}
const having = (type, more = {}) => ({ conditions: [{ type, status: 'True', ...more }] });
const ready = { phase: 'Running', ...having('Ready', { lastTransitionTime: ago(5) }) };
const hashed = (hash) => ({ labels: { 'controller-revision-hash': hash } });

function historyOf(objects) {
  const history = new StoreHistory(0, [], 0);
  for (const each of [maker(resources.namespaces)({}, { phase: 'Active' }, { name: 'default' }), ...objects]) {
    history.add(
      { key: each.metadata.uid, value: Buffer.from(JSON.stringify(each)), revision: history.revision + 1 },
      nowMs,
    );
  }
  return history;
}

/** The objections to writing the last object, or to deleting it. */
function judge(controller, method, objects) {
  const history = historyOf(objects);
  const last = history.writes.at(-1);
  const write = method === 'DELETE' ? { ...last, before: last.after, after: undefined } : last;
  const seen = method === 'DELETE' ? last.revision : last.revision - 1;
  const view = new View(history, () => seen, seen);
  const decision = {
    ...write,
    author: `${controller}-controller`,
    process: {},
    method,
    view,
    sentMs: nowMs,
    plannedMs: nowMs,
  };
  return judgeDecisions([[decision]], {}).problems;
}
const writes = (controller, ...objects) => judge(controller, 'PUT', objects);
const deletes = (controller, ...objects) => judge(controller, 'DELETE', objects);

const indexed = { completionMode: 'Indexed', completions: 3, parallelism: 3 };
const tracked = { finalizers: ['batch.kubernetes.io/job-tracking'] };
const atIndex = (index, failures = 0) => ({
  annotations: {
    'batch.kubernetes.io/job-completion-index': `${index}`,
    'batch.kubernetes.io/job-index-failure-count': `${failures}`,
  },
});
const jobPod = (more) => pod({}, {}, of(job, 'new', more));
const failedPod = (seconds, more = {}) =>
  pod(
    {},
    { phase: 'Failed', containerStatuses: [{ state: { terminated: { exitCode: 2, finishedAt: ago(seconds) } } }] },
    of(job, 'old', { ...tracked, ...more }),
  );
const failsOn = (code) => ({
  podFailurePolicy: { rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [code] } }] },
});
const ends = (spec, reason) =>
  writes('job', job(spec), failedPod(1), job(spec, { startTime: ago(5), ...having('FailureTarget', { reason }) }));
const run = (name, seconds, type = 'Complete') =>
  job({}, { startTime: ago(seconds), ...having(type) }, of(cronJob, name));
const active = [{ name: 'a', uid: 'Job-a' }];

const template = { spec: { containers: [{ image: 'new' }] } };
const progress = (reason, seconds) =>
  deployment({ progressDeadlineSeconds: 10 }, having('Progressing', { reason, lastUpdateTime: ago(seconds) }));
const member = (ordinal, status = {}, more = {}) =>
  pod({ hostname: `a-${ordinal}` }, status, of(statefulSet, `a-${ordinal}`, more));
const retaining = (whenDeleted) =>
  statefulSet({ persistentVolumeClaimRetentionPolicy: { whenDeleted }, volumeClaimTemplates: [claim()] });
const agent = (rollingUpdate = {}, type = 'RollingUpdate') =>
  daemonSet({ template, updateStrategy: { type, rollingUpdate } });
const daemon = (nodeName, image, status = {}) =>
  pod({ nodeName, containers: [{ image }] }, status, of(daemonSet, `${nodeName}-${image}`, hashed(image)));
const newRevision = { ...revision({}, {}, of(daemonSet, 'a-new')), data: { spec: { template } } };

test.each([
  [
    'the index 1 needed no pod',
    2,
    1,
    (index) => writes('job', job(indexed, { completedIndexes: '0-1' }), jobPod(atIndex(index))),
  ],
  [
    'its Job had enough pods',
    [],
    ['gone'],
    (succeeded) => writes('job', job({ completions: 1 }, { uncountedTerminatedPods: { succeeded } }), jobPod()),
  ],
  ['its Job needed only one success', 0, 1, (succeeded) => writes('job', job({}, { succeeded }), jobPod())],
  [
    'its Job had to end with BackoffLimitExceeded',
    1,
    0,
    (backoffLimit) => writes('job', job({ backoffLimit }), failedPod(10), jobPod()),
  ],
  ['the back-off of its Job had not passed', 10, 9, (seconds) => writes('job', job(), failedPod(seconds), jobPod())],
  [
    'the back-off of its Job had not passed',
    [],
    tracked.finalizers,
    (finalizers) => writes('job', job(), failedPod(9, { finalizers }), jobPod()),
  ],
  [
    'its Job had enough',
    'TerminatingOrFailed',
    'Failed',
    (podReplacementPolicy) =>
      writes('job', job({ podReplacementPolicy }), jobPod({ name: 'old', deletionTimestamp: ago(0) }), jobPod()),
  ],
  [
    'the index 0 had failed more often',
    1,
    0,
    (count) =>
      writes('job', job({ ...indexed, backoffLimitPerIndex: 1 }), failedPod(10, atIndex(0)), jobPod(atIndex(0, count))),
  ],
  ['its Job needed it', 3, 2, (index) => deletes('job', job(indexed), jobPod(atIndex(index)))],
  [
    'that forgets a pod',
    1,
    0,
    (failed) =>
      writes('job', failedPod(1), job({}, { uncountedTerminatedPods: { failed: ['x'] } }), job({}, { failed })),
  ],
  [
    'a Job that resumes',
    0,
    5,
    (seconds) => writes('job', job({}, having('Suspended')), job({}, { startTime: ago(seconds) })),
  ],
  ['its deadline had not passed', 5, 6, (activeDeadlineSeconds) => ends({ activeDeadlineSeconds }, 'DeadlineExceeded')],
  ['its pods gave no cause', 2, 1, (code) => ends(failsOn(code), 'PodFailurePolicy')],
  [
    'its startingDeadlineSeconds',
    10,
    11,
    (seconds) =>
      writes(
        'cronjob',
        cronJob({ startingDeadlineSeconds: 10 }),
        job(
          {},
          {},
          of(cronJob, 'a', { annotations: { 'batch.kubernetes.io/cronjob-scheduled-timestamp': ago(seconds) } }),
        ),
      ),
  ],
  [
    'the history had room for it',
    120,
    1,
    (seconds) => deletes('cronjob', cronJob({ successfulJobsHistoryLimit: 1 }), run('a', 60), run('b', seconds)),
  ],
  [
    'the Job a, which it dropped',
    having('Failed'),
    {},
    (status) => writes('cronjob', job({}, status), cronJob({}, { active }), cronJob()),
  ],
  [
    'its policy Replace',
    'Allow',
    'Replace',
    (concurrencyPolicy) =>
      writes('cronjob', cronJob({ concurrencyPolicy }), cronJob({}, { active: [{}, {}], lastScheduleTime: ago(0) })),
  ],
  [
    'its Deployment was paused',
    false,
    true,
    (paused) => writes('deployment', deployment({ paused }), replicaSet({}, {}, of(deployment))),
  ],
  [
    'its progress deadline',
    10,
    9,
    (seconds) => writes('deployment', progress('ReplicaSetUpdated', seconds), progress('ProgressDeadlineExceeded', 0)),
  ],
  [
    'the history had room',
    0,
    1,
    (revisionHistoryLimit) =>
      deletes(
        'deployment',
        deployment({ template, revisionHistoryLimit }),
        replicaSet({ replicas: 0 }, {}, of(deployment)),
      ),
  ],
  [
    'a pod before it',
    5,
    6,
    (minReadySeconds) =>
      writes('statefulset', statefulSet({ replicas: 2, minReadySeconds }), member(0, ready), member(1)),
  ],
  [
    'another pod of its StatefulSet',
    ready,
    {},
    (status) => deletes('statefulset', statefulSet(), member(0, status), member(1)),
  ],
  [
    'it lacks its hostname or its claims',
    [],
    [claim()],
    (volumeClaimTemplates) => writes('statefulset', statefulSet({ volumeClaimTemplates }), member(0)),
  ],
  [
    'the partition keeps it',
    'a',
    'b',
    (hash) =>
      writes(
        'statefulset',
        statefulSet({ updateStrategy: { rollingUpdate: { partition: 1 } } }, { currentRevision: 'a' }),
        revision({}, {}, of(statefulSet)),
        member(0, {}, hashed(hash)),
      ),
  ],
  [
    'the retention policy',
    'Delete',
    'Retain',
    (policy) => writes('statefulset', retaining(policy), claim({}, {}, of(statefulSet))),
  ],
  [
    'a pod was made from it',
    'b',
    'a',
    (hash) => deletes('statefulset', member(0, {}, hashed(hash)), revision({}, {}, of(statefulSet))),
  ],
  [
    'its DaemonSet wanted no pod',
    'PreferNoSchedule',
    'NoSchedule',
    (effect) => writes('daemon-set', agent(), node('n', [{ key: 'k', effect }]), daemon('n', 'new')),
  ],
  [
    'it was the only one',
    'NoExecute',
    'NoSchedule',
    (effect) => deletes('daemon-set', agent(), newRevision, node('n', [{ key: 'k', effect }]), daemon('n', 'new')),
  ],
  [
    'that exceeds maxSurge',
    '51%',
    '50%',
    (maxSurge) =>
      writes(
        'daemon-set',
        agent({ maxSurge }),
        ...['m', 'n'].flatMap((name) => [node(name), daemon(name, 'old', ready), daemon(name, 'new')]),
      ),
  ],
  [
    'its successor',
    ready,
    {},
    (status) =>
      deletes(
        'daemon-set',
        agent({ maxSurge: 1 }),
        newRevision,
        node('n'),
        daemon('n', 'new', status),
        daemon('n', 'old', ready),
      ),
  ],
  [
    'its update strategy',
    'RollingUpdate',
    'OnDelete',
    (type) => deletes('daemon-set', agent({}, type), node('n'), daemon('n', 'old')),
  ],
  [
    'the controllers of its pods',
    3,
    1,
    (expectedPods) =>
      writes(
        'disruption',
        statefulSet({ replicas: 3 }),
        member(0, ready),
        budget({ selector: {} }, { expectedPods, disruptionsAllowed: 1 }),
      ),
  ],
])('a write is made although %s', (objection, keeping, breaking, problemsWith) => {
  expect(problemsWith(keeping)).toEqual([]);
  expect(problemsWith(breaking)).toEqual([expect.stringContaining(`although ${objection}`)]);
});

const service = maker(resources.services);
const current = replicaSet({}, { availableReplicas: 1 }, of(deployment));
const slice = (port) => ({
  ...maker(resources.endpointslices)({}, {}, of(service)),
  ports: [{ port }],
  endpoints: [{ addresses: ['ip'] }],
});

test.each([
  ['runs beyond its deadline', 4, 5, (seconds) => [job({ activeDeadlineSeconds: 5 }, { startTime: ago(seconds) })]],
  [
    'has not ended with SuccessPolicy',
    '0',
    '1',
    (completedIndexes) => [
      job({ ...indexed, successPolicy: { rules: [{ succeededIndexes: '1' }] } }, { completedIndexes }),
    ],
  ],
  [
    'has not ended with MaxFailedIndexes',
    '0',
    '0,2',
    (failedIndexes) => [job({ ...indexed, maxFailedIndexes: 1 }, { failedIndexes })],
  ],
  ['has ended, and has active pods', {}, having('FailureTarget'), (status) => [job({}, status), jobPod()]],
  ['has the finalizer of a Job that is gone', [job()], [], (jobs) => [...jobs, jobPod(tracked)]],
  ['lists a as active', {}, having('Complete'), (status) => [cronJob({}, { active }), job({}, status)]],
  [
    'keeps more than 1 failed',
    'Complete',
    'Failed',
    (type) => [cronJob({ schedule: '* * * * *' }), run('a', 1, type), run('b', 2, type)],
  ],
  [
    'is paused, and not scaled',
    1,
    2,
    (replicas) => [deployment({ paused: true, replicas }), replicaSet({ replicas: 1 }, {}, of(deployment))],
  ],
  ['does not report that its progress deadline', 9, 11, (seconds) => [progress('ReplicaSetUpdated', seconds), current]],
  [
    'has a wrong condition Available',
    2,
    1,
    (availableReplicas) => [deployment({ replicas: 3 }, { availableReplicas, ...having('Available') }), current],
  ],
  [
    'keeps more than 0 old ReplicaSets',
    1,
    0,
    (revisionHistoryLimit) => [
      deployment({ revisionHistoryLimit }, { replicas: 1 }),
      current,
      replicaSet({ replicas: 0, template }, {}, of(deployment, 'old')),
    ],
  ],
  [
    'has owners that do not fit',
    'Retain',
    'Delete',
    (policy) => [retaining(policy), member(0, ready), claim({}, {}, { name: 'a-a-0' })],
  ],
  [
    'stays at 1 old pod',
    ready,
    {},
    (status) => [agent(), node('m'), node('n'), daemon('m', 'new'), daemon('n', 'old', status)],
  ],
  [
    'has status.desiredHealthy',
    2,
    1,
    (desiredHealthy) => [budget({ minAvailable: '50%' }, { expectedPods: 3, desiredHealthy })],
  ],
  [
    'has the endpoints',
    81,
    80,
    (port) => [
      service({ selector: { a: 'b' }, ports: [{ port: 80, targetPort: 81 }] }),
      node('n'),
      pod({ nodeName: 'n' }, { podIP: 'ip' }, { labels: { a: 'b' } }),
      slice(port),
    ],
  ],
])('a due action is open for an object that %s', (text, keeping, breaking, objectsWith) => {
  const dueActionsWith = (value) => {
    const moment = { ...historyOf(objectsWith(value)).stateAt(), nowMs };
    return [...workloadDueActions(moment), ...followerDueActions(moment)].filter((dueAction) =>
      dueAction.text.includes(text),
    );
  };
  expect(dueActionsWith(keeping)).toEqual([]);
  expect(dueActionsWith(breaking)).toHaveLength(1);
});
