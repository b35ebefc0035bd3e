import { expect, it } from 'vitest';
import { withUnusedCondition } from './unused.ts';

const claim = { metadata: { name: 'data' }, status: { phase: 'Bound' } };
const user = (phase: string) => ({
  metadata: { name: 'p' },
  spec: { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] },
  status: { phase },
});

it('a bound claim is Unused since the last pod that names it has ended', () => {
  const used = withUnusedCondition(claim, [user('Pending')], 'first').claim;
  expect(used.status.conditions).toMatchObject([{ type: 'Unused', status: 'False', reason: 'PodUsingPVC' }]);
  expect(withUnusedCondition(used, [user('Running')], 'second')).toBeUndefined();
  expect(withUnusedCondition(used, [user('Succeeded')], 'third').claim.status.conditions).toMatchObject([
    { type: 'Unused', status: 'True', reason: 'NoPodsUsingPVC', lastTransitionTime: 'third' },
  ]);
  expect(withUnusedCondition({ ...claim, status: { phase: 'Pending' } }, [], 'first')).toBeUndefined();
});
