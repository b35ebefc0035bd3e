import type { Play, Scenario } from '../play.ts';
import { held, object, slowStop, template } from './manifests.ts';

const jobSpec = (image: string, spec: object = {}, podSpec = {}, metadata = {}) => ({
  template: template('job', image, { restartPolicy: 'Never', ...podSpec }, metadata),
  ...spec,
});
const job = (name: string, ...args: Parameters<typeof jobSpec>) => object('Job', name, { spec: jobSpec(...args) });
const indexed = (completions: number) => ({ completionMode: 'Indexed', completions, parallelism: completions });
const onExit = (action: string, ...values: number[]) => ({
  podFailurePolicy: { rules: [{ action, onExitCodes: { operator: 'In', values } }] },
});
const ended = (name: string, type: string) => `Job ${name}:status.conditions.${type}.status=True`;

async function patchEach(p: Play, target: string, ...specs: object[]): Promise<void> {
  for (const spec of specs) {
    await p.patch(target, { spec });
    await p.settle();
  }
}

export const jobs: Record<string, Scenario> = {
  'job-complete': {
    async play(p) {
      await p.create(job('plain', 'exit-0', { completions: 3, parallelism: 2 }), job('index', 'exit-0', indexed(2)));
      await p.settle(ended('plain', 'Complete'), ended('index', 'Complete'));
    },
  },
  'job-corners': {
    async play(p) {
      await p.create(
        job('none', 'ready', { completions: 0 }),
        job('idle', 'ready', { parallelism: 0 }),
        job('other', 'ready', { managedBy: 'example.com/queue' }),
        job('a'.repeat(61), 'exit-0', indexed(2)),
        job('b'.repeat(63), 'exit-0'),
        job('with.dots', 'exit-0'),
        job('refused', 'ready', {}, { serviceAccountName: 'absent' }),
        job('own-index', 'ready', indexed(1), {
          hostname: 'given',
          initContainers: [{ name: 'init', image: 'x', env: [{ name: 'JOB_COMPLETION_INDEX', value: '7' }] }],
        }),
      );
      await p.settle(ended('with.dots', 'Complete'));
    },
  },
  'job-failures': {
    async play(p) {
      await p.create(
        job('limit', 'exit-1', { backoffLimit: 0 }),
        job('policy', 'exit-42', onExit('FailJob', 42)),
        job('restarts', 'crashing', { backoffLimit: 2 }, { restartPolicy: 'OnFailure' }),
        job('deadline', 'ready', { activeDeadlineSeconds: 5, parallelism: 2 }),
        job('retry', 'exit-1', { backoffLimit: 1 }),
      );
      await p.settle(ended('deadline', 'Failed'), ended('retry', 'Failed'));
    },
  },
  'job-per-index': {
    async play(p) {
      const spec = { ...indexed(4), backoffLimitPerIndex: 0, ...onExit('FailIndex', 42) };
      await p.create(job('all', 'ready', spec), job('max', 'ready', { ...spec, maxFailedIndexes: 1 }));
      await p.settle();
      for (const state of ['exit-42', 'exit-0', 'exit-1', 'exit-0']) {
        await p.setPods(/^all/, 1, state);
        await p.setPods(/^max/, 1, state);
        await p.settle();
      }
    },
  },
  'job-success-policy': {
    async play(p) {
      const policy = (...rules: object[]) => ({ ...indexed(3), successPolicy: { rules } });
      await p.create(
        job('leader', 'ready', policy({ succeededIndexes: '2' }, { succeededIndexes: '0' })),
        job('slow', 'ready', policy({ succeededCount: 1 }), {}, slowStop),
        job('queue', 'ready', { parallelism: 2 }),
      );
      await p.settle();
      for (const names of [/^leader/, /^slow/, /^queue/]) {
        await p.setPods(names, 1, 'exit-0');
      }
      await p.settle(ended('leader', 'Complete'));
      await p.setPods(/^queue/, 1, 'exit-1');
      await p.settle(ended('queue', 'Complete'));
    },
  },
  'job-suspend': {
    async play(p) {
      await p.create(job('work', 'ready', { suspend: true, parallelism: 2, completions: 4 }));
      await p.settle();
      await patchEach(
        p,
        'Job/work',
        { suspend: false },
        { parallelism: 3 },
        { parallelism: 1 },
        { suspend: true },
        { suspend: false },
      );
    },
  },
  'job-elastic': {
    async play(p) {
      await p.create(job('work', 'ready', indexed(4)));
      await p.settle();
      await p.setPods(/^work-[03]/, 2, 'exit-0');
      await p.settle();
      await patchEach(p, 'Job/work', indexed(2), indexed(4), indexed(1));
    },
  },
  'job-terminating': {
    async play(p) {
      await p.create(
        job('waits', 'ready', { podReplacementPolicy: 'Failed' }, {}, slowStop),
        job('fails', 'ready', { backoffLimit: 0 }, {}, slowStop),
        job('orphans', 'ready'),
        job('deleted', 'ready', {}, {}, held),
      );
      await p.settle();
      await p.changePods(/^(waits|fails)/, 2);
      await p.delete('Job/orphans', { propagationPolicy: 'Orphan' });
      await p.delete('Job/deleted');
      await p.settle('Job orphans');
    },
  },
  'job-ttl': {
    async play(p) {
      await p.create(
        job('gone', 'exit-0', { ttlSecondsAfterFinished: 0 }),
        job('kept', 'exit-0', { ttlSecondsAfterFinished: 3600 }),
        object('Job', 'held', { spec: jobSpec('exit-1', { ttlSecondsAfterFinished: 1, backoffLimit: 0 }) }, held),
      );
      await p.settle('Job gone', 'Job held:metadata.deletionGracePeriodSeconds=0');
    },
  },
  'cronjob-missed': {
    async play(p) {
      const cronJob = (name: string, image: string, spec: object = {}) => {
        const metadata = { labels: { team: 'a' }, annotations: { note: 'b' } };
        const jobTemplate = { metadata, spec: jobSpec(image, { backoffLimit: 0 }) };
        const status = { lastScheduleTime: `${new Date().getUTCFullYear() - 1}-06-01T00:00:00Z` };
        return object('CronJob', name, {
          spec: { schedule: '@yearly', timeZone: 'UTC', jobTemplate, ...spec },
          status,
        });
      };
      await p.create(
        cronJob('runs', 'ready'),
        cronJob('late', 'ready', { startingDeadlineSeconds: 1 }),
        cronJob('suspended', 'ready', { suspend: true }),
        cronJob('forgets', 'ready', { failedJobsHistoryLimit: 0 }),
        cronJob('never', 'ready', { schedule: '0 0 31 2 *' }),
      );
      await p.settle('CronJob runs:status.active.0.kind=Job');
      await p.setPods(/^runs/, 1, 'exit-0');
      await p.setPods(/^forgets/, 1, 'exit-1');
      await p.settle('CronJob runs:status.active=undefined', 'CronJob forgets:status.active=undefined');
    },
  },
  'job-ignored-failure': {
    async play(p) {
      await p.create(job('work', 'exit-42', onExit('Ignore', 42)));
      await p.settle('Pod work-* #1:status.phase=Failed');
      await p.patch('Job/work', { spec: { suspend: true } });
      await p.settle();
    },
  },
  'job-surplus': {
    async play(p) {
      const idle = job('counted', 'ready', { parallelism: 0, completions: 1 });
      await p.create(idle, job('suspended', 'ready', { suspend: true, completions: 0 }));
      await p.settle();
      await p.patch('Job/counted/status', { status: { succeeded: 2 } });
      await p.settle(ended('counted', 'Complete'));
    },
  },
};
