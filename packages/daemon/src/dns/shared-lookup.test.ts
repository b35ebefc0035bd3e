import { beforeEach, expect, it } from 'vitest';
import { VirtualClock } from '../clock/virtual-clock.ts';
import { sharedLookup } from './shared-lookup.ts';

let clock: VirtualClock;
let queries: { name: string; answer: (error: Error | null, address: string, family: number) => void }[];
let heard: unknown[];
let ask: (name: string) => void;

beforeEach(() => {
  clock = new VirtualClock();
  queries = [];
  heard = [];
  const lookup = sharedLookup((name, _options, answer) => queries.push({ name, answer }), clock);
  ask = (name) => lookup(name, {}, (error, address) => heard.push(error?.code ?? address));
});

async function answer(address, code) {
  queries.at(-1).answer(code === undefined ? null : Object.assign(new Error(code), { code }), address, 4);
  await clock.advance(0);
}

it('makes one query for a name, however many connections wait for it', async () => {
  for (let attempt = 0; attempt < 3; attempt++) {
    ask('absent');
  }
  await clock.advance(5_000);
  expect([queries.length, heard]).toEqual([1, []]);
  await answer(undefined, 'EAI_AGAIN');
  expect(heard).toEqual(['EAI_AGAIN', 'EAI_AGAIN', 'EAI_AGAIN']);
});

it('follows a name to its new address at once', async () => {
  for (const address of ['192.0.2.1', '192.0.2.2']) {
    ask('peer');
    await answer(address);
  }
  expect(heard).toEqual(['192.0.2.1', '192.0.2.2']);
});

it('uses the last address while the query is slow, and when it times out', async () => {
  ask('peer');
  await answer('192.0.2.1');
  ask('peer');
  await clock.advance(100);
  ask('peer');
  await clock.advance(0);
  expect(heard).toEqual(['192.0.2.1', '192.0.2.1', '192.0.2.1']);
  await answer(undefined, 'EAI_AGAIN');
  ask('peer');
  await answer(undefined, 'EAI_AGAIN');
  expect(heard.slice(3)).toEqual(['192.0.2.1']);
});

it('forgets a name that does not exist any more', async () => {
  ask('peer');
  await answer('192.0.2.1');
  ask('peer');
  await answer(undefined, 'ENOTFOUND');
  ask('peer');
  await clock.advance(5_000);
  expect(heard).toEqual(['192.0.2.1', 'ENOTFOUND']);
});
