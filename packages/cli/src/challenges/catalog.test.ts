import { join } from 'node:path';
import { allSteps } from '@wherry/lab';
import { expect, test } from 'vitest';
import { allChallenges } from './catalog.ts';

const challenges = allChallenges({ root: join(import.meta.dirname, '../../../..') });

test('there are twelve challenges, easiest first', () => {
  expect(challenges.map(({ difficulty }) => difficulty).join()).toMatch(/^(easy,)+(medium,)+(hard,?)+$/);
  expect(challenges).toHaveLength(12);
});

const causes =
  /selector|targetPort|scheduler|quota|class|budget|RBAC|\brole|APIService|webhook|\blease|leader|controller|certificate|expire|alarm|NOSPACE|quorum|member/i;

test.each(challenges)('$name names its cause only in hints and solution', ({ name, title, complaint, ...rest }) => {
  expect([name, title, complaint, ...rest.check.map(({ symptom }) => symptom)].join('\n')).not.toMatch(causes);
  expect(rest.solution.cause).toMatch(causes);
  expect(allSteps(rest.setup).map(({ kind }) => kind)).not.toContain('fault');
});
