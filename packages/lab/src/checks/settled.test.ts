import { expect, it } from 'vitest';
import { unmetSpecs } from './settled.ts';

// Upstream: syncJob in pkg/controller/job/job_controller.go.
it.each([
  ['as many successes as completions', { completions: 2 }, 2, []],
  ['one more, after a lost response', { completions: 2 }, 3, []],
  ['no completions, and three pods that succeeded', { parallelism: 3 }, 3, []],
  [
    'a success policy that needs one index',
    { completions: 3, successPolicy: { rules: [{ succeededCount: 1 }] } },
    1,
    [],
  ],
  ['too few successes', { completions: 2 }, 1, ['Job default/j succeeded 1 time, not 2']],
])('a complete Job with %s', (_, spec, succeeded, unmet) => {
  const status = { succeeded, conditions: [{ type: 'Complete', status: 'True' }] };
  const job = { kind: 'Job', metadata: { namespace: 'default', name: 'j' }, spec, status };
  expect(unmetSpecs({ list: (kind) => (kind === 'Job' ? [job] : []), get: () => undefined })).toEqual(unmet);
});
