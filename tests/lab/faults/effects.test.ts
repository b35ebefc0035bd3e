import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ConfigMap, resources } from '@wherry/api';
import { type ApiClient, createClient } from '@wherry/client';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually, holds } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';

const cluster = new Cluster({
  name: 'lab-faults',
  nodes: 0,
  port: 17_571,
  flags: ['--enable-fault-injection', '--schedulers', '2', '--profile', 'fast', '--mitigation', 'full-disk-alarm'],
  // A store stops when its disk fails or its WAL is corrupt, and a leader when it loses its Lease.
  expectedErrors: ['cannot go on', 'start failed', 'discovery failed', 'exited by itself'],
});
const namespace = 'default';
/** Enough to tell a fault from a busy machine. */
const DELAY_MS = 1500;
let client: ApiClient;
let count = 0;

beforeAll(async () => {
  await cluster.up();
  client = createClient(cluster.credentials());
  await client.create(resources.configmaps, { metadata: { name: 'first', namespace } });
});
afterEach(() => end('--all'));
afterAll(async () => {
  await client?.close();
  await cluster.down();
});

const named = ['--name', cluster.name];
const begin = async (...words: readonly string[]): Promise<string> => {
  const said = await cluster.wherryOk(['fault', 'add', ...words, ...named]);
  return /^(\w+):/.exec(said)?.[1] ?? '';
};
const end = (id: string) => cluster.wherryOk(['fault', 'clear', id, ...named]);
const write = (): Promise<ConfigMap> =>
  client.create(resources.configmaps, { metadata: { name: `made-${count++}`, namespace } });
const aheadMs = async () => Date.parse((await write()).metadata?.creationTimestamp ?? '') - Date.now();
const stateOf = async (name: string) => {
  const line = (await cluster.wherryOk(['daemon', 'list'])).split('\n').find((each) => each.startsWith(`${name} `));
  return /\b(running|paused|gone)\b/.exec(line ?? '')?.[1];
};

test('the list counts the hits of a fault for several clients', async () => {
  await begin('refuse-requests', 'agent/other,user/kubernetes-admin', '--resource', 'configmaps');
  const list = () => cluster.wherryOk(['fault', 'list', ...named]);
  expect(await list()).toMatch(/HITS\n.* 0\n$/);
  await expect(write()).rejects.toThrow('an injected fault');
  expect(await list()).toMatch(/HITS\n.* 1\n$/);
  await expect(begin('cut-off', 'agent/other', '--resource', 'job.batch')).rejects.toThrow('by its plural');
});

async function tookMs(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

test.each([
  ['delay', 'apiserver', 'store', '--delay', `${DELAY_MS}ms`],
  ['delay', 'store', 'apiserver', '--one-way', '--delay', `${DELAY_MS}ms`, '--jitter', '200ms'],
  ['slow-disk', 'store', '--delay', `${DELAY_MS}ms`],
])('%s %s makes writes slow, and only while it lasts', async (...words) => {
  const id = await begin(...words);
  expect(await tookMs(write)).toBeGreaterThanOrEqual(DELAY_MS);
  await end(id);
  await eventually('writes are quick again', async () => expect(await tookMs(write)).toBeLessThan(DELAY_MS));
});

test.each([['partition'], ['packet-loss', '--percent', '100']])(
  '%s: nothing is written until the link is whole',
  async (...words) => {
    const id = await begin(...words, 'apiserver', 'store');
    const written = write().then(
      () => 'written',
      () => 'refused',
    );
    const waited = new Promise((resolve) => setTimeout(resolve, DELAY_MS, 'silence'));
    expect(await Promise.race([written, waited])).not.toBe('written');
    await end(id);
    await eventually('writes go on', async () => expect((await write()).metadata?.uid).toBeDefined());
  },
);

test('one-way cut: the store accepts a write, and its response is delayed', async () => {
  const log = cluster.path('data');
  const id = await begin('partition', 'store', 'apiserver', '--one-way');
  const answered = vi.fn();
  const written = client
    .create(resources.configmaps, { metadata: { name: 'unanswered', namespace } })
    .then(answered, () => undefined);
  await eventually('it is on the disk', () => succeed('grep', ['-rq', `${namespace}/unanswered`, log]));
  await holds(() => expect(answered).not.toHaveBeenCalled(), DELAY_MS);
  await end(id);
  await written;
  await eventually('writes go on', write);
});

test('clock: at five times the rate an API server gains time, and is set right afterwards', async () => {
  const id = await begin('clock', 'apiserver', '--rate', '5');
  await eventually('it is ahead', async () => expect(await aheadMs()).toBeGreaterThan(3000));
  await end(id);
  expect(await aheadMs()).toBeLessThan(1000);
});

test('clock: an API server an hour ahead writes timestamps an hour ahead', async () => {
  const id = await begin('clock', 'apiserver', '--skew', '1h');
  expect(await aheadMs()).toBeGreaterThan(3_500_000);
  await end(id);
  expect(await aheadMs()).toBeLessThan(1000);
});

test('stale-cache: an API server serves stale data from its cache', async () => {
  const id = await begin('stale-cache', 'apiserver', '--delay', '10s');
  // The cache becomes stale with the first write that it should see.
  await write();
  const { metadata } = await write();
  const known = async () => {
    const { items } = await client.list(resources.configmaps, { namespace, resourceVersion: '0' });
    return items.some((item) => item.metadata?.uid === metadata?.uid);
  };
  expect(await known()).toBe(false);
  await end(id);
  await eventually('it has caught up', async () => expect(await known()).toBe(true));
});

test('drop-watches: streams end, and begin again afterwards', async () => {
  const watch = async () => {
    for await (const _ of client.watch(resources.configmaps, { namespace })) {
      // Only its end matters.
    }
    return 'ended';
  };
  const open = watch();
  const id = await begin('drop-watches', 'apiserver');
  expect(await open).toBe('ended');
  expect(await watch()).toBe('ended');
  await end(id);
  let later: ConfigMap | undefined;
  for await (const event of client.watch(resources.configmaps, { namespace })) {
    later ??= await write();
    if (event.object.metadata?.uid === later.metadata?.uid) {
      return;
    }
  }
  expect.fail('a watch ended after the fault');
});

test('corrupt-field: the stored value is corrupt until it is written again', async () => {
  const { metadata } = await write();
  const name = metadata?.name ?? '';
  const id = await begin('corrupt-field', 'apiserver', '--field', `configmaps/${namespace}/${name}:data.a=damaged`);
  const change = async () => {
    const object = { metadata: { name }, data: { a: 'right' } };
    return (await client.apply(resources.configmaps, object, { namespace, fieldManager: 'test', force: true })).data;
  };
  expect(await change()).toEqual({ a: 'damaged' });
  await end(id);
  expect((await client.get(resources.configmaps, name, { namespace })).data).toEqual({ a: 'damaged' });
  expect(await change()).toEqual({ a: 'right' });
});

test.each(['failing-disk', 'torn-write'])(
  '%s ends a store, which has all that was acknowledged when it is back',
  async (kind) => {
    const { metadata } = await write();
    const id = await begin(kind, 'store');
    await write().catch(() => undefined);
    await eventually('the store has ended', async () => expect(await stateOf('store-1')).toBe('gone'));
    await end(id);
    await eventually('it answers again', async () => {
      const found = await client.get(resources.configmaps, metadata?.name ?? '', { namespace });
      expect(found.metadata?.uid).toBe(metadata?.uid);
    });
  },
);

test('full-disk: with the mitigation full-disk-alarm, the store raises its alarm, and accepts as much as before once space is freed', async () => {
  const fill = async (times: number) => {
    const large = { metadata: { generateName: 'large-', namespace }, data: { text: 'x'.repeat(900_000) } };
    for (let i = 0; i < times; i++) {
      await client.create(resources.configmaps, large);
    }
  };
  // Past the first, small file of its log.
  await fill(2);
  const id = await begin('full-disk', 'store');
  await expect(fill(60)).rejects.toThrow('database space exceeded');
  await end(id);
  await eventually('the alarm can be lifted', async () => {
    await cluster.wherryOk(['store', 'alarm', 'disarm', ...named]);
    await fill(20);
  });
});

test('kill: daemons stay dead until the fault ends, which several callers may request at once', async () => {
  const states = async () => [await stateOf('scheduler-1'), await stateOf('scheduler-2')];
  const ids = [await begin('kill', 'scheduler-1'), await begin('kill', 'scheduler-2')];
  expect(await states()).toEqual(['gone', 'gone']);
  await Promise.all(ids.map(end));
  expect(await states()).toEqual(['running', 'running']);
});

test('move: a store comes back with all that it had, at another address', async () => {
  const { metadata } = await write();
  const address = async () => /https:\S+/.exec(await cluster.wherryOk(['store', 'member', 'list', ...named]))?.[0];
  const before = await address();
  const id = await begin('change-address', 'store');
  expect(await stateOf('store-1')).toBe('gone');
  await end(id);
  await eventually('it answers again', async () => {
    const found = await client.get(resources.configmaps, metadata?.name ?? '', { namespace });
    expect(found.metadata?.uid).toBe(metadata?.uid);
  });
  await eventually('it has said where it is', async () => expect([before, undefined]).not.toContain(await address()));
});

test('a fault ends by itself when its time is over', async () => {
  await begin('pause', 'store', '--for', '15s');
  expect(await stateOf('store-1')).toBe('paused');
  await eventually('it goes on', async () => expect(await stateOf('store-1')).toBe('running'));
  await eventually('it is forgotten', async () =>
    expect(await cluster.wherryOk(['fault', 'list', ...named])).toContain('No faults'),
  );
});

test('a lab that is killed leaves no fault behind', async () => {
  const launch = join(repository, 'wherry');
  const lab = spawn('sh', [launch, 'lab', 'run', 'leader-frozen', '--cluster', cluster.name, '--yes'], {
    env: { ...process.env, WHERRY_HOME: cluster.home },
    stdio: 'ignore',
  });
  const states = async () => [await stateOf('scheduler-1'), await stateOf('scheduler-2')];
  await eventually('a scheduler is frozen', async () => expect(await states()).toContain('paused'));
  lab.kill('SIGKILL');
  await eventually('nobody is frozen any more', async () => expect(await states()).not.toContain('paused'));
});

test('a fault that a daemon does not support is refused with a remedy', async () => {
  const other = await cluster.wherry(['fault', 'add', 'slow-disk', 'apiserver', '--delay', '1s', ...named]);
  expect(other.stderr).toContain('apiserver-1 has no disk to break: this fault is for the target "store"');
  expect(other.code).toBe(1);
});

test('an engine that wherry did not start is not killed', async () => {
  const { code, stderr } = await cluster.wherry(['fault', 'add', 'kill', 'docker', ...named]);
  expect(stderr).toContain('none runs there that wherry itself started');
  expect(code).toBe(1);
});

test('a fault can be ended inside a paused daemon', async () => {
  const id = await begin('clock', 'apiserver', '--skew', '1h', '--for', '10m');
  const paused = await begin('pause', 'apiserver');
  await end(id);
  await end(paused);
  await eventually('its clock is right', async () => expect(await aheadMs()).toBeLessThan(1000));
});

// Must run last: the only store stays corrupted.
test('corrupt-disk: a store keeps working, and detects the damage at its next start', async () => {
  await write();
  await end(await begin('corrupt-disk', 'store'));
  // Damage at the very end would pass for a torn write.
  await write();
  // A daemon that exits by itself is started again, so the command only reports it.
  const { stderr } = await cluster.wherry(['fault', 'clear', await begin('kill', 'store'), ...named]);
  expect(stderr).toMatch(/store-1 ended: .* is corrupt at byte/);
  const log = cluster.path('logs/store-1.jsonl');
  await eventually('it says so', () => expect(readFileSync(log, 'utf8')).toContain('is corrupt at byte'));
  await eventually('it has ended', async () => expect(await stateOf('store-1')).toBe('gone'));
});
