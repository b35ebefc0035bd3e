import { createPrivateKey, createPublicKey, X509Certificate } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  type CertificateSpec,
  controlPlaneCertificates,
  nodeCertificates,
  storeCertificates,
} from './certificate-specs.ts';
import { checkCertificate } from './check-certificate.ts';
import { readPair } from './files.ts';
import { tokenAlgorithm, tokenKeyId } from './signed-token.ts';
import { ensureTree } from './tree.ts';

const nowMs = Date.parse('2026-03-01T12:00:00Z');
const dayMs = 24 * 3_600_000;
const names = {
  ipAddresses: ['172.30.0.1'],
  dnsNames: ['host-a'],
  serviceIp: '10.96.0.1',
  clusterDomain: 'cluster.local',
};
const specs = [
  ...controlPlaneCertificates(names),
  ...nodeCertificates({ name: 'node-1', ipAddresses: ['172.30.0.11'] }),
];
let folder: string;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-pki-'));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

const certificate = async (name: string): Promise<X509Certificate> =>
  new X509Certificate(await readFile(join(folder, `${name}.crt`), 'utf8'));

test('ensureTree creates kubeadm’s files, and a second run creates nothing', async () => {
  const made = await ensureTree(folder, specs, nowMs);
  expect(made.map((one) => one.name).sort()).toEqual(
    ['ca', 'etcd/ca', 'front-proxy-ca', 'sa', ...specs.map((spec) => spec.name)].sort(),
  );
  expect(await ensureTree(folder, specs, nowMs)).toEqual([]);
  expect((await stat(join(folder, 'ca.key'))).mode & 0o777).toBe(0o600);
  expect(await readFile(join(folder, 'sa.pub'), 'utf8')).toContain('BEGIN PUBLIC KEY');
});

test('service account tokens use the one signing algorithm that all OpenID Connect clients support', async () => {
  await ensureTree(folder, specs, nowMs);
  const key = createPrivateKey(await readFile(join(folder, 'sa.key'), 'utf8'));
  expect(tokenAlgorithm(key)).toBe('RS256');
  expect(tokenKeyId(createPublicKey(key))).toBe(
    tokenKeyId(createPublicKey(await readFile(join(folder, 'sa.pub'), 'utf8'))),
  );
});

test('the API server’s certificate carries every name clients use', async () => {
  await ensureTree(folder, specs, nowMs);
  const apiserver = await certificate('apiserver');
  for (const name of ['kubernetes', 'kubernetes.default.svc.cluster.local', 'localhost', 'host-a']) {
    expect(apiserver.checkHost(name), name).toBe(name);
  }
  for (const address of ['10.96.0.1', '127.0.0.1', '172.30.0.1']) {
    expect(apiserver.checkIP(address)).toBe(address);
  }
  expect(apiserver.keyUsage).toEqual(['1.3.6.1.5.5.7.3.1']);
  expect(apiserver.ca).toBe(false);
});

test.each([
  { name: 'clients/admin', subject: 'O=system:masters\nCN=kubernetes-admin', authority: 'ca' },
  { name: 'nodes/node-1/kubelet-client', subject: 'O=system:nodes\nCN=system:node:node-1', authority: 'ca' },
  { name: 'clients/scheduler', subject: 'CN=system:kube-scheduler', authority: 'ca' },
  { name: 'apiserver-etcd-client', subject: 'CN=kube-apiserver-etcd-client', authority: 'etcd/ca' },
])('$name is signed by $authority for its subject', async ({ name, subject, authority }) => {
  await ensureTree(folder, specs, nowMs);
  const leaf = await certificate(name);
  expect(leaf.subject).toBe(subject);
  expect(leaf.verify((await certificate(authority)).publicKey)).toBe(true);
  expect(leaf.verify((await certificate('front-proxy-ca')).publicKey)).toBe(false);
});

test('a new SAN or a close expiry renews only that certificate, and keeps its CA', async () => {
  await ensureTree(folder, specs, nowMs);
  const authority = await readFile(join(folder, 'ca.crt'), 'utf8');
  const moved = controlPlaneCertificates({ ...names, ipAddresses: ['172.31.0.1'] });
  expect(await ensureTree(folder, moved, nowMs)).toEqual([{ name: 'apiserver', reason: 'lacks the name 172.31.0.1' }]);
  const late = await ensureTree(
    folder,
    nodeCertificates({ name: 'node-1', ipAddresses: ['172.30.0.11'] }),
    nowMs + 340 * dayMs,
  );
  expect(late.map((one) => one.name).sort()).toEqual(['nodes/node-1/kubelet', 'nodes/node-1/kubelet-client']);
  expect(await readFile(join(folder, 'ca.crt'), 'utf8')).toBe(authority);
});

test('an unusable CA is an error and is not replaced', async () => {
  await ensureTree(folder, specs, nowMs);
  await writeFile(join(folder, 'ca.key'), await readFile(join(folder, 'apiserver.key'), 'utf8'));
  await expect(ensureTree(folder, specs, nowMs)).rejects.toThrow(
    /Cannot use .*ca\.crt: key does not match the certificate/,
  );
});

test('nothing is still being written when a failure is reported', async () => {
  await writeFile(join(folder, 'etcd'), 'not a folder');
  await expect(ensureTree(folder, specs, nowMs)).rejects.toThrow('etcd/ca.crt: not a directory');
  const written = ['ca.crt', 'front-proxy-ca.crt', 'sa.pub'].filter((name) => existsSync(join(folder, name)));
  expect(written).toEqual(['ca.crt', 'front-proxy-ca.crt', 'sa.pub']);
});

test('a CA with only its key gets its certificate again, and what it has signed stays valid', async () => {
  await ensureTree(folder, specs, nowMs);
  const before = await certificate('ca');
  const pub = await readFile(join(folder, 'sa.pub'), 'utf8');
  await rm(join(folder, 'ca.crt'));
  await writeFile(join(folder, 'sa.pub'), '');
  expect((await ensureTree(folder, specs, nowMs)).map(({ name }) => name).sort()).toEqual(['ca', 'sa']);
  const leaf = await certificate('apiserver');
  expect([before, await certificate('ca')].map((ca) => leaf.checkIssued(ca) && leaf.verify(ca.publicKey))).toEqual([
    true,
    true,
  ]);
  expect(await readFile(join(folder, 'sa.pub'), 'utf8')).toBe(pub);
});

test.each([
  ['ca.key', '', /ca\.crt: unreadable/],
  ['sa.key', '', /sa\.key: it is damaged/],
  ['rotation.json', '{"phase": "drop", "successions": [{ "name": "ca", "next": {} }]}', /Cannot read .*rotation\.json/],
])('a damaged %s is an error, and no CA is replaced', async (name, text, message) => {
  await ensureTree(folder, specs, nowMs);
  const before = await readFile(join(folder, 'ca.crt'), 'utf8');
  await writeFile(join(folder, name), text);
  await expect(ensureTree(folder, specs, nowMs)).rejects.toThrow(message);
  expect(await readFile(join(folder, 'ca.crt'), 'utf8')).toBe(before);
});

test('checkCertificate gives the reason', async () => {
  await ensureTree(folder, specs, nowMs);
  const pair = await readPair(folder, 'clients/dns');
  const ca = await readFile(join(folder, 'ca.crt'), 'utf8');
  const etcdCa = await readFile(join(folder, 'etcd/ca.crt'), 'utf8');
  const spec = specs.find((one) => one.name === 'clients/dns') as CertificateSpec;
  expect(checkCertificate(spec, pair, ca, nowMs)).toEqual({ fits: true });
  expect(checkCertificate(spec, undefined, ca, nowMs)).toEqual({ fits: false, reason: 'missing' });
  expect(checkCertificate(spec, pair, etcdCa, nowMs)).toEqual({ fits: false, reason: 'signed by another authority' });
  expect(checkCertificate({ ...spec, commonName: 'system:dns' }, pair, ca, nowMs)).toEqual({
    fits: false,
    reason: 'different subject',
  });
  expect(checkCertificate(spec, pair, ca, nowMs + 400 * dayMs)).toMatchObject({
    fits: false,
    reason: expect.stringContaining('expired'),
  });
});

test('a store member on a host of its own has its own pairs, which only the store’s authority signs', async () => {
  await ensureTree(
    folder,
    storeCertificates({ name: 'host-2', ipAddresses: ['192.0.2.12'], dnsNames: ['host-2'] }),
    nowMs,
  );
  const authority = await certificate('etcd/ca');
  for (const role of ['server', 'peer']) {
    const leaf = await certificate(`etcd/host-2/${role}`);
    expect(leaf.verify(authority.publicKey), role).toBe(true);
    expect([leaf.checkIP('192.0.2.12'), leaf.checkIP('127.0.0.1'), leaf.checkHost('host-2')], role).toEqual([
      '192.0.2.12',
      '127.0.0.1',
      'host-2',
    ]);
    // Members use their serving certificates as client certificates with each other.
    expect([...(leaf.keyUsage ?? [])].sort(), role).toEqual(['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2']);
  }
});
