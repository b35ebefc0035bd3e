import { silentLogger } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { onLeaseLost } from './mitigations.ts';

it.each([
  [[], 'exit 1: leaderelection lost/stopped'],
  [['restart-in-place'], 'restart: leader election lost: it expired'],
])('a daemon with the mitigations %j that loses its Lease does this: %s', (mitigations, done) => {
  const calls: string[] = [];
  const host = {
    logger: silentLogger,
    mitigations: new Set(mitigations),
    exit: (code, line) => calls.push(`exit ${code}: ${line}`),
    restart: (reason) => calls.push(`restart: ${reason}`),
  };
  onLeaseLost(host)('it expired');
  expect(calls).toEqual([done]);
});
