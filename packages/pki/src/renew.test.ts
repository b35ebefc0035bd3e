import { X509Certificate } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { controlPlaneCertificates } from './certificate-specs.ts';
import { listTree, renew } from './renew.ts';
import { ensureTree } from './tree.ts';

const nowMs = Date.parse('2030-01-01T00:00:00Z');
const specs = controlPlaneCertificates({
  ipAddresses: ['192.0.2.1'],
  dnsNames: ['api.test'],
  serviceIp: '10.96.0.1',
  clusterDomain: 'cluster.local',
});
let folder: string;
const read = async (name: string) => new X509Certificate(await readFile(join(folder, `${name}.crt`)));

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-renew-'));
  await ensureTree(folder, specs, nowMs);
});
afterAll(() => rm(folder, { recursive: true }));

test('a renewed certificate differs only in its key and expiry', async () => {
  for (const name of ['apiserver', 'clients/admin', 'etcd/server']) {
    const before = await read(name);
    await renew(folder, name, 60_000, nowMs);
    const after = await read(name);
    const same = ({ subject, issuer, subjectAltName, keyUsage }: X509Certificate) => [
      subject,
      issuer,
      subjectAltName,
      keyUsage,
    ];
    expect(same(after)).toEqual(same(before));
    expect(after.publicKey.equals(before.publicKey)).toBe(false);
    expect(Date.parse(after.validTo)).toBe(nowMs + 60_000);
  }
  // It matches its spec but expires soon, so it is reissued.
  const made = await ensureTree(folder, specs, nowMs);
  expect(made.map(({ name }) => name).sort()).toEqual(['apiserver', 'clients/admin', 'etcd/server']);
  expect(made[0]?.reason).toContain('expires soon');
});

test('certificates are listed with expiry and signer; CAs are not renewed', async () => {
  const listed = await listTree(folder);
  expect(listed.find(({ name }) => name === 'etcd/server')?.signedBy).toBe('etcd/ca');
  expect(listed.find(({ name }) => name === 'ca')).toEqual({
    name: 'ca',
    endsAtMs: nowMs + 3650 * 86_400_000,
    signedBy: undefined,
  });
  await expect(renew(folder, 'ca', 1000, nowMs)).rejects.toThrow('it is an authority');
  await expect(renew(folder, 'nobody', 1000, nowMs)).rejects.toThrow('There is no certificate');
});

test('a damaged certificate is named', async () => {
  const path = join(folder, 'damaged.crt');
  await Promise.all([writeFile(path, 'x'), writeFile(join(folder, 'damaged.key'), 'x')]);
  await expect(listTree(folder)).rejects.toThrow(`Cannot read ${path}: `);
  await expect(renew(folder, 'damaged', 60_000, nowMs)).rejects.toThrow(`Cannot read ${path}: `);
});
