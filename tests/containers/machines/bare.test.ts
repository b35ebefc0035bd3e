// What a student types on bare machines.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { launchChromium } from '../../harness/chromium.ts';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { FIRST, SLOW, TestMachines } from './test-machines.ts';

const cluster = new TestMachines('machines-bare');
const INIT = 'kubeadm init --config /etc/kubernetes/kubeadm.yaml';

beforeAll(async () => expect(await cluster.create('--bare --nodes 1')).toContain(INIT));
afterAll(() => cluster.remove());

async function joinWorker() {
  await cluster.on('node-1', await cluster.on(FIRST, 'kubeadm token create --print-join-command'));
  await cluster.on(FIRST, 'kubectl wait node/node-1 --for condition=Ready --timeout 3m');
}

async function expectWorkingCluster() {
  await cluster.on(FIRST, 'kubectl -n kube-system rollout status deploy/coredns --timeout 3m');
  await cluster.on(FIRST, 'kubectl -n kube-system wait daemonset/network-policy --for create --timeout 3m');
  await cluster.on(FIRST, 'kubectl -n kube-system rollout status daemonset/network-policy --timeout 3m');
  await cluster.wherry('up');
  await cluster.healthy();
  expect(await cluster.wherry('doctor')).toContain('a pod on node-1 reaches kubernetes.default');
}

test('kubeadm init and join make a cluster', async () => {
  expect(await cluster.wherry('doctor')).toContain('kubeadm has not run on control-plane-1, node-1');
  expect(await cluster.on(FIRST, INIT)).toContain('[kubelet-finalize]');
  await joinWorker();
  expect(await cluster.on(FIRST, 'kubeadm token list')).toContain('system:bootstrappers:kubeadm:default-node-token');
  await expectWorkingCluster();
});

test('the API server and etcd serve renewed certificates without a restart', async () => {
  const pids = () => cluster.on(FIRST, 'pgrep -x "etcd|kube-apiserver"');
  const before = await pids();
  await cluster.on(FIRST, 'kubeadm certs renew all');
  for (const [port, file] of [
    [6443, 'apiserver.crt'],
    [2379, 'etcd/server.crt'],
  ]) {
    const serial = await cluster.on(FIRST, `openssl x509 -noout -serial -in /etc/kubernetes/pki/${file}`);
    const served = `openssl s_client -connect 127.0.0.1:${port} | openssl x509 -noout -serial`;
    await eventually(`${file} is served`, async () => expect(await cluster.on(FIRST, served)).toBe(serial), SLOW);
  }
  expect(await pids()).toBe(before);
});

test('a renewal of certificates does not bring back the deleted enforcer of policies', async () => {
  await cluster.on(FIRST, 'kubectl delete -f /etc/kubernetes/network-policy.yaml');
  const runs = async () =>
    (await cluster.on(FIRST, 'journalctl -u wherry-network-policy.service')).match(/Deactivated/g).length;
  await eventually(
    'earlier runs have ended',
    () => cluster.on(FIRST, '! systemctl is-active wherry-network-policy.service'),
    SLOW,
  );
  const before = await runs();
  await cluster.on(FIRST, 'kubeadm certs renew super-admin.conf');
  await eventually('the unit has run again', async () => expect(await runs()).toBeGreaterThan(before), SLOW);
  expect(await cluster.wherry('get daemonsets -n kube-system -o name')).toBe('daemonset.apps/kube-proxy\n');
});

test('the console shows the programs and Events, and pauses a machine until it ends', async () => {
  const env = { ...process.env, ...cluster.environment };
  const child = spawn('sh', [join(repository, 'wherry'), 'console'], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => child.kill('SIGINT'));
  const [link] = await once(child.stdout, 'data');
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(SLOW.timeoutMs);
  await page.goto(String(link).trim());
  await page.getByText('Successfully assigned').first().waitFor();
  await page.locator('.daemon', { hasText: 'store-1' }).click();
  await page.getByRole('button', { name: 'Pause machine' }).click();
  await page.locator('.daemon.paused', { hasText: 'apiserver-1' }).waitFor();
  child.kill('SIGINT');
  await cluster.healthy();
});

test('kubeadm reset leaves machines on which init, now with flags, works again', async () => {
  for (const node of ['node-1', FIRST]) {
    await cluster.on(node, 'kubeadm reset --force');
  }
  expect(await cluster.on(FIRST, 'ctr -n k8s.io tasks list -q; ls /var/lib/etcd')).toBe('');
  expect((await cluster.status()).machines.map(({ bare }) => bare)).toEqual([true, true, false]);
  const flags = '--kubernetes-version v1.37.0 --pod-network-cidr 10.244.0.0/16';
  await cluster.on(FIRST, `kubeadm init ${flags}`);
  await joinWorker();
  await expectWorkingCluster();
});
