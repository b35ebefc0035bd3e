import { expect, test } from 'vitest';
import { flagProblem } from './flag-problem.ts';

test.each([
  ['kubeApiserverArg', 'default-unreachable-toleration-seconds=5m'],
  ['kubeControllerManagerArg', '--node-monitor-grace-period=90'],
  ['kubeSchedulerArg', 'leader-elect-renew-deadline=10'],
  ['etcdArg', 'election-timeout=1s'],
])('in %s, %s is refused with its flag', (key, given) => {
  expect(flagProblem({ [key]: [given] })).toContain(given.split('=')[0]);
});

test('a right value, and a flag that only a real daemon may know, pass', () => {
  expect(flagProblem({ kubeSchedulerArg: ['leader-elect-renew-deadline=10s', 'v=4', 'profiling-'] })).toBeUndefined();
});
