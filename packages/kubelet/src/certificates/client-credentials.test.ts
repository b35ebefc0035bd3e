import { X509Certificate } from 'node:crypto';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TLSSocket } from 'node:tls';
import { resources } from '@wherry/api';
import { loadKubeconfig, readBody } from '@wherry/client';
import { createMetrics, Scope, seededRandom, silentLogger, systemClock, VirtualClock } from '@wherry/daemon';
import { type TestAuthority, testAuthority } from '@wherry/daemon/testing';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { SigningApi } from '../testing/signing-api.ts';
import { connectToApi } from './client-credentials.ts';

let authority: TestAuthority;
let api: SigningApi;
let server: Server;
let folder: string;
let scope: Scope;
/** Each request with its caller: the certificate's name, or the token. */
let calls: { readonly who: string; readonly method: string; readonly fingerprint: string | undefined }[];

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-bootstrap-'));
  scope = new Scope('test', silentLogger);
  authority = await testAuthority();
  api = new SigningApi(authority, systemClock);
  calls = [];
  const { cert, key } = await authority.issue('apiserver');
  server = createServer(
    { cert, key, ca: authority.cert, requestCert: true, rejectUnauthorized: false, keepAliveTimeout: 0 },
    async (request, response) => {
      const { subject, fingerprint256 } = (request.socket as TLSSocket).getPeerCertificate();
      const who = String(subject?.CN ?? request.headers.authorization);
      calls.push({ who, method: request.method ?? '', fingerprint: fingerprint256 });
      let body = '';
      for await (const chunk of request) {
        body += chunk;
      }
      const method = request.method === 'POST' ? 'POST' : 'GET';
      const answer = await api.request({ method, path: request.url ?? '', body });
      response.writeHead(answer.status, { 'content-type': 'application/json' });
      response.end(await readBody(answer));
    },
  );
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
  await writeFile(bootstrapFile(), kubeconfigText('token: abcdef.0123456789abcdef'));
});
afterEach(async () => {
  await scope.close();
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
  await rm(folder, { recursive: true, force: true });
});

const bootstrapFile = () => join(folder, 'bootstrap.conf');
const kubeconfigFile = () => join(folder, 'conf', 'kubelet.conf');

function kubeconfigText(user: string): string {
  const { port } = server.address() as AddressInfo;
  const ca = Buffer.from(authority.cert).toString('base64');
  return [
    'current-context: c',
    `clusters: [{name: c, cluster: {server: "https://127.0.0.1:${port}", certificate-authority-data: ${ca}}}]`,
    'contexts: [{name: c, context: {cluster: c, user: u}}]',
    `users: [{name: u, user: {${user}}}]`,
  ].join('\n');
}

const connect = (more = {}) =>
  connectToApi({
    nodeName: 'n1',
    kubeconfig: kubeconfigFile(),
    bootstrapKubeconfig: bootstrapFile(),
    certificateDirectory: join(folder, 'pki'),
    rotate: true,
    clock: systemClock,
    random: seededRandom(1),
    logger: silentLogger,
    metrics: createMetrics(),
    scope,
    ...more,
  });

const asNode = async ({ client }: Awaited<ReturnType<typeof connect>>) => {
  await client.get(resources.certificatesigningrequests, 'csr-0');
  return calls.at(-1)?.who;
};

it('bootstraps with the token once and then uses its certificate, also after a restart', async () => {
  expect(await asNode(await connect())).toBe('system:node:n1');
  expect(calls[0]).toMatchObject({ who: 'Bearer abcdef.0123456789abcdef', method: 'POST' });
  const text = await readFile(kubeconfigFile(), 'utf8');
  // A long path is folded onto a line of its own.
  expect(text.replaceAll(/>-\n +/g, '')).toContain(
    `client-certificate: ${join(folder, 'pki', 'kubelet-client-current.pem')}`,
  );
  const { connection } = loadKubeconfig(text, () => 'pem');
  expect([connection.ca, connection.token]).toEqual([authority.cert, undefined]);
  const posts = () => calls.filter(({ method }) => method === 'POST').length;
  expect(await asNode(await connect())).toBe('system:node:n1');
  // A node that has joined no longer needs the token.
  await rm(bootstrapFile());
  expect(await asNode(await connect())).toBe('system:node:n1');
  expect(await asNode(await connect({ rotate: false, bootstrapKubeconfig: undefined }))).toBe('system:node:n1');
  expect(posts()).toBe(1);
});

it('bootstraps again when its certificate has expired', async () => {
  const before = await connect({ rotate: false });
  expect(await asNode(before)).toBe('system:node:n1');
  const laterMs = systemClock.now() + api.lifeMs + 1_000;
  api.lifeMs *= 10;
  await asNode(await connect({ clock: { ...systemClock, now: () => laterMs } }));
  expect(calls.filter(({ method }) => method === 'POST').map(({ who }) => who)).toEqual([
    'Bearer abcdef.0123456789abcdef',
    'Bearer abcdef.0123456789abcdef',
  ]);
});

it('rotates the certificate of a kubeconfig, and prefers the rotated one', async () => {
  await rm(bootstrapFile());
  const nowMs = systemClock.now();
  const { newRequest } = await import('./generate.ts');
  const template = { commonName: 'system:node:n1', organization: 'system:nodes', ipAddresses: [] };
  const { request, key } = await newRequest(template);
  // Nine tenths of its lifetime have passed.
  const cert = await authority.sign(request, nowMs - 9_500_000, nowMs + 500_000);
  const data = (text: string) => Buffer.from(text).toString('base64');
  await mkdir(join(folder, 'conf'));
  await writeFile(
    kubeconfigFile(),
    kubeconfigText(`client-certificate-data: ${data(cert)}, client-key-data: ${data(key)}`),
  );
  await connect({ bootstrapKubeconfig: undefined });
  const stored = () => readFile(join(folder, 'pki', 'kubelet-client-current.pem'), 'utf8').catch(() => '');
  // The kubeconfig's own certificate is stored first.
  await expect.poll(stored).toSatisfy((text) => text.includes('BEGIN CERTIFICATE') && !text.includes(cert.trim()));
  expect(calls[0]?.who).toBe('system:node:n1');
  // After a restart, though the kubeconfig still holds the old one.
  await asNode(await connect({ bootstrapKubeconfig: undefined }));
  expect(calls.at(-1)?.fingerprint).toBe(new X509Certificate(await stored()).fingerprint256);
});

it('fails without any usable kubeconfig', async () => {
  await rm(bootstrapFile());
  await expect(connect({ bootstrapKubeconfig: undefined })).rejects.toThrow('kubelet.conf');
});

it('returns before the API server is up, which may be a static pod of this node', async () => {
  await new Promise((resolve) => server.close(resolve));
  const asked = asNode(await connect()).catch((error) => error);
  await scope.close();
  expect(await asked).toBe(scope.signal.reason);
});

it("stores the kubeconfig's certificate for kubeadm, and requests another", async () => {
  await asNode(await connect({ rotate: false }));
  const certificateDirectory = join(folder, 'other');
  await connect({ certificateDirectory });
  expect(await readFile(join(certificateDirectory, 'kubelet-client-current.pem'), 'utf8')).toContain('PRIVATE KEY');
  await expect.poll(() => calls.findLast(({ method }) => method === 'POST')?.who).toBe('system:node:n1');
});

it('ends with the error of upstream when its certificate has expired and the token is gone', async () => {
  await asNode(await connect({ rotate: false }));
  await rm(bootstrapFile());
  const reasons = [];
  const logger = { ...silentLogger, warn: ({ err }) => reasons.push(err) };
  const clock = { ...systemClock, now: () => systemClock.now() + 2 * api.lifeMs };
  await expect(connect({ clock, logger })).rejects.toThrow('unable to load bootstrap kubeconfig');
  expect(reasons).toEqual([expect.stringMatching(/bootstrap client certificate in .* is expired/)]);
});

it('without rotation, follows the certificate that its kubeconfig names', async () => {
  const write = async (name: string) => {
    const { cert, key } = await authority.issue(name);
    await writeFile(join(folder, 'node.pem'), `${cert}\n${key}`);
  };
  await write('first');
  const kubeconfig = join(folder, 'kubelet.conf');
  await writeFile(kubeconfig, kubeconfigText('client-certificate: node.pem, client-key: node.pem'));
  const clock = new VirtualClock();
  const connection = await connect({ kubeconfig, bootstrapKubeconfig: undefined, rotate: false, clock });
  const caller = async () => {
    await connection.client.raw({ method: 'POST', path: '/', body: '{}' }).catch(() => undefined);
    return calls.at(-1)?.who;
  };
  expect(await caller()).toBe('first');
  await write('second');
  await clock.advance(300_000);
  expect(await caller()).toBe('second');
});
