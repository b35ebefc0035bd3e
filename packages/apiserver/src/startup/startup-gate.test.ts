import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import type { ApiRequest, ApiResponse } from '../request/exchange.ts';
import { StartupGate } from './startup-gate.ts';

const ok: ApiResponse = { kind: 'bytes', status: 200, headers: {}, body: Buffer.alloc(0) };

function start() {
  const clock = new VirtualClock();
  const gate = new StartupGate(clock);
  const answered: string[] = [];
  const handle = gate.guard(async ({ path }) => {
    answered.push(path);
    return ok;
  });
  const ask = (path: string) => handle({ path } as ApiRequest, new AbortController().signal);
  return { clock, gate, answered, ask };
}

it('holds requests during startup, except health checks', async () => {
  const { gate, answered, ask } = start();
  const waiting = ask('/api/v1/nodes');
  await ask('/readyz');
  expect(answered).toEqual(['/readyz']);
  gate.loaded();
  await ask('/version');
  gate.bootstrapped();
  await waiting;
  await ask('/api');
  expect(answered).toEqual(['/readyz', '/version', '/api/v1/nodes', '/api']);
});

it('opens after a timeout if the store is unreachable or rejects writes', async () => {
  const { clock, gate, answered, ask } = start();
  const early = ask('/api');
  await clock.advance(5_000);
  await early;
  gate.loaded();
  const next = ask('/apis');
  await clock.advance(2_000);
  await next;
  await ask('/metrics');
  expect(answered).toEqual(['/api', '/apis', '/metrics']);
});
