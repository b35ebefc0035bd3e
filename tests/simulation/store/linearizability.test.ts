import type { Limits } from '@wherry/lab';
import { describe, expect, it } from 'vitest';
import { checkStore } from '../../harness/linearizability/check-store.ts';
import { testSeed } from '../../harness/seed.ts';
import { clientHistory } from './checkers/client-history.ts';
import { requestWeights } from './profile.ts';
import { StoreSimulation } from './simulation.ts';

const RUNS = 30;
/** No time limit, so that the result is the same on any machine. */
const limits: Limits = { isOver: () => false, statesMax: 50_000 };
/** No leases: the model cannot attribute deletions by expiry to an operation. */
const requests = { ...requestWeights, grant: 0, keepAlive: 0, revoke: 0 };

describe('the history that clients observed', () => {
  it(`is linearizable in ${RUNS} runs`, async () => {
    let orders = 0;
    for (let seed = testSeed(); seed < testSeed() + RUNS; seed++) {
      const simulation = new StoreSimulation(seed, { profile: { requests, seconds: 8, valueBytes: 0 } });
      await simulation.run();
      const events = [...simulation.history.all()].map(({ key, value, revision }) => {
        const kind = value === undefined ? ('delete' as const) : ('put' as const);
        return { kind, key, value: value ?? '', revision, atMs: Number.POSITIVE_INFINITY };
      });
      const verdict = checkStore(clientHistory(simulation.clients.operations), limits, events);
      if (verdict.kind === 'violation') {
        throw new Error(`Seed ${seed}: ${verdict.why}`);
      }
      orders += Number(verdict.kind === 'linearizable');
    }
    // A search that gives up proves nothing.
    expect(orders).toBeGreaterThan(RUNS / 2);
  });
});
