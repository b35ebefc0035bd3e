import { expect, test } from 'vitest';
import { CHANGED } from '../daemons/plan.ts';
import { describeActions } from './describe-actions.ts';

const before = { profile: 'upstream' };
const times = (count, kind, why) =>
  Array.from({ length: count }, (_, index) => ({ kind, why, running: { record: { spec: { name: `d${index}` } } } }));

test.each([
  [[], {}, ['everything runs already']],
  [times(1, 'start'), {}, ['1 daemon started']],
  [times(15, 'replace', CHANGED), { failures: 'mitigated' }, ['restarted 15 daemons with --failures mitigated']],
  [times(2, 'replace', CHANGED), { profile: 'fast' }, ['restarted d0, d1 with --profile fast']],
  [
    [...times(2, 'start'), ...times(4, 'replace', CHANGED), ...times(1, 'resume', 'paused')],
    {},
    ['2 daemons started', `restarted 4 daemons: ${CHANGED}`, 'resumed d0: paused'],
  ],
])('up describes its actions, case %$', (actions, change, lines) => {
  expect(describeActions({ actions, before, config: { ...before, ...change } })).toEqual(lines);
});
