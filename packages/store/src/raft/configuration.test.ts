// Upstream: etcd-io/raft, confchange/confchange.go.
import { expect, it } from 'vitest';
import { changeConfiguration, findViolation } from './configuration.ts';
import { votersOnly } from './types.ts';

const joint = { ...votersOnly([1, 2]), outgoing: [1, 3], learnersNext: [3] };
const explicit = (...changes) => ({ transition: 'jointExplicit', changes });

it.each([
  [joint, 'the configuration is joint already'],
  [votersOnly([]), 'a configuration without voters cannot become joint'],
])('%j cannot enter a joint configuration', (before, refused) => {
  expect(changeConfiguration(before, explicit({ kind: 'addVoter', id: 4 }))).toEqual({ refused });
});

it('a removal also removes a learner, and a voter that was to become one', () => {
  const before = { ...votersOnly([1, 2]), learners: [3] };
  const change = explicit({ kind: 'addLearner', id: 2 }, { kind: 'remove', id: 2 }, { kind: 'remove', id: 3 });
  expect(changeConfiguration(before, change).configuration).toMatchObject({
    voters: [1],
    learners: [],
    learnersNext: [],
  });
});

it.each([
  [votersOnly([]), undefined],
  [joint, undefined],
  [{ ...votersOnly([1]), autoLeave: true }, 'it has learnersNext or autoLeave but is not joint'],
  [{ ...votersOnly([]), learners: [1] }, 'it has no voters'],
])('the violation in %j is %s', (configuration, violation) => {
  expect(findViolation(configuration)).toBe(violation);
});
