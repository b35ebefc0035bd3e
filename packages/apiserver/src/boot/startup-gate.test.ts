import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import type { ApiRequest, ApiResponse } from '../request/exchange.ts';
import { Opening } from './startup-gate.ts';

const ok: ApiResponse = { kind: 'bytes', status: 200, headers: {}, body: Buffer.alloc(0) };

function start() {
  const clock = new VirtualClock();
  const opening = new Opening(clock);
  const answered: string[] = [];
  const handle = opening.guard(async ({ path }) => {
    answered.push(path);
    return ok;
  });
  const ask = (path: string) => handle({ path } as ApiRequest, new AbortController().signal);
  return { clock, opening, answered, ask };
}

it('requests wait until a starting server can judge them; its health is told at once', async () => {
  const { opening, answered, ask } = start();
  const waiting = ask('/api/v1/nodes');
  await ask('/readyz');
  expect(answered).toEqual(['/readyz']);
  opening.loaded();
  await ask('/version');
  opening.bootstrapped();
  await waiting;
  await ask('/api');
  expect(answered).toEqual(['/readyz', '/version', '/api/v1/nodes', '/api']);
});

it('nobody waits for ever: neither for a store that is away nor for one that takes no writes', async () => {
  const { clock, opening, answered, ask } = start();
  const early = ask('/api');
  await clock.advance(5_000);
  await early;
  opening.loaded();
  const next = ask('/apis');
  await clock.advance(2_000);
  await next;
  await ask('/metrics');
  expect(answered).toEqual(['/api', '/apis', '/metrics']);
});
