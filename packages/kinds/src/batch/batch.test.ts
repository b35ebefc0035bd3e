import type { CronJob, CronJobSpec, Job, JobSpec, JobStatus, PodTemplateSpec } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { created, createErrors, row, subresourceErrors, updateErrors } from '../testing/validation-cases.ts';
import { cronJobStrategy } from './cron-job.ts';
import { jobStrategy } from './job.ts';

const metadata = { name: 'once', namespace: 'default' };
const template: PodTemplateSpec = { spec: { containers: [{ name: 'c', image: 'i' }], restartPolicy: 'Never' } };

function job(change: Partial<JobSpec> = {}, status?: JobStatus): Job {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata,
    spec: { template, ...change },
    ...(status === undefined ? {} : { status }),
  };
}

function withPod(change: object): PodTemplateSpec {
  return { spec: { containers: [{ name: 'c', image: 'i' }], restartPolicy: 'Never', ...change } };
}

describe('creating a Job', () => {
  it('gives a Job without labels those of its pods, and leaves others alone', () => {
    const own = created(jobStrategy, job({})).metadata?.labels;
    expect(own).toMatchObject({ 'job-name': 'once' });
    const labelled = { ...job({}), metadata: { name: 'once', labels: { a: 'b' } } };
    expect(created(jobStrategy, labelled).metadata?.labels).toEqual({ a: 'b' });
  });

  it('generates a selector and the template labels for it', () => {
    const { spec } = created(jobStrategy, job());
    expect(spec?.selector).toEqual({ matchLabels: { 'batch.kubernetes.io/controller-uid': 'uid-1' } });
    expect(spec?.template.metadata?.labels).toEqual({
      'batch.kubernetes.io/controller-uid': 'uid-1',
      'batch.kubernetes.io/job-name': 'once',
      'controller-uid': 'uid-1',
      'job-name': 'once',
    });
  });

  const failurePolicy: JobSpec['podFailurePolicy'] = {
    rules: [
      { action: 'FailJob', onExitCodes: { containerName: 'c', operator: 'In', values: [1, 2] } },
      { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] },
    ],
  };
  const cases: readonly (readonly [string, Partial<JobSpec>, readonly string[]])[] = [
    ['a template', {}, []],
    ['indexes', { completionMode: 'Indexed', completions: 3, parallelism: 2, backoffLimitPerIndex: 1 }, []],
    ['a failure policy', { podFailurePolicy: failurePolicy }, []],
    [
      'a success policy',
      { completionMode: 'Indexed', completions: 5, successPolicy: { rules: [{ succeededIndexes: '0,2-4' }] } },
      [],
    ],
    [
      'pods that never end',
      { template: withPod({ restartPolicy: 'Always' }) },
      ['spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"'],
    ],
    [
      'less than nothing',
      { parallelism: -1 },
      ['spec.parallelism: Invalid value: -1: must be greater than or equal to 0'],
    ],
    [
      'indexes without a number',
      { completionMode: 'Indexed', parallelism: 2 },
      ['spec.completions: Required value: when completion mode is Indexed'],
    ],
    [
      'a limit for each of no indexes',
      { backoffLimitPerIndex: 1 },
      ['spec.backoffLimitPerIndex: Invalid value: 1: requires indexed completion mode'],
    ],
    [
      'generated labels with other values',
      { template: { ...template, metadata: { labels: { 'job-name': 'other' } } } },
      [
        'spec.template.metadata.labels[job-name]: Invalid value: {"job-name":"other","batch.kubernetes.io/job-name":"once","controller-uid":"uid-1","batch.kubernetes.io/controller-uid":"uid-1"}: must be \'once\'',
      ],
    ],
    [
      'a selector of its own that it may not have',
      { selector: { matchLabels: { a: 'b' } } },
      [
        'spec.selector: Invalid value: {"matchLabels":{"batch.kubernetes.io/controller-uid":"uid-1","a":"b"}}: `selector` not auto-generated',
        'spec.template.metadata.labels: Invalid value: {"job-name":"once","batch.kubernetes.io/job-name":"once","controller-uid":"uid-1","batch.kubernetes.io/controller-uid":"uid-1"}: `selector` does not match template `labels`',
      ],
    ],
    [
      'a policy for containers it does not have',
      {
        podFailurePolicy: {
          rules: [{ action: 'FailJob', onExitCodes: { containerName: 'x', operator: 'In', values: [0, 2, 1] } }],
        },
      },
      [
        'spec.podFailurePolicy.rules[0].onExitCodes.containerName: Invalid value: "x": must be one of the container or initContainer names in the pod template',
        'spec.podFailurePolicy.rules[0].onExitCodes.values[0]: Invalid value: 0: must not be 0 for the In operator',
        'spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: [0,2,1]: must be ordered',
      ],
    ],
    [
      'a policy for pods that restart themselves',
      { podFailurePolicy: failurePolicy, template: withPod({ restartPolicy: 'OnFailure' }) },
      [
        'spec.template.spec.restartPolicy: Invalid value: "OnFailure": only "Never" is supported when podFailurePolicy is specified',
      ],
    ],
    [
      'a name that is no manager',
      { managedBy: 'me' },
      ['spec.managedBy: Invalid value: "me": must be a domain-prefixed path (such as "acme.io/foo")'],
    ],
  ];
  it.each(cases)('with %s', (_name, change, expectedErrors) => {
    expect(createErrors(jobStrategy, job(change))).toEqual(expectedErrors);
  });
});

describe('updating a Job', () => {
  const old = created(jobStrategy, job({ completions: 2 }));
  const changed = (change: Partial<JobSpec>, of: Job = old): Job => ({
    ...of,
    spec: { ...of.spec, template, ...of.spec, ...change },
  });

  it('may change its parallelism and limits', () => {
    expect(
      updateErrors(jobStrategy, old, changed({ parallelism: 3, activeDeadlineSeconds: 5, suspend: true })),
    ).toEqual([]);
  });

  it('has an immutable template', () => {
    expect(updateErrors(jobStrategy, old, changed({ completions: 3 }))).toEqual([
      'spec.completions: Invalid value: 3: field is immutable',
    ]);
    const [refusal] = updateErrors(
      jobStrategy,
      old,
      changed({ template: { ...withPod({ nodeSelector: { a: 'b' } }), ...labelsOf(old) } }),
    );
    expect(refusal).toMatch(/^spec.template: Invalid value: .*: field is immutable$/);
  });

  it('may change completions only with parallelism, if Indexed', () => {
    const indexed = created(jobStrategy, job({ completionMode: 'Indexed', completions: 2, parallelism: 2 }));
    expect(updateErrors(jobStrategy, indexed, changed({ completions: 3, parallelism: 3 }, indexed))).toEqual([]);
    expect(updateErrors(jobStrategy, indexed, changed({ completions: 3 }, indexed))).toEqual([
      'spec.completions: Invalid value: 3: can only be modified in tandem with spec.parallelism',
    ]);
  });

  it('may change scheduling directives before it starts', () => {
    const suspended = created(jobStrategy, job({ suspend: true }));
    const next = changed({ template: { ...withPod({ nodeSelector: { a: 'b' } }), ...labelsOf(suspended) } }, suspended);
    expect(updateErrors(jobStrategy, suspended, next)).toEqual([]);
  });
});

describe('the status of a Job', () => {
  const now = '2026-01-01T00:00:00Z';
  const conditions = (...types: string[]): NonNullable<JobStatus['conditions']> =>
    types.map((type) => ({ type, status: 'True', lastTransitionTime: now }));
  const good = conditions('SuccessCriteriaMet', 'Complete');
  const end = { startTime: now, completionTime: now };
  const refused = 'status.conditions: Invalid value:';
  const cases: readonly (readonly [string, JobStatus, readonly string[]])[] = [
    ['a good end', { ...end, conditions: good, succeeded: 1 }, []],
    ['a bad end', { startTime: now, conditions: conditions('FailureTarget', 'Failed'), failed: 1 }, []],
    [
      'terminal conditions without interim ones',
      { ...end, conditions: conditions('Complete', 'Failed') },
      [
        `${refused} cannot set Complete=True and Failed=true conditions`,
        `${refused} cannot set Failed=True condition without the FailureTarget=true condition`,
        `${refused} cannot set Complete=True condition without the SuccessCriteriaMet=true condition`,
      ],
    ],
    [
      'pods after its end',
      { ...end, active: 1, terminating: 1, uncountedTerminatedPods: { failed: ['u'] }, conditions: good },
      [
        'status.active: Invalid value: 1: active>0 is invalid for finished job',
        'status.uncountedTerminatedPods: Invalid value: {"failed":["u"]}: must be empty for finished job',
        'status.terminating: Invalid value: 1: terminating>0 is invalid for finished job',
      ],
    ],
    [
      'an end without time',
      { startTime: now, conditions: good },
      ['status.completionTime: Required value: completionTime is required for Complete jobs'],
    ],
    [
      'indexes that it does not have',
      { completedIndexes: '0', failedIndexes: '', ready: 1 },
      [
        'status.completedIndexes: Invalid value: "0": cannot set non-empty completedIndexes when non-indexed completion mode',
        'status.failedIndexes: Invalid value: "": cannot set non-null failedIndexes when backoffLimitPerIndex is null',
        'status.ready: Invalid value: 1: cannot set more ready pods than active',
      ],
    ],
  ];
  const old = created(jobStrategy, job());
  it.each(cases)('with %s', (_name, status, expectedErrors) => {
    expect(subresourceErrors(jobStrategy, 'status', old, { ...old, status })).toEqual(expectedErrors);
  });

  it('gets a new start time when the Job is resumed, and only then', () => {
    const suspended = { ...old, status: { startTime: now, conditions: conditions('Suspended') } };
    const started = (status: string) => ({
      ...old,
      status: { startTime: '2026-01-02T00:00:00Z', conditions: [{ type: 'Suspended', status }] },
    });
    expect(subresourceErrors(jobStrategy, 'status', suspended, started('False'))).toEqual([]);
    expect(subresourceErrors(jobStrategy, 'status', suspended, started('True'))).toEqual([
      'status.startTime: Invalid value: "2026-01-02T00:00:00Z": field is immutable for unsuspended job once set',
    ]);
  });

  it('needs no start time to complete a suspended Job of zero completions', () => {
    const empty = created(jobStrategy, job({ suspend: true, completions: 0 }));
    const status = { completionTime: now, conditions: good };
    expect(subresourceErrors(jobStrategy, 'status', empty, { ...empty, status })).toEqual([]);
  });

  it('cannot revert terminal conditions or decrease counters', () => {
    const done = { ...old, status: { ...end, conditions: good, succeeded: 2, failed: 1 } };
    const next = { ...old, status: { ...end, completionTime: '2026-01-01T00:00:01Z', conditions: [], succeeded: 1 } };
    expect(subresourceErrors(jobStrategy, 'status', done, next)).toEqual([
      'status.completionTime: Invalid value: "2026-01-01T00:00:01Z": cannot set completionTime when there is no Complete=True condition',
      `${refused} cannot disable the terminal Complete=True condition`,
      'status.failed: Invalid value: 0: cannot decrease the failed counter',
      'status.succeeded: Invalid value: 1: cannot decrease the succeeded counter',
      'status.completionTime: Invalid value: "2026-01-01T00:00:01Z": field is immutable',
      `${refused} cannot disable the SuccessCriteriaMet=True condition`,
    ]);
  });

  it('cannot have an index both completed and failed', () => {
    const indexed = created(jobStrategy, job({ completionMode: 'Indexed', completions: 9, backoffLimitPerIndex: 1 }));
    const next = { ...indexed, status: { completedIndexes: '0-3,7', failedIndexes: '5,7' } };
    expect(subresourceErrors(jobStrategy, 'status', indexed, next)).toEqual([
      'status.failedIndexes: Invalid value: "5,7": failedIndexes and completedIndexes overlap at index: 7',
    ]);
  });

  it('prints its Table row', () => {
    const status = { startTime: '2026-01-02T03:00:00Z', succeeded: 1 };
    expect(row(jobStrategy, job({ parallelism: 3 }, status))).toMatchObject({
      Status: 'Running',
      Completions: '1/1 of 3',
      Duration: '4m5s',
    });
    const end = { ...status, completionTime: '2026-01-02T03:00:07Z', conditions: conditions('Complete') };
    expect(row(jobStrategy, job({ completions: 1 }, end))).toMatchObject({
      Status: 'Complete',
      Completions: '1/1',
      Duration: '7s',
    });
    expect(jobStrategy.fieldSelectors?.['status.successful']?.(job({}, status))).toBe('1');
  });
});

describe('a CronJob', () => {
  const cronJob = (change: Partial<CronJobSpec> = {}, name = 'nightly'): CronJob => ({
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name, namespace: 'default' },
    spec: { schedule: '0 3 * * *', jobTemplate: { spec: { template } }, ...change },
  });
  const cases: readonly (readonly [string, Partial<CronJobSpec>, readonly string[]])[] = [
    ['a schedule', {}, []],
    ['a time zone', { timeZone: 'Europe/Berlin' }, []],
    ['no schedule', { schedule: '' }, ['spec.schedule: Required value']],
    [
      'a bad schedule',
      { schedule: '61 * * * *' },
      ['spec.schedule: Invalid value: "61 * * * *": end of range (61) above maximum (59): 61'],
    ],
    [
      'a zone in its schedule',
      { schedule: 'TZ=UTC 0 * * * *' },
      [
        'spec.schedule: Invalid value: "TZ=UTC 0 * * * *": cannot use TZ or CRON_TZ in schedule, use timeZone field instead',
      ],
    ],
    [
      'an unknown time zone',
      { timeZone: 'Moon/Base' },
      ['spec.timeZone: Invalid value: "Moon/Base": unknown time zone Moon/Base'],
    ],
    [
      'the zone of some machine',
      { timeZone: 'Local' },
      [
        'spec.timeZone: Invalid value: "Local": timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones',
      ],
    ],
    [
      'an unknown policy',
      { concurrencyPolicy: 'Maybe' },
      ['spec.concurrencyPolicy: Unsupported value: "Maybe": supported values: "Allow", "Forbid", "Replace"'],
    ],
    [
      'a selector for its Jobs',
      { jobTemplate: { spec: { template, selector: { matchLabels: { a: 'b' } } } } },
      ['spec.jobTemplate.spec.selector: Invalid value: {"matchLabels":{"a":"b"}}: `selector` will be auto-generated'],
    ],
  ];
  it.each(cases)('with %s', (_name, change, expectedErrors) => {
    expect(createErrors(cronJobStrategy, cronJob(change))).toEqual(expectedErrors);
  });

  it('limits its name to 52 characters', () => {
    const name = 'n'.repeat(53);
    expect(createErrors(cronJobStrategy, cronJob({}, name))).toEqual([
      `metadata.name: Invalid value: "${name}": must be no more than 52 characters`,
    ]);
    expect(updateErrors(cronJobStrategy, cronJob({}, name), cronJob({ suspend: true }, name))).toEqual([]);
  });

  it('may keep TZ in its schedule, but not add it', () => {
    const zoned = { schedule: 'TZ=UTC 0 3 * * *' };
    const refusal = (detail: string): string => `spec.schedule: Invalid value: "${zoned.schedule}": ${detail}`;
    expect(createErrors(cronJobStrategy, cronJob(zoned))).toEqual([
      refusal('cannot use TZ or CRON_TZ in schedule, use timeZone field instead'),
    ]);
    expect(updateErrors(cronJobStrategy, cronJob(zoned), cronJob({ ...zoned, suspend: true }))).toEqual([]);
    expect(updateErrors(cronJobStrategy, cronJob(zoned), cronJob({ ...zoned, timeZone: 'Etc/UTC' }))).toEqual([
      refusal('cannot use both timeZone field and TZ or CRON_TZ in schedule'),
    ]);
  });

  it('prints its schedule', () => {
    const object = {
      ...cronJob({ suspend: false }),
      status: { active: [{}], lastScheduleTime: '2026-01-02T03:00:00Z' },
    };
    expect(row(cronJobStrategy, object)).toMatchObject({
      Schedule: '0 3 * * *',
      Timezone: '<none>',
      Suspend: 'False',
      Active: 1,
      'Last Schedule': '4m5s',
    });
  });
});

function labelsOf(of: Job): Pick<PodTemplateSpec, 'metadata'> {
  const metadata = of.spec?.template.metadata;
  return metadata === undefined ? {} : { metadata };
}
