// Each command is stopped at its first write, then at the next one that it reaches, and so on until it succeeds. So
// every run begins with what the last one left, and must get further.

import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { authorityHashes } from '../../../packages/cli/src/addons/cluster-info.ts';
import { someOf } from '../../harness/some-of.ts';
import { createSecret, encryptedCluster, secretNames } from './encrypted-cluster.ts';

const RUNS_MAX = 300;

const cluster = encryptedCluster('interrupted', 17_810, ['--stores=3']);
const [log, backup] = ['faults.log', 'backup.db'].map((name) => join(cluster.home, name));

describe.each(someOf(['SIGKILL', 'ENOSPC'], 1))('with %s at each write', (kind) => {
  /**
   * @param check runs after each failure
   * @param isDone whether the command has had its effect, after which another run would be refused
   * @returns the writes at which the command was stopped
   */
  async function atEachWrite(args, { check = async () => {}, isDone = () => false } = {}) {
    const preload = `--import=${new URL('write-faults.ts', import.meta.url)}`;
    const environment = { NODE_OPTIONS: preload, FAULT_LOG: log, FAULT_KIND: kind, FAULT_FOLDER: cluster.home };
    writeFileSync(log, '');
    for (let runs = 1; ; runs++) {
      const { code, stderr } = await cluster.wherry(args, { environment, timeoutMs: 600_000 });
      const writes = readFileSync(log, 'utf8').split('\n').slice(0, -1);
      const context = `after ${writes.at(-1)}: ${stderr}`;
      if (code === 0) {
        return writes.join('\n');
      }
      // The command failed because of a new fault, and not because of the last one.
      expect(writes.length, context).toBeGreaterThanOrEqual(runs);
      expect(runs, `a name that differs in each run counts as a new write; ${context}`).toBeLessThan(RUNS_MAX);
      if (kind === 'ENOSPC') {
        expect(stderr, context).toContain('no space left');
      } else {
        expect(code, context).toBeNull();
      }
      await check();
      if (isDone()) {
        return writes.join('\n');
      }
    }
  }

  beforeAll(async () => {
    mkdirSync(cluster.home, { recursive: true });
    await cluster.down();
  });
  afterAll(async () => {
    await cluster.wherry(['reset', '--force', '--name=joined']);
    await cluster.wherryOk(['down', '--delete']);
    rmSync(cluster.home, { recursive: true });
  });

  test('the first up', async () => {
    expect(await atEachWrite(['up', ...cluster.upFlags])).toMatch(/ca\.crt[\s\S]*scheduler-1\.json/);
    await createSecret(cluster, 'first');
  });

  test('store snapshot save, over an earlier backup', async () => {
    await cluster.wherryOk(['store', 'snapshot', 'save', backup]);
    const isWhole = () => cluster.wherryOk(['store', 'snapshot', 'status', backup]);
    const save = ['store', 'snapshot', 'save', backup, '--keys-file', `${backup}.keys`];
    expect(await atEachWrite(save, { check: isWhole })).toMatch(/backup\.db\.keys[\s\S]*backup\.db/);
    await createSecret(cluster, 'second');
  });

  test('secrets-encrypt rotate-keys', async () => {
    expect(await atEachWrite(['secrets-encrypt', 'rotate-keys'])).toContain('encryption-config.before-');
    expect(await secretNames(cluster)).toEqual(['first', 'second']);
  });

  test('pki renew', async () => {
    expect(await atEachWrite(['pki', 'renew', 'clients/admin', 'apiserver'])).toContain('.crt');
    await cluster.wherryOk(['up']);
    expect(await secretNames(cluster)).toEqual(['first', 'second']);
  });

  test('join', async () => {
    const token = (await cluster.wherryOk(['token', 'create'])).trim();
    const [hash] = authorityHashes(cluster.read('pki/ca.crt'));
    const discovery = ['127.0.0.1:17810', `--token=${token}`, `--discovery-token-ca-cert-hash=${hash}`];
    const flags = ['--name=joined', '--node-name=far', '--runtime=hollow', '--node-ip=127.0.0.1'];
    const ports = ['--kubelet-arg=port=17811', '--kubelet-arg=healthz-port=17812'];
    const join = ['join', ...discovery, ...flags, ...ports];
    expect(await atEachWrite(join)).toContain('kubelet-far.json');
    expect(await cluster.wherryOk(['get', 'nodes'])).toMatch(/^far +Ready/m);
    await atEachWrite(['reset', '--force', '--name=joined']);
    expect(existsSync(`${cluster.home}/joined`)).toBe(false);
    await cluster.wherryOk(['delete', 'node', 'far']);
  });

  test('store member remove and add', async () => {
    const { members } = JSON.parse(await cluster.wherryOk(['store', 'member', 'list', '-o', 'json']));
    const [url] = members.find(({ name }) => name === 'store-3').peerUrls;
    await cluster.wherryOk(['daemon', 'kill', 'store-3']);
    const hasMembers = (count) => () =>
      JSON.parse(readFileSync(cluster.path('cluster.json'))).storeMembers?.length === count;
    expect(await atEachWrite(['store', 'member', 'remove', 'store-3'], { isDone: hasMembers(2) })).toContain(
      'cluster.json',
    );
    expect(await atEachWrite(['store', 'member', 'add', url], { isDone: hasMembers(3) })).toContain('cluster.json');
    await cluster.wherryOk(['daemon', 'start', 'store-3']);
    await cluster.allHealthy();
  });

  test('down, and store snapshot restore: the store has its old data or the backup', async () => {
    await atEachWrite(['down']);
    const restore = ['store', 'snapshot', 'restore', backup];
    const check = async () => {
      if (!existsSync(cluster.path('data/switch.json'))) {
        return;
      }
      await cluster.wherryOk(['up']);
      expect(await secretNames(cluster)).toEqual(['first']);
      await cluster.wherryOk(['down']);
    };
    expect(await atEachWrite(restore, { check })).toContain('store-3.before-restore-');
    await cluster.wherryOk(['up']);
    expect(await secretNames(cluster)).toEqual(['first']);
  });

  test('store recover', async () => {
    await cluster.wherryOk(['down']);
    for (const name of ['store-2', 'store-3']) {
      rmSync(cluster.path('data', name), { recursive: true });
    }
    const isDone = () => existsSync(cluster.path('data/switch.json'));
    expect(await atEachWrite(['store', 'recover', '--yes'], { isDone })).toContain('store-1.before-recover-');
    await atEachWrite(['up']);
    expect(await secretNames(cluster)).toEqual(['first']);
  });

  test('pki rotate-ca', async () => {
    const before = readFileSync(cluster.path('pki/ca.crt'), 'utf8');
    expect(await atEachWrite(['pki', 'rotate-ca'])).toContain('rotation.json');
    expect(readFileSync(cluster.path('pki/ca.crt'), 'utf8')).not.toContain(before);
    expect(await secretNames(cluster)).toEqual(['first']);
    expect(globSync('{.,pki,pki/*,run,kubeconfigs}/.*.tmp', { cwd: cluster.path() })).toEqual([]);
  });

  test('down --delete', async () => {
    await atEachWrite(['down', '--delete']);
    expect(existsSync(cluster.path())).toBe(false);
  });
});
