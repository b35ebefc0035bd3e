import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { stateOf } from '../../../packages/clusters/src/host/process-identity.ts';
import { Cluster, onEtcd } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';

test.skipIf(onEtcd)('with --failures upstream, a first up ends only when pods are admitted', async () => {
  const cluster = new Cluster({ name: 'admitting', nodes: 0, port: 17443 });
  onTestFinished(async () => {
    await cluster.down();
    rmSync(cluster.home, { recursive: true, force: true });
  });
  await cluster.wherryOk(['up', '--name', 'admitting', '--nodes', '0', '--port', '17443', '--failures', 'upstream']);
  expect(await cluster.wherryOk(['run', 'first', '--image', 'wherry/echo:1'])).toContain('pod/first created');
});

describe('a first up that does not finish', () => {
  test.skipIf(onEtcd)('an interrupted first up leaves nothing', async () => {
    const other = new Cluster({ name: 'interrupted', nodes: 0, port: 17444 });
    const child = spawn('sh', [join(repository, 'wherry'), 'up', '--name', 'interrupted', '--nodes', '0'], {
      env: { ...process.env, WHERRY_HOME: other.home },
      stdio: 'ignore',
    });
    await eventually(
      'a daemon was started',
      () => expect(existsSync(join(other.home, 'interrupted/run/store-1.json'))).toBe(true),
      { everyMs: 5 },
    );
    const { process: store } = JSON.parse(readFileSync(join(other.home, 'interrupted/run/store-1.json'), 'utf8'));
    child.kill('SIGINT');
    const [code] = await once(child, 'exit');
    expect(code).toBe(130);
    expect(stateOf(store)).toBe('gone');
    expect(existsSync(join(other.home, 'interrupted'))).toBe(false);
    rmSync(other.home, { recursive: true });
  });

  test.skipIf(onEtcd)("a first up that fails shows the daemons' last warnings, and leaves nothing", async () => {
    const other = new Cluster({ name: 'failing', nodes: 0, port: 17447 });
    onTestFinished(async () => {
      await other.down();
      rmSync(other.home, { recursive: true, force: true });
    });
    const flags = ['--nodes', '0', '--port', '17447', '--kube-scheduler-arg', 'tls-cert-file=/nowhere'];
    const { code, stderr } = await other.wherry(['up', '--name', 'failing', ...flags]);
    expect([code, stderr]).toEqual([1, expect.stringMatching(/last warning of scheduler-1: .*\/nowhere/)]);
    expect(existsSync(join(other.home, 'failing'))).toBe(false);
  });

  test.skipIf(onEtcd)('an up that was killed half-way is finished by the next', async () => {
    const cluster = new Cluster({ name: 'lifecycle', nodes: 0, port: 17443 });
    onTestFinished(async () => {
      await cluster.down();
      rmSync(cluster.home, { recursive: true });
    });
    await cluster.up();
    const other = new Cluster({ name: 'half', nodes: 0, port: 17445 });
    const child = spawn('sh', [join(repository, 'wherry'), 'up', '--name', 'half', '--nodes', '0', '--port', '17445'], {
      env: { ...process.env, WHERRY_HOME: other.home },
      stdio: 'ignore',
    });
    try {
      await eventually(
        'a daemon was started',
        () => expect(existsSync(join(other.home, 'half/run/store-1.json'))).toBe(true),
        { everyMs: 5 },
      );
      child.kill('SIGKILL');
      await once(child, 'exit');
      await other.wherryOk(['up']);
      await other.allHealthy();
      // Both clusters at once: neither took the other's ports.
      await cluster.allHealthy();
    } finally {
      await other.down();
    }
    expect(existsSync(join(other.home, 'half'))).toBe(false);
    rmSync(other.home, { recursive: true });
  });
});

describe('refusals are one sentence and leave nothing', () => {
  const cluster = new Cluster({ name: 'refused', nodes: 0, port: 17446 });
  afterAll(() => rmSync(cluster.home, { recursive: true, force: true }));
  const refusal = async (args: readonly string[]): Promise<string> => {
    const { code, stderr } = await cluster.wherry(args);
    expect(code).toBe(1);
    expect(existsSync(join(cluster.home, 'refused'))).toBe(false);
    return stderr.split('\n').find((line) => line.startsWith('wherry: ')) ?? stderr;
  };

  test('a port in use', async () => {
    const server = createServer().listen(17446, '0.0.0.0');
    await once(server, 'listening');
    try {
      expect(await refusal(['up', '--nodes', '0', '--port', '17446'])).toBe(
        'wherry: Port 17446 is in use by another process: free it, or choose another with --port',
      );
    } finally {
      server.close();
    }
  });

  test('a store that could not have a majority', async () => {
    expect(await refusal(['up', '--stores', '2'])).toMatch(/^wherry: Cannot start 2 stores: a store has 1, 3, 5 or 7/);
  });

  test('no Docker engine where one was asked for', async () => {
    const { stderr, code } = await cluster.wherry(['up', '--runtime', 'docker'], {
      environment: { DOCKER_HOST: 'tcp://127.0.0.1:1' },
    });
    expect(code).toBe(1);
    expect(stderr).toContain(
      'wherry: Cannot run nodes on Docker: no Docker engine answers at tcp://127.0.0.1:1 (connect ECONNREFUSED 127.0.0.1:1)',
    );
    expect(existsSync(join(cluster.home, 'refused'))).toBe(false);
  });
});
