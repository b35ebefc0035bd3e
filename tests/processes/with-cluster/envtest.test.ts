// Starts the programs of `wherry envtest` as controller-runtime's pkg/internal/testing/controlplane does.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loopbackCertificates, renderKubeconfig } from '@wherry/pki';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { run, succeed } from '../../harness/run.ts';
import { freePorts } from '../../harness/store-processes.ts';
import { testFolder } from '../../harness/test-folder.ts';

const folder = testFolder('envtest');
const assets = join(folder, "it's bin/k8s/wherry");
const at = (name) => join(folder, name);

const removeFolder = () => rmSync(folder, { recursive: true, force: true });
afterAll(removeFolder);
beforeAll(async () => {
  removeFolder();
  mkdirSync(folder);
  const printed = await succeed(join(repository, 'wherry'), ['envtest', '--bin-dir', "it's bin"], { cwd: folder });
  expect(printed).toBe(`${assets}\n`);
});

/** @returns a function that stops the program, and gives its exit code */
function start(program, flags) {
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  const child = spawn(join(assets, program), args, { stdio: 'ignore' });
  const ended = once(child, 'exit');
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  return async () => {
    child.kill('SIGTERM');
    return (await ended)[0];
  };
}

async function startEtcd(port, peerPort) {
  const url = `http://127.0.0.1:${port}`;
  const stop = start('etcd', {
    'advertise-client-urls': url,
    'auto-compaction-retention': '1m',
    'data-dir': at('data'),
    'listen-client-urls': url,
    'listen-peer-urls': `http://127.0.0.1:${peerPort}`,
    'unsafe-no-fsync': true,
  });
  await eventually('etcd is healthy', async () => expect((await fetch(`${url}/health`)).status).toBe(200));
  return stop;
}

const kubectl = (...args) => run(join(assets, 'kubectl'), [`--kubeconfig=${at('kubeconfig')}`, ...args]);

async function startApiserver(port, etcdPort, more = {}) {
  const { ca, server, admin } = loopbackCertificates(Date.now());
  const url = `https://127.0.0.1:${port}/`;
  writeFileSync(at('apiserver.crt'), server.cert);
  writeFileSync(at('apiserver.key'), server.key);
  writeFileSync(at('ca.crt'), ca);
  writeFileSync(
    at('kubeconfig'),
    renderKubeconfig({ cluster: 'envtest', user: 'envtest', server: url, authority: ca, identity: admin }),
  );
  const stop = start('kube-apiserver', {
    'allow-privileged': true,
    'authorization-mode': 'RBAC',
    'bind-address': '127.0.0.1',
    'cert-dir': folder,
    'client-ca-file': at('ca.crt'),
    'disable-admission-plugins': 'ServiceAccount',
    'etcd-servers': `http://127.0.0.1:${etcdPort}`,
    'secure-port': port,
    'service-account-issuer': url,
    // envtest too gives a certificate for the public key.
    'service-account-key-file': at('apiserver.crt'),
    'service-account-signing-key-file': at('apiserver.key'),
    'service-cluster-ip-range': '10.0.0.0/24',
    ...more,
  });
  await eventually('the API server is healthy', async () =>
    expect(await kubectl('get', '--raw', '/healthz')).toMatchObject({ code: 0 }),
  );
  return stop;
}

test('--help tells envtest which flags to give', async () => {
  expect(await succeed(join(assets, 'etcd'), ['--help'])).toMatch(/^\s*--unsafe-no-fsync\b/m);
  expect(await succeed(join(assets, 'kube-apiserver'), ['--help'])).not.toMatch(/^\s*--insecure-port\b/m);
});

test('a control plane serves, stops, and starts again on its data with the flags that suites add', async () => {
  const [etcdPort, peerPort, port] = await freePorts(3);
  const stopEtcd = await startEtcd(etcdPort, peerPort);
  const stopApiserver = await startApiserver(port, etcdPort);
  expect(await kubectl('run', 'kept', '--image=any')).toMatchObject({ code: 0 });
  expect(await kubectl('get', 'pods', '--as=nobody')).toMatchObject({ stderr: expect.stringContaining('forbidden') });
  expect((await kubectl('api-versions')).stdout).toContain('batch/v1');
  expect(await stopApiserver()).toBe(0);
  expect(await stopEtcd()).toBe(0);

  await startEtcd(etcdPort, peerPort);
  await startApiserver(port, etcdPort, {
    'runtime-config': 'api/all=true,batch/v1=false',
    'enable-admission-plugins': 'OwnerReferencesPermissionEnforcement',
    'audit-log-format': 'json',
    'audit-log-maxsize': 0,
    'endpoint-reconciler-type': 'none',
    'request-timeout': '2m',
    profiling: 'False',
  });
  expect((await kubectl('get', 'pods', '-o', 'name')).stdout).toBe('pod/kept\n');
  expect((await kubectl('api-versions')).stdout).not.toContain('batch/v1');
});

test('the store refuses to serve other hosts without TLS', async () => {
  const refused = await run(join(assets, 'etcd'), [
    `--data-dir=${at('data')}`,
    '--listen-client-urls=http://0.0.0.0:1',
    '--advertise-client-urls=http://127.0.0.1:1',
    '--check-flags',
  ]);
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('Cannot use http://0.0.0.0:1') });
});
