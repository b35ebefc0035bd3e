// The control plane with --stand-in, on the flags of kubeadm and of hardening guides.
import { spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { connect } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { loopbackCertificates, renderKubeconfig } from '@wherry/pki';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { freePorts } from '../../harness/store-processes.ts';
import { testFolder } from '../../harness/test-folder.ts';

const folder = testFolder('stand-ins');
const [etcdPort, apiPort, schedulerPort, managerPort] = await freePorts(4);
const first = loopbackCertificates(Date.now());
const running = [];
const logs = {};
const write = (name, contents) => writeFileSync(join(folder, name), contents);

function start(daemon, flags) {
  const args = ['daemon', 'exec', daemon, '--stand-in', ...flags.split(/\s+/)];
  const child = spawn(join(repository, 'wherry'), args, { cwd: folder, stdio: ['ignore', 'ignore', 'pipe'] });
  logs[daemon] = '';
  child.stderr.on('data', (chunk) => {
    logs[daemon] += chunk;
  });
  running.push({ child, ended: once(child, 'close') });
}

async function get(port, path, options = {}) {
  const sent = request({ host: '127.0.0.1', port, path, rejectUnauthorized: false, agent: false, ...options });
  const [response] = await once(sent.end(options.body), 'response');
  const { fingerprint } = response.socket.getPeerCertificate();
  return { status: response.statusCode, headers: response.headers, fingerprint, body: await text(response) };
}
const until = (status, ...target) =>
  eventually(`${target[1]} gets ${status}`, async () => expect(await get(...target)).toMatchObject({ status }));

beforeAll(async () => {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  write('ca.crt', first.ca);
  write('apiserver.crt', first.server.cert);
  write('apiserver.key', first.server.key);
  write('sa.key', first.server.key);
  write(
    'policy',
    JSON.stringify({
      apiVersion: 'audit.k8s.io/v1',
      kind: 'Policy',
      omitManagedFields: true,
      rules: [{ level: 'RequestResponse', namespaces: ['kube-public'] }],
    }),
  );
  write(
    'admin.conf',
    renderKubeconfig({
      cluster: 'a',
      user: 'a',
      server: `https://127.0.0.1:${apiPort}`,
      authority: first.ca,
      identity: first.admin,
    }),
  );
  const suites = ['ECDSA', 'RSA'].map((key) => `TLS_ECDHE_${key}_WITH_AES_128_GCM_SHA256`);
  const hardened = `--bind-address=127.0.0.1 --profiling=false --tls-min-version=VersionTLS12 --tls-cipher-suites=${suites}`;
  start(
    'store',
    `--listen-client-urls=http://127.0.0.1:${etcdPort} --advertise-client-urls=http://127.0.0.1:${etcdPort}
    --feature-gates=InitialCorruptCheck=true --auto-tls=false`,
  );
  start(
    'apiserver',
    `${hardened} --secure-port=${apiPort} --etcd-servers=127.0.0.1:${etcdPort} --cert-dir=. --service-account-issuer=a
    --client-ca-file=ca.crt --service-account-key-file=sa.key --service-account-signing-key-file=sa.key
    --authorization-mode=Node,RBAC --service-account-lookup=true --strict-transport-security-directives=max-age=1
    --audit-policy-file=policy --audit-log-path=new/audit.log --audit-log-mode=blocking-strict`,
  );
  await until(200, apiPort, '/readyz');
  const leader = `${hardened} --kubeconfig=admin.conf --authentication-kubeconfig=admin.conf --authorization-kubeconfig=admin.conf`;
  start('scheduler', `${leader} --secure-port=${schedulerPort}`);
  start('controller-manager', `${leader} --secure-port=${managerPort} --use-service-account-credentials`);
  await until(200, schedulerPort, '/readyz');
  await until(200, managerPort, '/healthz');
});

afterAll(async () => {
  for (const { child } of running) {
    child.kill('SIGKILL');
  }
  await Promise.all(running.map(({ ended }) => ended));
  rmSync(folder, { recursive: true, force: true });
});

test("the API server has upstream's defaults, and nobody warns of a flag", async () => {
  expect(await get(apiPort, '/api')).toMatchObject({
    status: 403,
    headers: { 'strict-transport-security': 'max-age=1' },
  });
  expect((await get(apiPort, '/apis', first.admin)).body).not.toMatch(/alpha|beta/);
  expect((await get(apiPort, '/readyz?verbose&exclude=etcd')).body).toContain('[+]etcd excluded: ok');
  expect(await get(apiPort, '/readyz/poststarthook/rbac/bootstrap-roles', first.admin)).toMatchObject({ body: 'ok' });
  expect(Object.values(logs).join()).not.toContain('no effect');
});

// The API server was given its certificate. A self-signed one has an RSA key, as upstream's.
test.each([
  ['API server', apiPort, 'ECDSA'],
  ['scheduler', schedulerPort, 'RSA'],
  ['manager', managerPort, 'RSA'],
])('the %s restricts ciphers, has no profiles, and guards its metrics also on loopback', async (_, port, key) => {
  const withAes = (name) => get(port, '/livez', { maxVersion: 'TLSv1.2', ciphers: `ECDHE-${key}-${name}` });
  expect(await withAes('AES128-GCM-SHA256')).toMatchObject({ status: 200 });
  await expect(withAes('AES256-GCM-SHA384')).rejects.toThrow('handshake failure');
  expect(await (await fetch(`http://127.0.0.1:${port}`)).text()).toBe(
    'Client sent an HTTP request to an HTTPS server.\n',
  );
  expect(await get(port, '/metrics')).toMatchObject({ status: 403 });
  expect(await get(port, '/metrics', first.admin)).toMatchObject({ status: 200 });
  expect(await get(port, '/debug/pprof/', first.admin)).toMatchObject({ status: 404 });
});

test('each new leader writes an Event', async () => {
  const path = '/api/v1/namespaces/kube-system/events?fieldSelector=reason=LeaderElection';
  await eventually('both lead', async () =>
    expect(JSON.parse((await get(apiPort, path, first.admin)).body).items).toHaveLength(2),
  );
});

const send = (method, path, object) =>
  get(apiPort, path, {
    ...first.admin,
    method,
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(object),
  });

test("the manager publishes its kubeconfig's CA, and its user has no controller's role", async () => {
  await until(200, apiPort, '/api/v1/namespaces/default/configmaps/kube-root-ca.crt', first.admin);
  await until(200, managerPort, '/healthz/job-controller', first.admin);
  const headers = { 'impersonate-user': 'system:kube-controller-manager' };
  const asManager = { ...first.admin, method: 'DELETE', headers };
  expect(await get(apiPort, '/api/v1/namespaces/default/pods/a', asManager)).toMatchObject({ status: 403 });
});

test("a manager exits if a node's pod range is outside its own", async () => {
  await send('POST', '/api/v1/nodes', { metadata: { name: 'n1' }, spec: { podCIDR: '10.244.0.0/24' } });
  start(
    'controller-manager',
    '--kubeconfig=admin.conf --secure-port=0 --leader-elect=false --allocate-node-cidrs --cluster-cidr=10.200.0.0/16',
  );
  expect(await running.at(-1).ended).toEqual([1, null]);
  expect(logs['controller-manager']).toContain(
    'failed to mark cidr[10.244.0.0/24] at idx [0] as occupied for node: n1',
  );
});

test('a server without a store holds its port', async () => {
  const [port, absent] = await freePorts(2);
  const flags = `--bind-address=127.0.0.1 --secure-port=${port} --etcd-servers=http://127.0.0.1:${absent} --cert-dir=own`;
  start(
    'apiserver',
    `${flags} --service-account-issuer=a --service-account-key-file=sa.key --service-account-signing-key-file=sa.key`,
  );
  await eventually('a connection is accepted', async () => {
    await using socket = connect(port, '127.0.0.1');
    await once(socket, 'connect');
  });
  await expect(get(port, '/livez', { signal: AbortSignal.timeout(500) })).rejects.toThrow();
});

test('audit events tell why a request was refused, and when a watch has ended', async () => {
  const path = '/api/v1/namespaces/kube-public';
  await get(apiPort, path);
  await get(apiPort, path, first.admin);
  await get(apiPort, `${path}/pods?watch=1&timeoutSeconds=1`, first.admin);
  const log = () => readFileSync(join(folder, 'new/audit.log'), 'utf8');
  await eventually('the watch has ended', () => expect(log()).toMatch(/"ResponseComplete".*"verb":"watch"/));
  expect(log()).toMatch(/"responseStatus".*cannot get resource.*"authorization.k8s.io\/decision":"forbid"/);
  expect(log()).not.toContain('managedFields');
});

test('the API server follows its certificate and the client CA, but not to an invalid file', async () => {
  write('ca.crt', 'garbage');
  await eventually('it is noticed', () => expect(logs.apiserver).toContain('the previous ones stay in force'));
  expect(await get(apiPort, '/api', first.admin)).toMatchObject({ status: 200 });
  const second = loopbackCertificates(Date.now());
  write('apiserver.crt', second.server.cert);
  write('apiserver.key', second.server.key);
  write('ca.crt', second.ca);
  const { fingerprint } = new X509Certificate(second.server.cert);
  await eventually('both are new', async () =>
    expect(await get(apiPort, '/api', second.admin)).toMatchObject({ status: 200, fingerprint }),
  );
  expect(await get(apiPort, '/api', first.admin)).toMatchObject({ status: 401 });
  await eventually('the cause is logged', () =>
    expect(logs.apiserver).toMatch(/"Unable to authenticate the request" err=".*signed by unknown authority/),
  );
});
