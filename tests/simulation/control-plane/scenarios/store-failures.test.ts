import { resources } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import { expect, it } from 'vitest';
import { inDefault, scenario } from './scenario.ts';

const STORES = ['store-1', 'store-2', 'store-3'];

async function storeScenario(stores, mitigations = []) {
  const parts = await scenario({ stores, mitigations });
  const { cluster } = parts;
  const { clock } = cluster.world;
  const client = new ApiClient(cluster.transport());
  let created = 0;

  async function timed(request) {
    const startedMs = clock.now();
    const { code, message } = await request.then(
      () => ({ code: 200, message: '' }),
      (error) => error,
    );
    return { code, message, seconds: Math.floor((clock.now() - startedMs) / 1000) };
  }
  const create = (name = `map-${created++}`) =>
    timed(client.create(resources.configmaps, { metadata: { name, ...inDefault } }));
  const leader = STORES.slice(0, stores).find((name) => cluster.store.leads(name));
  return {
    ...parts,
    create,
    list: () => timed(client.list(resources.configmaps, inDefault)),
    /** Sends the creates side by side. */
    creates: (count) => cluster.run(Promise.all(Array.from({ length: count }, () => create()))),
    leader,
    followers: STORES.filter((name) => name !== leader),
    hasNewLeader: () => STORES.some((name) => name !== leader && cluster.store.leads(name)),
  };
}

it('a frozen follower holds a third of the writes until their timeout, and is dropped after 40 s', async () => {
  const { creates, followers, pause, advance } = await storeScenario(3);
  // The keepalive counts from the member's last answer.
  await creates(3);
  pause(followers[0]);
  const first = await creates(6);
  expect(first.map(({ code, seconds }) => `${code} ${seconds}`).sort()).toEqual([
    ...Array(4).fill('200 0'),
    ...Array(2).fill('504 34'),
  ]);
  const second = await creates(3);
  expect(second.filter(({ code }) => code !== 200)).toMatchObject([
    { code: 500, message: expect.stringMatching(/Unavailable desc = keepalive ping failed/) },
  ]);
  await advance(1);
  expect(await creates(6)).toMatchObject(Array(6).fill({ code: 200, seconds: 0 }));
});

it('a follower whose machine is silent is dropped after 10 s', async () => {
  const { cluster, creates, followers } = await storeScenario(3);
  cluster.world.network.setReachable(followers[0], false);
  const [failed, ...others] = (await creates(3)).filter(({ code }) => code !== 200);
  expect(others).toEqual([]);
  expect(failed).toMatchObject({ code: 500, message: expect.stringMatching(/connection timed out$/) });
  expect(failed.seconds).toBeLessThan(12);
  expect(await creates(6)).toMatchObject(Array(6).fill({ code: 200, seconds: 0 }));
});

it('with leader-only a frozen follower delays no write', async () => {
  const { creates, followers, pause } = await storeScenario(3, ['leader-only']);
  pause(followers[0]);
  expect(await creates(6)).toMatchObject(Array(6).fill({ code: 200, seconds: 0 }));
});

it('writes that are forwarded to a killed leader fail after 7 s, and reads are sent again', async () => {
  const { cluster, create, list, leader, kill, advance, until, hasNewLeader } = await storeScenario(3);
  kill(leader);
  await advance(0.1);
  const writes = Promise.all([create(), create()]);
  const read = list();
  expect(await until(hasNewLeader, 5)).toBeGreaterThanOrEqual(0.8);
  expect(await cluster.run(create())).toMatchObject({ code: 200, seconds: 0 });
  expect((await cluster.run(read)).code).toBe(200);
  const failed = await cluster.run(writes);
  expect(failed).toMatchObject(Array(2).fill({ code: 500, seconds: 7 }));
  for (const { message } of failed) {
    expect(message).toMatch(/^etcdserver: request timed out/);
  }
});

it('with early-election a killed leader is replaced at once', async () => {
  const { leader, kill, until, hasNewLeader } = await storeScenario(3, ['early-election']);
  kill(leader);
  expect(await until(hasNewLeader, 5)).toBeLessThan(0.5);
});

it('a leader that is stopped in order leads for 7 s more, and then hands its leadership over', async () => {
  const { cluster, leader, until, hasNewLeader, advance, create } = await storeScenario(3);
  const stopped = cluster.process(leader).stop();
  await advance(1);
  expect(await cluster.run(create()), 'a write goes through another member').toMatchObject({ code: 200 });
  await advance(5.5);
  expect(hasNewLeader()).toBe(false);
  expect(await until(hasNewLeader, 5)).toBeLessThan(1);
  await cluster.run(stopped);
});

it('a member without a leader holds a write until there is one', async () => {
  const { cluster, create, followers, advance } = await storeScenario(3);
  for (const name of followers) {
    cluster.process(name).kill();
  }
  await advance(3);
  const write = create();
  await advance(10);
  cluster.process(followers[0]).start();
  expect(await cluster.run(write)).toMatchObject({ code: 200 });
});

it('without a store a write waits for 34 s, and is never sent later', async () => {
  const { cluster, create, kill, start, advance, stored } = await storeScenario(1);
  kill('store-1');
  await advance(0.1);
  expect(await cluster.run(create('given-up'))).toMatchObject({ code: 504, seconds: 34 });
  const write = create('late');
  start('store-1');
  expect((await cluster.run(write)).code).toBe(200);
  expect(stored.get('ConfigMap', 'default/late')).toBeDefined();
  expect(stored.get('ConfigMap', 'default/given-up')).toBeUndefined();
});

it('without a store a read waits for 60 s', async () => {
  const { cluster, list, kill } = await storeScenario(1);
  kill('store-1');
  expect(await cluster.run(list())).toMatchObject({ code: 504, seconds: 60 });
});

it('with fail-fast a request without a store fails after 10 s', async () => {
  const { cluster, create, kill, advance } = await storeScenario(1, ['fail-fast']);
  kill('store-1');
  await advance(0.1);
  expect(await cluster.run(create())).toMatchObject({ code: 503, seconds: 10 });
});
