import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { resources, StatusError } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { clientOf } from '../../harness/acknowledged-writer.ts';
import { Cluster } from '../../harness/cluster.ts';
import { ensureProgram } from '../../harness/debian.ts';
import { eventually } from '../../harness/eventually.ts';
import { succeed } from '../../harness/run.ts';

/** `wherry store …` on a cluster as `wherry up` makes it. */
const cluster = new Cluster({
  name: 'store-command',
  nodes: 0,
  port: 17_507,
  flags: ['--runtime', 'hollow', '--stores', '3'],
});
beforeAll(() => cluster.up());
afterAll(async () => {
  await cluster.down();
  rmSync(cluster.home, { recursive: true });
});

const named = ['--name', 'store-command'];
const store = (...args: readonly string[]) => cluster.wherryOk(['store', ...args, ...named]);

interface Member {
  readonly member: string;
  readonly leader: boolean;
  readonly revision: number;
}

async function leader(): Promise<string | undefined> {
  const { members } = JSON.parse(await store('status', '-o', 'json')) as { members: readonly Member[] };
  return members.find((member) => member.leader)?.member;
}

test('env prints the settings for etcdctl', async () => {
  await ensureProgram('etcdctl', 'etcd-client');
  const exports = await store('env');
  const script = `${exports}\netcdctl get /registry/namespaces/ --prefix --keys-only && etcdctl endpoint health`;
  expect(await succeed('sh', ['-c', script])).toContain('/registry/namespaces/default');
});

test('members are listed and leadership moves', async () => {
  expect((await store('member', 'list')).split('\n').filter((line) => / started +voter /.test(line))).toHaveLength(3);
  const target = (await leader()) === 'store-1' ? 'store-2' : 'store-1';
  expect(await store('move-leader', target)).toBe(`${target} leads the store\n`);
  expect(await leader()).toBe(target);
  const wrong = await cluster.wherry(['store', 'move-leader', 'nobody', ...named]);
  expect(wrong.code).toBe(1);
  expect(wrong.stderr).toContain('There is no member "nobody": there are store-');
});

// The first row is the cluster's first change of members.
test.each([
  ['etcdctl', 'wherry', []],
  ['etcdctl', 'etcdctl', []],
  ['wherry', 'etcdctl', ['--learner']],
])('a member that %s has removed is added by %s %j, and "daemon start" starts it', async (remover, adder, flags) => {
  await ensureProgram('etcdctl', 'etcd-client');
  const script = `${await store('env')}\nexec etcdctl member "$@"`;
  const tools = {
    etcdctl: (...args) => succeed('sh', ['-c', script, 'sh', ...args]),
    wherry: (...args) => store('member', ...args),
  };
  const members = async () => JSON.parse(await store('member', 'list', '-o', 'json')).members;
  const find = async () => (await members()).find(({ name }) => name === 'store-2');
  const { id, peerUrls } = await find();
  // The store refuses a change while a connection among its members is young.
  await eventually('the removal', () => tools[remover]('remove', id));
  await eventually('the advice to add it', async () => {
    const { stderr } = await cluster.wherry(['daemon', 'start', 'store-2']);
    expect(stderr.replace(/\s+/g, ' ')).toContain(`store member add ${peerUrls[0]}`);
  });
  const words = adder === 'wherry' ? peerUrls : ['store-2', `--peer-urls=${peerUrls[0]}`];
  await eventually('the addition', () => tools[adder]('add', ...words, ...flags));
  await cluster.wherryOk(['daemon', 'start', 'store-2']);
  await eventually('it has started', async () => expect(await find()).toMatchObject({ isLearner: flags.length > 0 }));
  expect((await find()).id).not.toBe(id);
  if (flags.length > 0) {
    await eventually('the promotion', () => store('member', 'promote', 'store-2'));
  }
});

/**
 * Watches ConfigMaps like an informer, across outages. `versions` holds the resourceVersions of all lists and events.
 */
class Follower {
  readonly versions: number[] = [];
  readonly names = new Set<string>();
  readonly #stop = new AbortController();
  readonly #done: Promise<void>;

  constructor(client: ApiClient) {
    this.#done = this.#follow(client);
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#done;
  }

  async #follow(client: ApiClient): Promise<void> {
    const { signal } = this.#stop;
    let version = '';
    while (!signal.aborted) {
      try {
        if (version === '') {
          const { items, metadata } = await client.list(resources.configmaps, { namespace: 'default', signal });
          for (const item of items) {
            this.names.add(item.metadata?.name ?? '');
          }
          version = this.#saw(metadata?.resourceVersion);
        }
        const options = { namespace: 'default', resourceVersion: version, allowWatchBookmarks: true, signal };
        for await (const { object } of client.watch(resources.configmaps, options)) {
          if (object.metadata?.name !== undefined) {
            this.names.add(object.metadata.name);
          }
          version = this.#saw(object.metadata?.resourceVersion);
        }
      } catch (error) {
        if (error instanceof StatusError && error.code === 410) {
          version = '';
        } else {
          await sleep(100);
        }
      }
    }
  }

  #saw(version = ''): string {
    this.versions.push(Number(version));
    return version;
  }
}

test('two of three members are lost: the last one recovers under a running API server, and members are added', async () => {
  const client = clientOf(cluster.kubeconfig);
  const create = (name: string) =>
    client.create(resources.configmaps, { metadata: { name } }, { namespace: 'default' });
  const follower = new Follower(client);
  try {
    for (let i = 0; i < 20; i++) {
      await create(`kept-${i}`);
    }
    const early = await cluster.wherry(['store', 'recover', '--yes', ...named]);
    expect(early.stderr).toContain('so a majority lives and nothing is lost');
    for (const name of ['store-2', 'store-3']) {
      await cluster.wherryOk(['daemon', 'kill', name]);
      rmSync(cluster.path('data', name), { recursive: true });
    }
    const said = await eventually('the last one knows that it is alone', () => store('recover', '--yes'));
    expect(said).toMatch(/store-1 +there .*\n *store-2 +gone/);
    expect(said).toMatch(/store-1 continues with \d+ keys at revision 1000\d{6};/);
    await eventually('writes go on', () => create('alone'));

    // Runs the commands that the output suggests.
    const commands = said.split('\n').filter((line) => line.startsWith('  wherry store member add'));
    expect(commands).toHaveLength(2);
    for (const command of commands) {
      for (const each of command.split('&&')) {
        const [, ...args] = each.trim().replace(` --name ${cluster.name}`, '').split(' ');
        await eventually(each, () => cluster.wherryOk(args[0] === 'store' ? [...args, ...named] : args));
      }
    }
    await eventually('all three have the same', async () => {
      const { members } = JSON.parse(await store('status', '-o', 'json')) as { members: readonly Member[] };
      expect(new Set(members.map(({ revision }) => revision)).size).toBe(1);
      expect(members.filter(({ member }) => /^store-[123]$/.test(member))).toHaveLength(3);
    });
    await cluster.wherryOk(['daemon', 'kill', 'store-1']);
    await eventually('it bears a loss', () => create('last'));
    await cluster.wherryOk(['daemon', 'start', 'store-1']);

    const { items } = await client.list(resources.configmaps, { namespace: 'default' });
    const names = items.map(({ metadata }) => metadata?.name);
    for (let i = 0; i < 20; i++) {
      expect(names).toContain(`kept-${i}`);
    }
    await eventually('the watch has seen it all', () => expect(follower.names).toContain('last'));
    expect(follower.versions).toEqual(follower.versions.toSorted((a, b) => a - b));
    expect(follower.versions.at(-1)).toBeGreaterThan(1e9);
  } finally {
    await follower.stop();
    await client.close();
  }
});

test('a backup replaces an earlier backup, and no other file', async () => {
  const file = join(cluster.home, 'notes');
  writeFileSync(file, 'mine');
  await expect(store('snapshot', 'save', file)).rejects.toThrow('which is not a whole backup');
  expect(readFileSync(file, 'utf8')).toBe('mine');
  rmSync(file);
  await store('snapshot', 'save', file);
  expect(await store('snapshot', 'save', file)).toContain('Saved revision');
});

test('a backup brings a cluster back, at higher revisions', async () => {
  const file = join(cluster.home, 'backup.db');
  await cluster.wherryOk(['create', 'configmap', 'before', '--from-literal=a=b']);
  await store('snapshot', 'save', file);
  await cluster.wherryOk(['create', 'configmap', 'after', '--from-literal=a=b']);
  const running = await cluster.wherry(['store', 'snapshot', 'restore', file, ...named]);
  expect(running.stderr).toContain('Cannot restore the store of cluster "store-command" while it runs');
  await cluster.wherryOk(['down']);
  expect(await store('snapshot', 'restore', file)).toMatch(/continues at revision 200000\d{4}\n/);
  await cluster.wherryOk(['up']);
  const names = await eventually('the cluster serves', () => cluster.wherryOk(['get', 'configmaps', '-o', 'name']));
  expect(names.split('\n')).toContain('configmap/before');
  expect(names).not.toContain('after');
  await cluster.wherryOk(['create', 'configmap', 'again', '--from-literal=a=b']);
  const path = '{.metadata.resourceVersion}';
  expect(Number(await cluster.wherryOk(['get', 'configmap', 'again', '-o', `jsonpath=${path}`]))).toBeGreaterThan(1e9);
});
