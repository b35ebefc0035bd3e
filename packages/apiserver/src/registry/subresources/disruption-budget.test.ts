import { describe, expect, it } from 'vitest';
import { decremented } from './disruption-budget.ts';

const now = '2026-01-01T00:00:00Z';
const budget = (status) => ({
  metadata: { name: 'b', generation: 1 },
  status: { observedGeneration: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3, ...status },
});
const notAllowed = (reason) => [{ type: 'DisruptionAllowed', status: 'False', reason, message: 'no scale' }];

function refusalOf(status) {
  try {
    decremented(budget(status), 'p', now);
  } catch (error) {
    return [error.status.code, error.status.details.causes?.[0].message ?? error.message];
  }
}

describe('an eviction under a disruption budget', () => {
  it('sets DisruptionAllowed to False when it takes the last disruption', () => {
    const conditions = [{ type: 'DisruptionAllowed', status: 'True', reason: 'SufficientPods' }];
    expect(decremented(budget({ disruptionsAllowed: 2, conditions }), 'p', now).status.conditions).toEqual(conditions);
    expect(decremented(budget({ disruptionsAllowed: 1, conditions }), 'p', now).status).toMatchObject({
      disruptionsAllowed: 0,
      disruptedPods: { p: now },
      conditions: [{ status: 'False', reason: 'InsufficientPods', observedGeneration: 1, lastTransitionTime: now }],
    });
  });

  it.each([
    [{ currentHealthy: 2 }, 'needs 2 healthy pods and has 2 currently'],
    [
      { currentHealthy: 0, conditions: notAllowed('SyncFailed') },
      'does not allow evicting pods currently because it failed sync: no scale',
    ],
    [{ conditions: notAllowed('Other') }, 'does not allow evicting pods currently (Other): no scale'],
    [{}, 'does not allow evicting pods currently'],
  ])('is told why none is left: %j', (status, text) => {
    expect(refusalOf({ disruptionsAllowed: 0, ...status })).toEqual([429, `The disruption budget b ${text}`]);
  });

  it('is forbidden after more than 2,000 that the controller has not seen', () => {
    const pending = (count) => Object.fromEntries(Array.from({ length: count }, (_, index) => [`p${index}`, now]));
    expect(refusalOf({ disruptionsAllowed: 1, disruptedPods: pending(2000) })).toBeUndefined();
    expect(refusalOf({ disruptionsAllowed: 1, disruptedPods: pending(2001) })[0]).toBe(403);
  });
});
