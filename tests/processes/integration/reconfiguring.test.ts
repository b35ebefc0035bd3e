import { X509Certificate } from 'node:crypto';
import { copyFileSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { CertificateSigningRequest, ConfigMap } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { run } from '../../harness/run.ts';

const cluster = new Cluster({ name: 'reconfigured', nodes: 0, port: 17_511, expectedErrors: ['command failed'] });
const read = (file: string) => readFileSync(cluster.path(file), 'utf8');
const base64 = (text: string) => Buffer.from(text).toString('base64');

beforeAll(async () => {
  await cluster.up();
});
afterAll(async () => {
  await cluster.down();
  rmSync(cluster.home, { recursive: true });
});

describe('extra flags for daemons', () => {
  const scheduler = () => read('run/scheduler-1.json');

  test('override generated ones, persist and can be removed', async () => {
    await cluster.wherryOk(['up', '--kube-scheduler-arg', 'leader-elect=false']);
    await cluster.wherryOk(['up']);
    expect(scheduler()).toContain('--leader-elect=false');
    await cluster.wherryOk(['up', '--kube-scheduler-arg', 'leader-elect-']);
    expect(scheduler()).toContain('--leader-elect=true');
  });

  test('a mistyped flag stops no daemon', async () => {
    const before = scheduler();
    const { code, stderr } = await cluster.wherry(['up', '--kube-scheduler-arg', 'nonsense=1']);
    expect([code, stderr]).toEqual([1, expect.stringContaining('Unknown flag --nonsense')]);
    expect(scheduler()).toBe(before);
  });

  test.each(['apiserver', 'scheduler'])('a flag with which the %s cannot start is rolled back', async (kind) => {
    const { code, stderr } = await cluster.wherry(['up', `--kube-${kind}-arg`, 'tls-cert-file=/nowhere']);
    expect([code, stderr]).toEqual([1, expect.stringContaining('/nowhere')]);
    expect(read('cluster.json')).not.toContain('/nowhere');
    await eventually('all are well', async () => {
      expect(await cluster.wherryOk(['status', '-o', 'json'])).not.toContain('"healthy": false');
    });
  });
});

/** A certificate as the cluster's own signer makes it. */
async function requestCertificate(): Promise<X509Certificate> {
  const key = ['-newkey', 'rsa:2048', '-nodes', '-keyout', join(cluster.home, 'ann.key')];
  const { stdout } = await run('openssl', ['req', '-new', '-subj', '/CN=ann', ...key]);
  const spec = { request: base64(stdout), signerName: 'kubernetes.io/kube-apiserver-client', usages: ['client auth'] };
  const type = { apiVersion: 'certificates.k8s.io/v1', kind: 'CertificateSigningRequest' };
  await cluster.apply(JSON.stringify({ ...type, metadata: { name: 'ann' }, spec }));
  await cluster.kubectlOk(['certificate', 'approve', 'ann']);
  return eventually('it is signed', async () => {
    const { status } = await cluster.get<CertificateSigningRequest>(['csr', 'ann']);
    return new X509Certificate(Buffer.from(status?.certificate ?? '', 'base64'));
  });
}

test('CAs are rotated phase by phase, and the published bundles follow', async () => {
  const rotate = (...flags: readonly string[]) =>
    cluster.wherryOk(['pki', 'rotate-ca', '--name', cluster.name, ...flags], { timeoutMs: 120_000 });
  const old = join(cluster.home, 'old.kubeconfig');
  const asOld = () => cluster.kubectl(['get', '--raw', '/api', '--kubeconfig', old]);
  const published = async (namespace: string, name: string) =>
    (await cluster.get<ConfigMap>(['configmap', name, '-n', namespace])).data;
  await cluster.apply('{ "apiVersion": "v1", "kind": "Node", "metadata": { "name": "elsewhere" } }');

  await expect(rotate()).rejects.toThrow('locking out nodes that have joined (elsewhere)');
  copyFileSync(cluster.kubeconfig, old);
  await rotate('--force', '--until', 'reissue');
  expect((await asOld()).code).toBe(0);
  const requested = await requestCertificate();
  await rotate('--force');

  expect((await asOld()).stderr).toContain('You must be logged in');
  const authority = read('pki/ca.crt');
  expect(requested.checkIssued(new X509Certificate(authority))).toBe(true);
  expect(await published('default', 'kube-root-ca.crt')).toEqual({ 'ca.crt': authority });
  expect(await published('kube-public', 'cluster-info')).toEqual({
    kubeconfig: expect.stringContaining(base64(authority)),
  });
  expect(await published('kube-system', 'extension-apiserver-authentication')).toMatchObject({
    'client-ca-file': authority,
    'requestheader-client-ca-file': read('pki/front-proxy-ca.crt'),
  });
}, 300_000);
