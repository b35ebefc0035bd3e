import { changeScenarios } from '../../changes.ts';
import { claimSpec, containers, object, pod, template, workload } from '../manifests.ts';
import {
  annotations,
  apart,
  brief,
  created,
  deleted,
  deletedEveryWay,
  each,
  fields,
  labels,
  last,
  reowned,
  specs,
  states,
  statuses,
  stranger,
} from './edits.ts';

const templates = each(
  { spec: containers('ready:2') },
  { metadata: { labels: { tier: 'front' } } },
  { metadata: { annotations: { note: 'a' } } },
);
/** Of a pod that a controller made. */
const podChanges = (target: string) => [
  ...labels(target, { app: each(null, 'other'), extra: 'a' }),
  ...reowned(target, { isAdoptable: true }),
  ...states(target, 'unready', 'exit-0', 'exit-1'),
  ...deleted(target, 'Held'),
];

const replicated = (kind: string) => () => ({
  objects: [[stranger, workload(kind, 'web', { replicas: 2 })]],
  until: [`${kind} web:status.readyReplicas=2`],
  changes: [
    ...specs(`${kind}/web`, {
      replicas: each(0, 3),
      minReadySeconds: 3600,
      template: templates,
    }),
    ...statuses(`${kind}/web`, { replicas: 7, conditions: [{ type: 'ReplicaFailure', status: 'True' }] }),
    ...deletedEveryWay(`${kind}/web`),
    ...podChanges('Pod/web-*'),
    ...created(pod('stray', 'web', containers('pending'))),
  ],
});

const deployment = () => ({
  objects: [[stranger, workload('Deployment', 'web', { replicas: 2 }, { annotations: { note: 'a' } })]],
  until: ['Deployment web:status.availableReplicas=2'],
  changes: [
    ...specs('Deployment/web', {
      replicas: each(0, 3),
      paused: true,
      minReadySeconds: 1,
      revisionHistoryLimit: 0,
      progressDeadlineSeconds: each(3000, 2 ** 31 - 1),
      strategy: each({ type: 'Recreate', rollingUpdate: null }, { rollingUpdate: { maxSurge: 3, maxUnavailable: 1 } }),
      template: templates,
    }),
    ...annotations('Deployment/web', { note: each(null, 'b'), 'deployment.kubernetes.io/revision': each(null, '9') }),
    ...labels('Deployment/web', { extra: 'a' }),
    ...statuses('Deployment/web', { replicas: 7, conditions: null, collisionCount: 3 }),
    ...deletedEveryWay('Deployment/web'),
    ...specs('ReplicaSet/web-*', { replicas: each(0, 4), minReadySeconds: 1 }),
    ...annotations('ReplicaSet/web-*', {
      note: 'c',
      'deployment.kubernetes.io/revision': each(null, '9'),
      'deployment.kubernetes.io/desired-replicas': each(null, '5'),
      'deployment.kubernetes.io/max-replicas': '1',
    }),
    ...apart(annotations('ReplicaSet/web-*', { 'deployment.kubernetes.io/revision': 'x' }), 'revision'),
    ...labels('ReplicaSet/web-*', { extra: 'a' }),
    ...deleted('ReplicaSet/web-*', 'Orphan'),
    ...reowned('ReplicaSet/web-*').filter((_, index) => index !== 1),
    ...states('Pod/web-*', 'unready'),
    ...labels('Pod/web-*', { 'pod-template-hash': null }),
  ],
});

const statefulSet = () => ({
  objects: [
    [
      stranger,
      workload('StatefulSet', 'web', {
        replicas: 2,
        serviceName: 'web',
        template: template('web', 'ready:1', { nodeName: 'shared' }),
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec('1Gi') }],
        persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' },
      }),
    ],
  ],
  until: ['StatefulSet web:status.readyReplicas=2'],
  changes: [
    ...specs('StatefulSet/web', {
      replicas: each(0, 3),
      revisionHistoryLimit: 0,
      ordinals: { start: 1 },
      updateStrategy: each({ type: 'OnDelete', rollingUpdate: null }, { rollingUpdate: { partition: 1 } }),
      persistentVolumeClaimRetentionPolicy: each({ whenDeleted: 'Retain' }, { whenScaled: 'Delete' }),
      template: { spec: containers('ready:2') },
    }),
    ...annotations('StatefulSet/web', { note: 'a' }),
    ...statuses('StatefulSet/web', { replicas: 7, currentRevision: 'absent' }),
    ...deletedEveryWay('StatefulSet/web'),
    ...brief([...specs('StatefulSet/web', { minReadySeconds: 3600 }), ...podChanges('Pod/web-0')]),
    ...labels('Pod/web-1', {
      'statefulset.kubernetes.io/pod-name': each(null, 'other'),
      'apps.kubernetes.io/pod-index': '7',
      'controller-revision-hash': 'other',
    }),
    ...created(pod('web-5', 'web', { nodeName: 'shared' }), pod('web-x', 'web')),
    ...deleted('ControllerRevision/web-*'),
    ...labels('ControllerRevision/web-*', { extra: 'a' }),
    ...fields('ControllerRevision/web-*', { revision: 7, metadata: { ownerReferences: null } }),
    ...apart(reowned('PersistentVolumeClaim/data-web-1'), 'no-owner', 'other-owner', 'absent-owner'),
    ...deleted('PersistentVolumeClaim/data-web-1'),
  ],
});

const jobTemplate = (image: string) => template('work', image, { restartPolicy: 'Never' });
/** The first back-off after a failed pod, and some time for the replacement. */
const BACKOFF_MS = 12_000;

const job = (spec: object) => () => ({
  objects: [[stranger, object('Job', 'work', { spec: { parallelism: 2, template: jobTemplate('ready'), ...spec } })]],
  until: ['Job work:status.ready=2'],
  changes: [
    ...specs('Job/work', {
      parallelism: each(0, 3),
      suspend: true,
      backoffLimit: 0,
      activeDeadlineSeconds: each(1, 3600),
      ttlSecondsAfterFinished: 0,
    }),
    ...('completionMode' in spec
      ? fields('Job/work', { spec: each({ parallelism: 1, completions: 1 }, { parallelism: 5, completions: 5 }) })
      : []),
    ...labels('Job/work', { extra: 'a' }),
    ...statuses('Job/work', { active: 7 }),
    ...deleted('Job/work', 'Orphan', 'Held'),
    ...states('Pod/work-*', 'unready', 'exit-0'),
    ...last([
      ...labels('Pod/work-*', { 'batch.kubernetes.io/controller-uid': null }),
      ...annotations('Pod/work-*', { 'batch.kubernetes.io/job-completion-index': '9' }),
      ...fields('Pod/work-*', { metadata: { finalizers: null } }),
      ...reowned('Pod/work-*').slice(0, 2),
    ]),
    ...last([...states('Pod/work-*', 'exit-1'), ...deleted('Pod/work-*')], BACKOFF_MS),
  ],
});

const finishedJob = () => ({
  objects: [[stranger, object('Job', 'work', { spec: { template: jobTemplate('exit-0') } })]],
  until: ['Job work:status.conditions.Complete.status=True'],
  changes: [
    ...specs('Job/work', { parallelism: 3, suspend: true, ttlSecondsAfterFinished: each(0, 3600) }),
    ...fields('Pod/work-*', { metadata: { finalizers: ['batch.kubernetes.io/job-tracking'] } }),
    ...deleted('Pod/work-*'),
    ...reowned('Pod/work-*'),
  ],
});

const lastYear = { lastScheduleTime: `${new Date().getUTCFullYear() - 1}-06-01T00:00:00Z` };

const cronJob = () => {
  const cron = (name: string, image: string, spec = {}) => {
    const jobs = { jobTemplate: { spec: { template: jobTemplate(image) } } };
    return object('CronJob', name, {
      spec: { schedule: '@yearly', timeZone: 'UTC', ...jobs, ...spec },
      status: lastYear,
    });
  };
  return {
    objects: [[stranger, cron('runs', 'ready'), cron('done', 'exit-0'), cron('waits', 'ready', { suspend: true })]],
    until: ['CronJob runs:status.active.0.kind=Job', 'CronJob done:status.lastSuccessfulTime=<time>'],
    changes: [
      ...specs('CronJob/runs', { suspend: true, concurrencyPolicy: each('Forbid', 'Replace') }),
      ...last(specs('CronJob/runs', { schedule: '@daily', timeZone: 'America/Lima' })),
      ...specs('CronJob/done', { successfulJobsHistoryLimit: 0, jobTemplate: { metadata: { labels: { a: 'b' } } } }),
      ...specs('CronJob/waits', { suspend: false, startingDeadlineSeconds: 1 }),
      ...statuses('CronJob/runs', { active: null }),
      ...statuses('CronJob/done', { lastSuccessfulTime: null }),
      ...deleted('CronJob/runs', 'Orphan', 'Held'),
      ...deleted('Job/runs-*', 'Held'),
      ...deleted('Job/done-*'),
      ...reowned('Job/runs-*'),
      ...specs('Job/runs-*', { suspend: true, activeDeadlineSeconds: 1 }),
      ...states('Pod/runs-*', 'exit-0'),
    ],
  };
};

export const workloadChanges = {
  ...changeScenarios('replicaset', replicated('ReplicaSet')),
  ...changeScenarios('replicationcontroller', replicated('ReplicationController')),
  ...changeScenarios('deployment', deployment),
  ...changeScenarios('statefulset', statefulSet),
  ...changeScenarios('job', job({ completions: 4 })),
  ...changeScenarios('indexed-job', job({ completions: 4, completionMode: 'Indexed' })),
  ...changeScenarios('finished-job', finishedJob),
  ...changeScenarios('cronjob', cronJob),
};
