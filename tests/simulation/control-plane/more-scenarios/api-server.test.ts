import { resources } from '@wherry/api';
import { readBody } from '@wherry/client';
import { describe, expect, it } from 'vitest';
import { inDefault, scenario } from '../scenarios/scenario.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const STORES = ['store-1', 'store-2', 'store-3'];

/** A cluster, and ways to ask its API server that never try again. */
async function serverWith(mitigations = [], settings = {}) {
  const started = await scenario({ nodes: 0, mitigations, ...settings });
  const { cluster, client } = started;
  const send = (path, identity) => cluster.transport(undefined, identity).request({ method: 'GET', path });
  return {
    ...started,
    send,
    create: (name) => client.create(resources.configmaps, { metadata: { name, ...inDefault } }),
    async get(path) {
      const response = await cluster.run(send(path));
      return { ...response, text: String(await cluster.run(readBody(response))) };
    },
    /** The text that a watch has received so far, and whether it has ended. */
    async watch(query) {
      const { body } = await cluster.run(send(`${CONFIG_MAPS}?watch=true&${query}`));
      const seen = { text: '', hasEnded: false };
      const read = async () => {
        for await (const chunk of body) {
          seen.text += chunk;
        }
      };
      void Promise.allSettled([read()]).then(() => Object.assign(seen, { hasEnded: true }));
      return seen;
    },
  };
}

it.each([
  [[], '"code":410'],
  [['history-at-start'], '"name":"missed"'],
])('with the mitigations %j, a watch from before a restart gets %s', async (mitigations, expected) => {
  const { cluster, kill, advance, create, watch } = await serverWith(mitigations);
  const { metadata } = await create('seen');
  await create('missed');
  kill('apiserver');
  await cluster.run(cluster.up());
  const resumed = await watch(`resourceVersion=${metadata.resourceVersion}`);
  await advance(1);
  expect(resumed.text).toContain(expected);
});

describe('the watch cache', () => {
  const loseQuorum = ({ cluster, kill }) => {
    for (const name of STORES.filter((store) => !cluster.store.leads(store))) {
      kill(name);
    }
  };

  it('ends its watches and refuses lists after 33 s without a leader, until there is one again', async () => {
    const started = await serverWith([], { stores: 3 });
    const { advance, get, watch, until, start } = started;
    const open = await watch('resourceVersion=0');
    loseQuorum(started);
    const seconds = await until(() => open.hasEnded, 40);
    expect(seconds).toBeGreaterThan(33);
    expect(open.text).not.toContain('ERROR');
    await advance(20);
    for (const query of ['', 'resourceVersion=0', 'watch=true', 'limit=5&labelSelector=a']) {
      const { status, headers, text } = await get(`${CONFIG_MAPS}?${query}`);
      expect([status, headers['retry-after'], JSON.parse(text).message]).toEqual([
        429,
        '3',
        'storage is (re)initializing',
      ]);
    }
    // These go to the store, and wait for their timeout.
    expect((await get(`${CONFIG_MAPS}?limit=5&resourceVersion=0`)).status).toBe(504);
    expect((await get(`${CONFIG_MAPS}/kube-root-ca.crt?resourceVersion=0`)).status).toBe(504);
    expect((await get('/readyz')).text).toMatch(/\[-]etcd failed.*\[\+]informer-sync ok/s);
    for (const name of STORES) {
      start(name);
    }
    await advance(15);
    expect((await get(`${CONFIG_MAPS}?resourceVersion=0`)).status).toBe(200);
  });

  it.each([
    ['a lost quorum, with the mitigation', ['cache-without-quorum'], loseQuorum],
    ['a store that cannot be reached at all', [], ({ kill }) => STORES.map(kill)],
  ])('outlasts %s', async (_, mitigations, fail) => {
    const started = await serverWith(mitigations, { stores: 3 });
    const open = await started.watch('resourceVersion=0');
    fail(started);
    await started.advance(60);
    expect(open.hasEnded).toBe(false);
    expect((await started.get(`${CONFIG_MAPS}?resourceVersion=0`)).status).toBe(200);
  });
});

describe('a starting API server', () => {
  it('does not listen without a store, and exits after 20 s', async () => {
    const { cluster, kill, start, advance, get, until } = await serverWith();
    kill('store');
    kill('apiserver');
    start('apiserver');
    await advance(19);
    await expect(get('/readyz')).rejects.toThrow(/refused/i);
    expect(await until(() => cluster.process('apiserver').state === 'gone', 2)).toBeGreaterThan(0.5);
  });

  // Upstream's cachers start when the server is built, so the clients that come back do not compete with them.
  it('has filled its caches when it listens, and has yet to read the roles', async () => {
    const { cluster, create, kill, start, pause, advance, send, get } = await serverWith();
    await create('earlier');
    kill('apiserver');
    start('apiserver');
    await advance(1);
    pause('store');
    const scheduler = { name: 'system:kube-scheduler', groups: [] };
    expect((await cluster.run(send('/api/v1/pods', scheduler))).status).toBe(403);
    const { status, text } = await get(`${CONFIG_MAPS}?resourceVersion=0`);
    expect(status).toBe(200);
    expect(text).toContain('"name":"earlier"');
  });

  it("lets a node read its own Node at once, and its pod's ConfigMap only when the informers have synced", async () => {
    const { cluster, client, create, kill, start, advance, send } = await serverWith();
    await create('mounted');
    await client.create(resources.nodes, { metadata: { name: 'own' } });
    const volumes = [{ name: 'data', configMap: { name: 'mounted' } }];
    const spec = { nodeName: 'own', containers: [{ name: 'app', image: 'app' }], volumes };
    await client.create(resources.pods, { metadata: { name: 'user', ...inDefault }, spec });
    const node = { name: 'system:node:own', groups: ['system:nodes'] };
    const statusOf = async (path) => (await cluster.run(send(path, node))).status;
    kill('apiserver');
    start('apiserver');
    await advance(1);
    expect(await statusOf('/api/v1/nodes/own')).toBe(200);
    expect(await statusOf(`${CONFIG_MAPS}/mounted`)).toBe(403);
    await advance(2);
    expect(await statusOf(`${CONFIG_MAPS}/mounted`)).toBe(200);
  });

  it('answers after 5 s without a quorum, and exits a minute later', async () => {
    const { cluster, kill, start, advance, get, until } = await serverWith([], { stores: 3 });
    for (const name of ['store-2', 'store-3', 'apiserver']) {
      kill(name);
    }
    start('apiserver');
    const startedMs = cluster.world.clock.now();
    await advance(4);
    // It holds its port by now.
    await get('/version');
    const servedMs = cluster.world.clock.now();
    expect(servedMs - startedMs).toBeGreaterThanOrEqual(5_000);
    await advance(45);
    expect((await get(CONFIG_MAPS)).status).toBe(429);
    expect((await get('/readyz')).text).toContain('[-]poststarthook/rbac/bootstrap-roles failed');
    await until(() => cluster.process('apiserver').state === 'gone');
    expect(Math.round((cluster.world.clock.now() - servedMs) / 1000)).toBe(60);
  });

  it('waits for its store with the mitigation', async () => {
    const { cluster, kill, start, advance, get } = await serverWith(['wait-for-store']);
    kill('store');
    kill('apiserver');
    start('apiserver');
    await advance(60);
    start('store');
    // gRPC's back-off has grown by 1.6 with each attempt: after a minute it is 27 s, or 43 s, and jitter adds a fifth.
    await advance(52);
    expect((await get('/readyz')).status).toBe(200);
    expect(cluster.process('apiserver').restarts).toEqual({});
  });

  it.each([
    [[], [403, 200]],
    [['startup-gate'], [200, 200]],
  ])(
    'with the mitigations %j, answers the scheduler and an administrator with %j before it has loaded',
    async (mitigations, expected) => {
      const { cluster, kill, start, pause, resume, advance, send } = await serverWith(mitigations);
      kill('apiserver');
      start('apiserver');
      await advance(1);
      pause('store');
      const scheduler = { name: 'system:kube-scheduler', groups: [] };
      const responses = Promise.all([send('/api/v1/pods', scheduler), send('/api/v1/pods')]);
      await advance(1);
      resume('store');
      expect((await cluster.run(responses)).map(({ status }) => status)).toEqual(expected);
    },
  );

  // kube-apiserver 1.34.3 answered 403 to the first request of each such client, after every restart.
  it.each([
    [[], 403],
    [['startup-gate'], 200],
    [['history-at-start'], 200],
  ])(
    'with the mitigations %j, a client that comes back a second after a restart gets %i',
    async (mitigations, status) => {
      const { cluster, kill, start, advance, send } = await serverWith(mitigations);
      const list = () => cluster.run(send('/api/v1/pods', { name: 'system:kube-scheduler', groups: [] }));
      kill('apiserver');
      start('apiserver');
      await advance(1);
      expect((await list()).status).toBe(status);
      await advance(2);
      expect((await list()).status).toBe(200);
    },
  );
});

it('reads from the store while the watch cache lags', async () => {
  const { cluster, client, create, get } = await serverWith();
  const { clock } = cluster.world;
  cluster.process('apiserver').host.faults.registry.add({ kind: 'cache', lagMs: 30_000 }, 'test', 60_000);
  await create('new');
  const startMs = clock.now();
  expect((await get(`${CONFIG_MAPS}/new`)).status).toBe(200);
  expect(clock.now() - startMs).toBeLessThan(500);
  expect((await get(`${CONFIG_MAPS}?resourceVersion=0`)).text).not.toContain('"new"');
  expect((await get(CONFIG_MAPS)).text).toContain('"new"');
  expect(clock.now() - startMs).toBeGreaterThan(3_000);
  expect((await get(`${CONFIG_MAPS}?watch=true`)).text).toMatch(/^{"type":"ERROR".*Too large resource version/);
  await client.create(resources.namespaces, { metadata: { name: 'young' } });
  await client.create(resources.configmaps, { metadata: { name: 'first', namespace: 'young' } });
});

it.each([
  [[], true],
  [['patient-watchers'], false],
])('with the mitigations %j, a watcher that stops reading is closed: %s', async (mitigations, isClosed) => {
  const { cluster, client, send, watch, advance } = await serverWith(mitigations);
  const stalled = await cluster.run(send(`${CONFIG_MAPS}?watch=true&resourceVersion=0`));
  const reading = await watch('resourceVersion=0');
  const data = { text: 'x'.repeat(100_000) };
  for (let count = 1; count <= 70; count += 1) {
    await client.create(resources.configmaps, { metadata: { name: `large-${count}`, ...inDefault }, data });
  }
  await advance(1);
  let text = '';
  const read = async () => {
    for await (const chunk of stalled.body) {
      text += chunk;
      if (text.includes('large-70')) {
        return false;
      }
    }
    return true;
  };
  expect(await cluster.run(read())).toBe(isClosed);
  expect(text.includes('ERROR')).toBe(false);
  expect([reading.hasEnded, reading.text.includes('large-70')]).toEqual([false, true]);
});

it.each([
  [[], 'gone'],
  [['own-writes-skip-admission'], 'running'],
])(
  'with the mitigations %j, a server that a dead webhook keeps from restoring a default role is %s',
  async (mitigations, state) => {
    const { cluster, client, kill, start, advance } = await serverWith(mitigations);
    await client.delete(resources.clusterroles, 'system:heapster');
    const webhook = {
      name: 'dead.example.com',
      clientConfig: { url: 'https://10.9.9.9/review' },
      rules: [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['CREATE'], resources: ['clusterroles'] }],
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
    };
    await client.create(resources.validatingwebhookconfigurations, { metadata: { name: 'dead' }, webhooks: [webhook] });
    const server = cluster.process('apiserver');
    kill('apiserver');
    start('apiserver');
    // It prepares for 2 s, and then repeats the hook for 30 s.
    await advance(34);
    expect(server.state).toBe(state);
  },
);

it.each([
  // Its supervisor kills it then.
  [[], 12],
  [['quick-shutdown'], 0],
])('with the mitigations %j, an open watch holds a shutdown for %i s', async (mitigations, seconds) => {
  const { cluster, watch, until } = await serverWith(mitigations);
  const open = await watch('resourceVersion=0');
  void cluster.process('apiserver').stop();
  expect(Math.round(await until(() => open.hasEnded, 70))).toBe(seconds);
});
