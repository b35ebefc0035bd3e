// A test for the module that `npx pepr init` writes, with its webhooks and watches on this machine. Copy it there, and:
//
//   wherry with-cluster -- npx vitest run
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { K8s, kind } from 'pepr';
import { beforeAll, expect, test, vi } from 'vitest';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 600_000 });
const patience = { timeout: 100_000, interval: 200 };

const configMap = (name: string, annotations = {}) =>
  K8s(kind.ConfigMap).Create({ metadata: { name, namespace: 'pepr-demo', annotations }, data: { key: 'value' } });

beforeAll(async () => {
  expect(process.env.WHERRY_CLUSTER, 'run this test through wherry with-cluster').toBeDefined();
  await K8s(kind.Namespace).Create({ metadata: { name: 'pepr-demo' } });
  // Pepr's certificate takes a name, not an address. Its server is a child process, so the whole group is ended.
  const pepr = spawn('node_modules/.bin/pepr', ['dev', '--yes', '--host', 'localhost'], {
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const exited = once(pepr, 'exit');
  let log = '';
  await new Promise((resolve, reject) => {
    exited.then(() => reject(new Error(`pepr dev has ended:\n${log}`)), reject);
    pepr.stdout.on('data', (text) => {
      log += text;
      if (log.includes('Controller startup complete')) {
        resolve(undefined);
      }
    });
  });
  return async () => {
    process.kill(-Number(pepr.pid), 'SIGKILL');
    await exited;
  };
});

test('a ConfigMap is changed, and Pepr stores that in a custom resource', async () => {
  expect((await configMap('example-1')).metadata?.labels).toEqual({ pepr: 'was-here' });
  const stores = K8s(kind.GenericKind, { kindOverride: { group: 'pepr.dev', version: 'v1', kind: 'PeprStore' } });
  await expect.poll(async () => JSON.stringify(await stores.Get()), patience).toContain('example-1":"was-here"');
});

test('a ConfigMap is refused', async () => {
  await expect(configMap('bad', { evil: 'true' })).rejects.toMatchObject({
    data: { code: 422, message: expect.stringContaining('No evil CM annotations allowed.') },
  });
});

test('a new namespace gets a ConfigMap, and can be deleted', async () => {
  const { metadata } = await K8s(kind.Namespace).Create({ metadata: { name: 'pepr-demo-2' } });
  const applied = () => K8s(kind.ConfigMap).InNamespace('pepr-demo-2').Get('pepr-ssa-demo');
  await expect.poll(applied, patience).toMatchObject({ data: { 'ns-uid': metadata?.uid } });

  await K8s(kind.Namespace).Delete('pepr-demo-2');
  const names = async () => (await K8s(kind.Namespace).Get()).items.map((each) => each.metadata?.name);
  await expect.poll(names, patience).not.toContain('pepr-demo-2');
});
