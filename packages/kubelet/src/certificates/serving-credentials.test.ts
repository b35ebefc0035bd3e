import { X509Certificate } from 'node:crypto';
import { mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createMetrics, Scope, seededRandom, silentLogger, systemClock, VirtualClock } from '@wherry/daemon';
import { testAuthority } from '@wherry/daemon/testing';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { SigningApi } from '../testing/signing-api.ts';
import type { Pair } from './key-pair.ts';
import { servingCredentials } from './serving-credentials.ts';

let folder: string;
let scope: Scope;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-serving-'));
  scope = new Scope('test', silentLogger);
});
afterEach(async () => {
  await scope.close();
  await rm(folder, { recursive: true, force: true });
});

const serve = (api: SigningApi, more: Partial<Parameters<typeof servingCredentials>[0]> = {}) =>
  servingCredentials({
    nodeName: 'n1',
    nodeIps: ['10.0.0.1', 'fd00:10::1'],
    certificateDirectory: join(folder, 'pki'),
    given: undefined,
    rotate: false,
    client: api.client,
    clock: systemClock,
    random: seededRandom(1),
    logger: silentLogger,
    metrics: createMetrics(),
    scope,
    ...more,
  });

it('serves with the given certificate', async () => {
  const { cert, key } = await (await testAuthority()).issue('n1');
  const files = { cert: join(folder, 'a.crt'), key: join(folder, 'a.key') };
  await writeFile(files.cert, cert);
  await writeFile(files.key, key);
  const api = new SigningApi(await testAuthority(), systemClock);
  expect((await serve(api, { given: files })).pair).toEqual({ cert, key });
});

it('has no certificate if only one of the two files is given', async () => {
  const api = new SigningApi(await testAuthority(), systemClock);
  const credentials = await serve(api, { given: { cert: join(folder, 'a.crt'), key: undefined } });
  expect(credentials.pair).toEqual({ cert: '', key: '' });
});

it('does not read the given files if the certificate is rotated', async () => {
  const api = new SigningApi(await testAuthority(), systemClock);
  const given = { cert: join(folder, 'absent.crt'), key: join(folder, 'absent.key') };
  const { pair } = await serve(api, { given, rotate: true });
  expect(new X509Certificate(pair.cert).checkIP('10.0.0.1')).toBe('10.0.0.1');
});

it.each([true, false])('follows its files, and waits for a key that matches; given by flags: %s', async (isGiven) => {
  const authority = await testAuthority();
  const files = { cert: join(folder, 'kubelet.crt'), key: join(folder, 'kubelet.key') };
  const first = await authority.issue('first');
  const second = await authority.issue('second');
  await writeFile(files.cert, first.cert);
  await writeFile(files.key, first.key);
  const clock = new VirtualClock();
  const more = { clock, certificateDirectory: folder, given: isGiven ? files : undefined };
  const credentials = await serve(new SigningApi(authority, systemClock), more);
  expect(credentials.pair.cert, "a CA's certificate stays, although it lacks the node's address").toBe(first.cert);
  const served: string[] = [];
  credentials.follow(({ cert }) => served.push(cert));
  await writeFile(files.cert, second.cert);
  await clock.advance(2_000);
  expect(served).toEqual([]);
  await writeFile(files.key, second.key);
  await clock.advance(2_000);
  expect(served).toEqual([second.cert]);
});

it('reuses its self-signed certificate after a restart, unless the address has changed', async () => {
  const api = new SigningApi(await testAuthority(), systemClock);
  const { pair } = await serve(api);
  expect(new X509Certificate(pair.cert).checkIP('10.0.0.1')).toBe('10.0.0.1');
  expect((await serve(api)).pair.cert).toBe(pair.cert);
  const moved = await serve(api, { nodeIps: ['10.0.0.2'] });
  expect(new X509Certificate(moved.pair.cert).checkIP('10.0.0.2')).toBe('10.0.0.2');
  expect(api.requests).toEqual([]);
});

it.each([
  [false, 'rsa'],
  [true, 'ec'],
])("has the type of key that upstream's kubelet serves with; rotation: %s", async (rotate, type) => {
  const { pair } = await serve(new SigningApi(await testAuthority(), systemClock), { rotate });
  const certificate = new X509Certificate(pair.cert);
  expect(certificate.publicKey.asymmetricKeyType).toBe(type);
  expect(certificate.checkHost('n1')).toBe('n1');
});

it('exits if its self-signed pair is damaged', async () => {
  const api = new SigningApi(await testAuthority(), systemClock);
  await serve(api);
  await writeFile(join(folder, 'pki/kubelet.crt'), '');
  await expect(serve(api)).rejects.toThrow('missing content for serving cert');
});

it('makes a new self-signed pair after it was killed between the two files', async () => {
  const api = new SigningApi(await testAuthority(), systemClock);
  await serve(api);
  await rename(join(folder, 'pki/kubelet.crt'), join(folder, 'pki/kubelet.crt.new'));
  const { pair } = await serve(api);
  expect(await readFile(join(folder, 'pki/kubelet.crt'), 'utf8')).toBe(pair.cert);
});

it('switches to the certificate that the cluster signed', async () => {
  const authority = await testAuthority();
  const api = new SigningApi(authority, systemClock);
  const first = await serve(api, { rotate: true });
  const signed = Promise.withResolvers<Pair>();
  first.follow((pair) => signed.resolve(pair));
  const { cert } = await signed.promise;
  expect(new X509Certificate(cert).verify(new X509Certificate(authority.cert).publicKey)).toBe(true);
  expect(api.requests[0]?.spec).toMatchObject({
    signerName: 'kubernetes.io/kubelet-serving',
    usages: ['digital signature', 'server auth'],
  });
  expect((await serve(api, { rotate: true })).pair.cert.trim()).toBe(cert.trim());
});
