import { readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { ensureProgram } from '../../harness/debian.ts';
import { eventually } from '../../harness/eventually.ts';
import { officialApiServerProgram } from '../../harness/official-programs.ts';

const program = await officialApiServerProgram();

describe.skipIf(program === undefined)('wherry up --official all', () => {
  const flags = ['--official=all', `--official-dir=${dirname(program ?? '')}`, '--stores=3', '--runtime=hollow'];
  // On a busy machine an official program may miss its renew deadline, and then it exits.
  const alone = ['--kube-scheduler-arg=leader-elect=false', '--kube-controller-manager-arg=leader-elect=false'];
  const cluster = new Cluster({ name: 'official-all', nodes: 1, port: 17_493, flags: [...flags, ...alone] });

  beforeAll(async () => {
    await ensureProgram('etcd', 'etcd-server');
    await ensureProgram('etcdctl', 'etcd-client');
    await cluster.up();
  }, 400_000);
  afterAll(async () => {
    await cluster.down();
    rmSync(cluster.home, { recursive: true, force: true });
  });

  test('runs a Deployment, serves its metrics, and deletes its namespace', async () => {
    const { daemons } = JSON.parse(await cluster.wherryOk(['status', '-o', 'json']));
    const running = daemons.flatMap(({ pid, official }) =>
      official ? readFileSync(`/proc/${pid}/comm`, 'utf8').trim() : [],
    );
    expect(running).toEqual(['etcd', 'etcd', 'etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller']);
    await cluster.kubectlOk(['create', 'namespace', 'shop']);
    await cluster.kubectlOk(['-n', 'shop', 'create', 'deployment', 'web', '--image=any', '--replicas=2']);
    await cluster.kubectlOk(['-n', 'shop', 'rollout', 'status', 'deployment', 'web', '--timeout=120s']);
    await eventually(
      'kubectl top shows the node',
      async () => {
        expect(await cluster.kubectlOk(['top', 'nodes'])).toContain('node-1');
      },
      { timeoutMs: 120_000, everyMs: 2000 },
    );
    await cluster.kubectlOk(['delete', 'namespace', 'shop', '--timeout=120s']);
  }, 400_000);

  test('a snapshot of etcd names its revision, and is restored', async () => {
    const file = [join(cluster.home, 'etcd.db'), '--name', cluster.name];
    await cluster.kubectlOk(['create', 'configmap', 'before']);
    expect(await cluster.wherryOk(['store', 'snapshot', 'save', ...file])).toMatch(/^Saved revision [1-9]/);
    await cluster.kubectlOk(['create', 'configmap', 'after']);
    await cluster.wherryOk(['store', 'snapshot', 'restore', ...file, '--restart'], { timeoutMs: 300_000 });
    const names = await cluster.kubectlOk(['get', 'configmaps', '-o', 'name']);
    expect(names).toContain('configmap/before');
    expect(names).not.toContain('configmap/after');
  }, 400_000);

  test('the lab records the election after the leader of etcd is killed', async () => {
    const { stdout, stderr } = await cluster.wherry(
      ['lab', 'run', 'leader-kill', '--cluster', cluster.name, '--yes', '-o', 'json'],
      { timeoutMs: 300_000 },
    );
    expect(stdout, stderr).not.toBe('');
    const { report, invariants, official } = JSON.parse(stdout);
    expect(Object.keys(official)).toHaveLength(4);
    expect(
      invariants.slice(0, 4).map(({ verdict }) => verdict),
      stderr,
    ).toEqual(['held', 'held', 'held', 'held']);
    expect(readFileSync(report, 'utf8')).toContain('Wins the election');
    const { spans } = JSON.parse(readFileSync(join(report, '../run.json'), 'utf8'));
    expect(
      new Set(spans.flatMap(({ lane, what }) => (what.startsWith('leads, term') ? lane : []))).size,
    ).toBeGreaterThan(1);
  }, 400_000);
});
