import { join } from 'node:path';
import { expect, test } from 'vitest';
import { longTimersOf } from '../../harness/long-timers.ts';
import { fetchOfficial } from '../../harness/official-programs.ts';
import { testSeed } from '../../harness/seed.ts';
import { Recording } from '../recording.ts';
import { runScenarios } from './run.ts';
import { scenarios } from './scenarios/index.ts';

const recording = new Recording(join(import.meta.dirname, 'recorded.jsonl'));
const programs = recording.isLive ? await fetchOfficial() : undefined;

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

test('the official controllers and scheduler settle on the same objects', async () => {
  const reports: Record<string, string> = {};
  await runScenarios({
    programs,
    recording,
    seed: testSeed(),
    managerFlags: longTimersOf['controller-manager'],
    scenarios: Object.entries(scenarios).filter(([name]) => share.includes(name)),
    patience: { agreedMs: 0, differingMs: Number.POSITIVE_INFINITY, events: false },
    onReport: (name, report) => {
      reports[name] = report;
    },
  });
  await recording.save(programs, ['kube-controller-manager', 'kube-scheduler']);
  expect(reports).toEqual(Object.fromEntries(share.map((name) => [name, ''])));
});
