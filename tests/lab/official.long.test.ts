// Needs root, Docker, and the official programs on PATH or micromamba.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { Cluster } from '../harness/cluster.ts';
import { eventually } from '../harness/eventually.ts';
import { repository } from '../harness/repository.ts';
import { run } from '../harness/run.ts';
import { someOf } from '../harness/some-of.ts';

const home = mkdtempSync(join(tmpdir(), 'official-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));
const slowly = { timeoutMs: 600_000 };

async function lab(...words: readonly string[]) {
  const command = [join(repository, 'wherry'), 'lab', ...words, '-o', 'json'];
  const { stdout, stderr } = await run('sh', command, { environment: { WHERRY_HOME: home }, ...slowly });
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout);
}

const stories = [
  ['leader-kill', /Wins the election/],
  ['leader-cut-off', /Steps down as the Raft leader/],
  ['apiserver-kill', /apiserver-1 is killed/],
  ['manager-kill', /Finds the Lease \S+ expired or free/],
  ['node-dies', /no heartbeat from node-2.*Evicts \d pods?.*The new pod is ready on node-1/s],
];

test.each(someOf(stories, 2))('%s has a story from both control planes', async (name, story) => {
  const ours = await lab('run', name, '--profile=fast');
  const official = await lab('run', name, '--profile=fast', '--official=all', '--yes');
  expect([...ours.steps, ...official.steps].flatMap(({ problem }) => problem ?? [])).toEqual([]);
  const { timeline, invariants, page } = await lab('compare', ours.run, official.run);
  expect(invariants[0].verdicts).toEqual(['held', 'held']);
  for (const run of [0, 1]) {
    expect(timeline.flatMap(({ side, text }) => (side === run ? text : [])).join('\n')).toMatch(story);
  }
  expect(readFileSync(page, 'utf8')).toContain(official.run);
});

test('the CA is rotated under the official programs, and every invariant holds', async () => {
  const { steps, invariants } = await lab('run', 'certificate-ends', '--profile=fast', '--official=all', '--yes');
  expect(steps.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  expect(invariants.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
});

const others = ['apiserver', 'scheduler', 'controller-manager'];
const subsets = others.reduce((all, name) => all.flatMap((some) => [some, [...some, name]]), [[]]);

test.each(someOf([[[]], [['etcd']]], 1))(
  'one cluster on %j keeps its objects through every combination',
  async (store) => {
    const replicas = ['--stores=3', '--apiservers=2', '--schedulers=2', '--controller-managers=2', '--hollow-nodes=2'];
    const official = (some) => `--official=${[...store, ...some].join() || 'none'}`;
    const cluster = new Cluster({ name: 'official-mixed', nodes: 0, port: 17_494, flags: [...replicas, official([])] });
    onTestFinished(() => cluster.down());
    await cluster.up();
    await cluster.kubectlOk(['create', 'deployment', 'web', '--image=any']);
    for (const [index, some] of [...subsets.slice(1), []].entries()) {
      await cluster.wherryOk(['up', official(some)], slowly);
      await cluster.kubectlOk(['scale', 'deployment', 'web', `--replicas=${index + 2}`]);
      await cluster.kubectlOk(
        ['wait', 'deployment/web', `--for=jsonpath={.status.readyReplicas}=${index + 2}`, '--timeout=120s'],
        slowly,
      );
      await eventually('metrics are served', () =>
        cluster.kubectlOk(['get', '--raw', '/apis/metrics.k8s.io/v1beta1/nodes']),
      );
      const { daemons } = JSON.parse(await cluster.wherryOk(['status', '-o', 'json']));
      const kinds = new Set(daemons.flatMap(({ kind, official }) => (official ? kind.replace('store', 'etcd') : [])));
      expect(kinds).toEqual(new Set([...store, ...some]));
    }
    const { stderr } = await cluster.wherry(['up', `--official=${store.length === 0 ? 'etcd' : 'none'}`]);
    expect(stderr).toContain('nothing was changed');
    await cluster.wherryOk(['down']);
    await cluster.wherryOk(['up'], slowly);
    await cluster.kubectlOk(['get', 'deployment', 'web']);
  },
);
