import type { CronJob, CronJobSpec, CronJobStatus, Job, Stored } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import type { Owner } from '../../pods/ownership.ts';
import { asStored } from '../../testing/stored.ts';
import { type CronJobPlan, planCronJob, withActive } from './plan.ts';

const at = (text: string) => Date.parse(text);
const rfc3339 = (ms: number) => new Date(ms).toISOString().replace('.000Z', 'Z');

const owner: Owner = { apiVersion: 'batch/v1', kind: 'CronJob', name: 'c', namespace: 'ns', uid: 'u', deleting: false };
const cronJobOf = (spec: Partial<CronJobSpec> = {}, status: CronJobStatus = {}): CronJob => ({
  metadata: { name: 'c', namespace: 'ns', uid: 'u', creationTimestamp: '2025-01-01T00:00:00Z' },
  spec: { schedule: '*/5 * * * *', jobTemplate: { metadata: { labels: { a: 'b' } }, spec: { template: {} } }, ...spec },
  status,
});
const jobOf = (name: string, outcome?: string, startTime = '2025-01-01T00:00:00Z') =>
  asStored<Job>({
    metadata: { name, namespace: 'ns', uid: name },
    status: {
      startTime,
      ...(outcome && { conditions: [{ type: outcome, status: 'True' }], completionTime: '2025-01-01T00:03:00Z' }),
    },
  });
const plan = (cronJob: CronJob, now: string, jobs: readonly Stored<Job>[] = []): CronJobPlan =>
  planCronJob({ cronJob, owner, jobs, listed: jobs, nowMs: at(now), rfc3339 });
const reasons = (result: CronJobPlan) => result.events.map(({ reason }) => reason);
const active = [{ name: 'old', uid: 'old' }];

describe('planCronJob', () => {
  it('waits for the next start', () => {
    expect(plan(cronJobOf(), '2025-01-01T00:03:00Z')).toMatchObject({ create: undefined, requeueAfterMs: 120_100 });
  });
  it('starts a Job that is named after its time', () => {
    const result = plan(cronJobOf(), '2025-01-01T00:05:00Z');
    expect(result.create?.metadata).toMatchObject({
      name: `c-${at('2025-01-01T00:05:00Z') / 60_000}`,
      labels: { a: 'b' },
      annotations: { 'batch.kubernetes.io/cronjob-scheduled-timestamp': '2025-01-01T00:05:00Z' },
    });
    const status = withActive(result.status ?? {}, jobOf('new'), [], '2025-01-01T00:05:00Z');
    expect(status).toMatchObject({ lastScheduleTime: '2025-01-01T00:05:00Z', active: [{ name: 'new' }] });
    expect(plan(cronJobOf({}, status), '2025-01-01T00:05:10Z', [jobOf('new')]).create).toBeUndefined();
  });
  it('starts only the most recent missed run', () => {
    const result = plan(cronJobOf(), '2025-01-01T00:23:00Z');
    expect(result.scheduledMs).toBe(at('2025-01-01T00:20:00Z'));
    expect(reasons(result)).toEqual([]);
  });
  it.each([
    // The cluster was off from Monday to Sunday: not one Job for each working day, but one for Friday.
    ['0 9 * * 1-5', '2025-01-06T09:00:00Z', '2025-01-12T12:00:00Z', '2025-01-10T09:00:00Z'],
    ['* 9 * * *', '2025-01-06T09:00:00Z', '2025-01-12T08:00:00Z', '2025-01-11T09:59:00Z'],
    ['@every 7m', '2025-01-06T09:00:00Z', '2025-01-06T09:30:00Z', '2025-01-06T09:28:00Z'],
  ])('%s, last at %s: at %s catches up on %s', (schedule, lastScheduleTime, now, expected) => {
    const { scheduledMs } = plan(cronJobOf({ schedule }, { lastScheduleTime }), now);
    expect(rfc3339(scheduledMs ?? 0)).toBe(expected);
    expect(plan(cronJobOf({ schedule }, { lastScheduleTime: expected }), now).create).toBeUndefined();
  });
  it('warns when very many were missed', () => {
    const result = plan(cronJobOf(), '2025-01-02T00:00:00Z');
    expect([result.scheduledMs, reasons(result)]).toEqual([at('2025-01-02T00:00:00Z'), ['TooManyMissedTimes']]);
  });
  it.each([
    ['the deadline has passed', { startingDeadlineSeconds: 10, schedule: '0 0 1 1 *' }, {}, []],
    ['it is suspended', { suspend: true }, {}, []],
    ['the previous one runs', { concurrencyPolicy: 'Forbid' }, { active }, ['JobAlreadyActive']],
    ['the schedule makes no sense', { schedule: 'often' }, {}, ['UnparseableSchedule']],
    ['the schedule never fires', { schedule: '0 0 31 2 *' }, {}, ['InvalidSchedule']],
    ['the time zone does not exist', { timeZone: 'Mars/Olympus' }, {}, ['UnknownTimeZone']],
  ] as const)('starts nothing when %s', (_, spec, status, expected) => {
    const result = plan(cronJobOf(spec, status), '2025-01-01T00:05:00Z', 'active' in status ? [jobOf('old')] : []);
    expect(result.create).toBeUndefined();
    expect(reasons(result)).toEqual(expected);
  });
  it('replaces the running Job under the Replace policy', () => {
    const result = plan(cronJobOf({ concurrencyPolicy: 'Replace' }, { active }), '2025-01-01T00:05:00Z', [
      jobOf('old'),
    ]);
    expect([result.replace.length, result.create !== undefined]).toEqual([1, true]);
  });
  it.each(['Replace', 'Forbid'])(
    'with %s, neither deletes nor waits for a manually created Job',
    (concurrencyPolicy) => {
      const result = plan(cronJobOf({ concurrencyPolicy }), '2025-01-01T00:05:00Z', [jobOf('by-hand')]);
      expect(result).toMatchObject({ replace: [], create: { kind: 'Job' } });
      expect([result.status, reasons(result)]).toEqual([{}, ['UnexpectedJob']]);
    },
  );
  it('repeats a start that the status does not record', () => {
    const name = `c-${at('2025-01-01T00:05:00Z') / 60_000}`;
    expect(plan(cronJobOf(), '2025-01-01T00:05:10Z', [jobOf(name)]).create?.metadata?.name).toBe(name);
  });
  it.each([{}, { startingDeadlineSeconds: 60 }])('counts @every from the last start, with %o', (spec) => {
    const cronJob = cronJobOf({ schedule: '@every 1.5h', ...spec });
    expect(plan(cronJob, '2025-01-01T01:29:00Z')).toMatchObject({ create: undefined, requeueAfterMs: 60_100 });
    expect(plan(cronJob, '2025-01-01T01:30:01Z').scheduledMs).toBe(at('2025-01-01T01:30:00Z'));
  });
  it.each([
    ['Asia/Kolkata', '2025-01-01T05:35:00+05:30'],
    ['America/New_York', '2024-12-31T19:05:00-05:00'],
  ])('records the scheduled time in the zone %s', (timeZone, expected) => {
    const { create } = plan(cronJobOf({ timeZone }), '2025-01-01T00:05:00Z');
    expect(Object.values(create?.metadata?.annotations ?? {})).toEqual([expected]);
  });
  it('drops finished and missing Jobs from the status', () => {
    const done = plan(cronJobOf({}, { active }), '2025-01-01T00:04:00Z', [jobOf('old', 'Complete')]);
    expect([done.status, reasons(done)]).toEqual([{ lastSuccessfulTime: '2025-01-01T00:03:00Z' }, ['SawCompletedJob']]);
    const gone = plan(cronJobOf({}, { active }), '2025-01-01T00:04:00Z');
    expect([gone.status, reasons(gone)]).toEqual([{}, ['MissingJob']]);
  });
  it('deletes finished Jobs beyond the history limits', () => {
    const jobs = [1, 2, 3].map((day) => jobOf(`j${day}`, 'Complete', `2025-01-0${day}T00:00:00Z`));
    const result = plan(cronJobOf({ successfulJobsHistoryLimit: 1 }), '2025-01-01T00:04:00Z', [
      ...jobs,
      jobOf('f', 'Failed'),
    ]);
    expect(result.deleteFinished.map(({ metadata }) => metadata?.name)).toEqual(['j1', 'j2']);
  });
  it('orders the history by start and then by name, with Jobs that never started last', () => {
    const [b, a, never] = ['b', 'a', 'never'].map((name) => jobOf(name, 'Complete', '2025-01-02T00:00:00Z'));
    const jobs = [{ ...never, status: { ...never.status, startTime: undefined } }, b, a];
    const result = plan(cronJobOf({ successfulJobsHistoryLimit: 1 }), '2025-01-01T00:04:00Z', jobs);
    expect(result.deleteFinished.map(({ metadata }) => metadata?.name)).toEqual(['a', 'b']);
  });
});
