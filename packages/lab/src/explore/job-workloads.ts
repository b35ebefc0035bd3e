import type { ApiObject, JobSpec } from '@wherry/api';
import { apiObject, sleeper, template } from './objects.ts';
import { apply, recreate, run, type User, type Workload, withPod } from './user.ts';

const failing = template('job', 'fails', { restartPolicy: 'Never', containers: [sleeper('never')] });
const endless = template('job', 'ready', { restartPolicy: 'Never', containers: [sleeper('inf')] });

/** Pods that do not all end alike. */
function scripted(script: string): JobSpec['template'] {
  const containers = [{ name: 'app', image: 'busybox', command: ['sh', '-c', script] }];
  return { spec: { restartPolicy: 'Never', terminationGracePeriodSeconds: 1, containers } };
}

function jobSpec({ script }: User, app = 'job'): JobSpec {
  const containers = [sleeper(`${script.between(1, 3)}`)];
  return {
    completions: script.between(1, 4),
    parallelism: script.between(1, 3),
    backoffLimit: 3,
    template: template(app, 'succeeds', { restartPolicy: 'Never', containers }),
  };
}

/** @returns its name */
function job(user: User, spec: JobSpec): string {
  const name = `job-${user.script.lines.length}`;
  apply(user, apiObject('batch/v1', 'Job', { name }, { spec }));
  return name;
}

function cronJob(user: User, concurrencyPolicy = user.script.pick('Allow', 'Forbid', 'Replace')): ApiObject {
  const { script } = user;
  const brief = script.pick({ ...jobSpec(user), completions: 1 }, { template: failing, backoffLimit: 0 });
  // The policy matters only if a Job outlasts the minute.
  const isEndless = concurrencyPolicy !== 'Allow' && script.happens(0.8);
  const spec = {
    schedule: '* * * * *',
    concurrencyPolicy,
    successfulJobsHistoryLimit: script.between(0, 1),
    failedJobsHistoryLimit: script.between(0, 1),
    jobTemplate: { spec: isEndless ? { template: endless } : brief },
  };
  return apiObject('batch/v1', 'CronJob', { name: concurrencyPolicy.toLowerCase() }, { spec });
}

const suspendedCronJob = apiObject(
  'batch/v1',
  'CronJob',
  { name: 'late' },
  {
    spec: {
      schedule: '* * * * *',
      suspend: true,
      startingDeadlineSeconds: 10,
      jobTemplate: { spec: { template: failing, backoffLimit: 0 } },
    },
  },
);

function suspend(user: User, what: string, value: boolean): void {
  user.script.wait(100, 3_000);
  run(user, `patch ${what} -p '{"spec":{"suspend":${value}}}'`);
}

export const jobs: Workload = {
  resources: ['pods', 'jobs', 'cronjobs'],
  controllers: ['job-controller', 'cronjob-controller', 'ttl-after-finished-controller'],
  objects: (user) => [cronJob(user, 'Allow'), cronJob(user, 'Forbid'), cronJob(user, 'Replace'), suspendedCronJob],
  moves: {
    'run a Job'(user) {
      // The last pod runs alone, although there is room for two.
      for (const completionMode of ['NonIndexed', 'Indexed']) {
        job(user, { ...jobSpec(user), completionMode, completions: 3, parallelism: 2 });
      }
    },
    'run a Job with a TTL': (user) =>
      job(user, { ...jobSpec(user), ttlSecondsAfterFinished: user.script.between(0, 8) }),
    'run a Job without completions'(user) {
      const name = job(user, { parallelism: 1, template: scripted('sleep 3') });
      user.script.wait(1_000, 2_500);
      run(user, `patch job ${name} -p '{"spec":{"parallelism":2}}'`);
    },
    'lower the parallelism of a Job'(user) {
      const completionMode = user.script.pick('NonIndexed', 'Indexed');
      const name = job(user, { ...jobSpec(user), completionMode, completions: 2, parallelism: 2 });
      user.script.wait(200, 1_000);
      run(user, `patch job ${name} -p '{"spec":{"parallelism":1}}'`);
    },
    'run a Job that fails'(user) {
      job(user, { template: failing, backoffLimit: 1 });
      job(user, {
        template: template('job', 'restarts', { restartPolicy: 'OnFailure', containers: [sleeper('never')] }),
        backoffLimit: 1,
      });
    },
    'run Jobs with policies for failure and success'(user) {
      const { script } = user;
      // Only the first index succeeds.
      const indexed = {
        completionMode: 'Indexed',
        completions: 3,
        parallelism: 3,
        template: scripted('sleep $JOB_COMPLETION_INDEX; exit $JOB_COMPLETION_INDEX'),
      };
      const on = (code: number, action: string) => ({ action, onExitCodes: { operator: 'In', values: [code] } });
      job(user, {
        ...indexed,
        backoffLimitPerIndex: 1,
        maxFailedIndexes: script.between(1, 2),
        podFailurePolicy: { rules: [on(2, 'FailIndex')] },
      });
      job(user, {
        ...indexed,
        ...script.pick<Partial<JobSpec>>(
          { backoffLimit: 0, podFailurePolicy: { rules: [on(1, 'Ignore'), on(2, 'FailJob')] } },
          { backoffLimit: 2, successPolicy: { rules: [{ succeededIndexes: '0-1', succeededCount: 1 }] } },
        ),
      });
    },
    'suspend a Job'(user) {
      const names = [job(user, jobSpec(user)), job(user, { template: endless, activeDeadlineSeconds: 6 })];
      for (const value of [true, false]) {
        for (const name of names) {
          suspend(user, `job ${name}`, value);
        }
      }
    },
    'delete a pod of a Job'(user) {
      const app = `job-${user.script.lines.length}`;
      job(user, { ...jobSpec(user, app), podReplacementPolicy: user.script.pick('Failed', 'TerminatingOrFailed') });
      user.script.wait(200, 2_000);
      withPod(user, app, (name) => `delete pod ${name} --wait=false`);
    },
    'delete a Job that runs'(user) {
      const name = job(user, jobSpec(user));
      user.script.wait(0, 2_000);
      recreate(user, apiObject('batch/v1', 'Job', { name }, { spec: { ...jobSpec(user), completions: 1 } }));
    },
    'change a CronJob'(user) {
      apply(user, cronJob(user));
      for (const value of [false, true]) {
        suspend(user, 'cronjob late', value);
      }
    },
  },
};
