import { expect, test } from 'vitest';
import { longTimersOf } from '../../harness/long-timers.ts';
import { testSeed } from '../../harness/seed.ts';
import { officialPrograms, runScenarios } from './run.ts';
import { scenarios } from './scenarios/index.ts';

const programs = await officialPrograms();

/**
 * Each of their steps names the state to reach, and that state does not depend on the order of events. No Job is among
 * them: with a lagging cache the official controller can start a pod too many.
 */
const share = [
  'deployment-new',
  'statefulset-new',
  'daemonset-new',
  'service-new',
  'role-aggregation',
  'scheduler-gates',
];

test.skipIf(programs === undefined)('the official controllers and scheduler settle on the same objects', async () => {
  const reports: Record<string, string> = {};
  await runScenarios({
    programs: programs ?? '',
    seed: testSeed(),
    managerFlags: longTimersOf['controller-manager'],
    scenarios: Object.entries(scenarios).filter(([name]) => share.includes(name)),
    patience: { agreedMs: 0, differingMs: Number.POSITIVE_INFINITY, events: false },
    onReport: (name, report) => {
      reports[name] = report;
    },
  });
  expect(reports).toEqual(Object.fromEntries(share.map((name) => [name, ''])));
});
