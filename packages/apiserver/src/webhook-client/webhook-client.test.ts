import { mkdtemp, readFile, rm } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { seededRandom } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { controlPlaneCertificates, ensureTree } from '@wherry/pki';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { nodeOutbound } from '../proxying/node-outbound.ts';
import { startTestServer, type TestServer } from '../testing/test-server.ts';
import { type WebhookCall, WebhookClient } from './webhook-client.ts';

let folder: string;
let api: TestServer;
let hook: Server;
let port: number;
let caBundle: string;
let client: WebhookClient;
let connections = 0;
const seen: (Pick<IncomingMessage, 'url' | 'headers'> & { readonly body: string })[] = [];

async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const path = request.url?.split('?')[0];
  seen.push({ url: request.url, headers: request.headers, body: await text(request) });
  const say = (status: number, type: string, body: string) => {
    response.writeHead(status, { 'content-type': type });
    response.end(body);
  };
  if (path === '/check') {
    say(200, 'application/json', '{"kind":"AdmissionReview"}');
  } else if (path === '/page') {
    say(200, 'text/html', '<html>');
  } else if (path === '/torn') {
    say(200, 'application/json', '{"kind":');
  } else if (path === '/empty') {
    say(200, 'application/json', '');
  } else if (path === '/long') {
    say(200, 'application/json', JSON.stringify('x'.repeat(2_000)));
  } else if (path === '/broken') {
    say(500, 'text/plain', 'out of paper\n');
  } else if (path === '/status') {
    say(403, 'application/json', '{"kind":"Status","status":"Failure","message":"no","code":403}');
  } else if (path !== '/silent') {
    say(404, 'text/plain', 'what?');
  }
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'webhooks-'));
  const names = {
    ipAddresses: [],
    dnsNames: ['hook.default.svc'],
    serviceIp: '10.96.0.1',
    clusterDomain: 'cluster.local',
  };
  await ensureTree(folder, controlPlaneCertificates(names), Date.now());
  const read = (name: string) => readFile(join(folder, name), 'utf8');
  caBundle = Buffer.from(await read('ca.crt')).toString('base64');
  hook = createServer(
    { cert: await read('apiserver.crt'), key: await read('apiserver.key'), keepAliveTimeout: 0 },
    answer,
  );
  hook.on('secureConnection', () => {
    connections += 1;
  });
  await new Promise<void>((resolve) => hook.listen(0, '127.0.0.1', resolve));
  port = (hook.address() as AddressInfo).port;
  api = await startTestServer();
  const { reader } = api.server.registry;
  client = new WebhookClient({
    outbound: nodeOutbound(stallFreeClock),
    reader,
    clock: stallFreeClock,
    random: seededRandom(1),
  });
  const services = '/api/v1/namespaces/default/services';
  const outside = { type: 'ExternalName', externalName: 'localhost' };
  await api.request('POST', services, { body: { metadata: { name: 'hook' }, spec: outside } });
  await api.request('POST', services, { body: { metadata: { name: 'idle' }, spec: { ports: [{ port: 443 }] } } });
});

afterAll(async () => {
  await api[Symbol.asyncDispose]();
  hook.close();
  hook.closeAllConnections();
  await rm(folder, { recursive: true });
});

const never = new AbortController().signal;
const ask = (path: string, about: Partial<WebhookCall> = {}) =>
  client.post(
    { url: `https://127.0.0.1:${port}${path}`, caBundle },
    { body: '{"a":"é"}', timeoutMs: 10_000, signal: never, responseBytesMax: 1_000, ...about },
  );

describe('WebhookClient', () => {
  it.each(['//check', '/check/'])('cleans the path %s', async (path) => {
    expect(await ask(path)).toEqual({ kind: 'AdmissionReview' });
  });

  it('calls a URL over a keep-alive connection', async () => {
    expect(await ask('/check')).toEqual({ kind: 'AdmissionReview' });
    const { url, headers, body } = seen.at(-1) ?? {};
    expect({ url, body }).toEqual({ url: '/check?timeout=10s', body: '{"a":"é"}' });
    expect(headers).toMatchObject({ 'content-type': 'application/json', host: `127.0.0.1:${port}` });
    const before = connections;
    await ask('/check', { timeoutMs: 59_001 });
    expect([seen.at(-1)?.url, connections]).toEqual(['/check?timeout=1m0s', before]);
  });

  it.each([
    ['\n', 'unable to parse bytes as PEM block'],
    ['-----BEGIN KEY-----\nAAAA\n-----END KEY-----\n', 'no valid certificate authority data seen'],
  ])('rejects a caBundle of %j', async (pem, why) => {
    const config = { url: `https://127.0.0.1:${port}/check`, caBundle: Buffer.from(pem).toString('base64') };
    const asked = client.post(config, { body: '{}', timeoutMs: 10_000, signal: never });
    await expect(asked).rejects.toThrow(`unable to load root certificates: ${why}`);
  });

  it('presents the credentials that match the host', async () => {
    const users = new Map([[`127.0.0.1:${port}`, () => ({ authorization: 'Bearer secret' })]]);
    await ask('/check', { users });
    expect(seen.at(-1)?.headers.authorization).toBe('Bearer secret');
  });

  it('calls a Service’s endpoint and verifies the Service’s name', async () => {
    const question = { body: '{}', timeoutMs: 10_000, signal: never };
    const service = { namespace: 'default', name: 'hook', path: '/check', port };
    expect(await client.post({ service, caBundle }, question)).toEqual({ kind: 'AdmissionReview' });
    expect(seen.at(-1)?.headers.host).toBe(`hook.default.svc:${port}`);
    await expect(client.post({ service }, question)).rejects.toThrow(
      `Post "https://hook.default.svc:${port}/check?timeout=10s": tls: failed to verify certificate: x509: certificate signed by unknown authority`,
    );
  });

  it.each([
    [{ name: 'idle', port: 443 }, 'no endpoints available for service "idle"'],
    [{ name: 'idle', port: 8443 }, 'no service port 8443 found for service "idle"'],
    [{ name: 'other', port: 443 }, 'service "other" not found'],
  ])('reports why %j has no endpoints', async ({ name, port }, why) => {
    const service = { namespace: 'default', name, port };
    const asked = client.post({ service, caBundle }, { body: '{}', timeoutMs: 10_000, signal: never });
    await expect(asked).rejects.toThrow(`Post "https://${name}.default.svc:${port}/?timeout=10s": ${why}`);
  });

  it.each([
    ['/torn', "couldn't get version/kind; json parse error: unexpected end of JSON input", 503],
    ['/empty', '0-length response with status code: 200 and content type: application/json', 503],
    ['/broken', 'an error on the server ("out of paper") has prevented the request from succeeding', 500],
    ['/status', 'no', 403],
    ['/nowhere', 'the server could not find the requested resource', 404],
  ])('reports the bad response of %s', async (path, message, code) => {
    await expect(ask(path)).rejects.toMatchObject({ message, code });
  });

  it('treats an HTML body as a string, as upstream does', async () => {
    const problem = 'json parse error: json: cannot unmarshal string into Go value of type struct { APIVersion string';
    await expect(ask('/page')).rejects.toThrow(problem);
  });

  it('limits the response size', async () => {
    await expect(ask('/long')).rejects.toThrow('the response is longer than 1000 bytes');
  });

  it('aborts on the timeout and with the request', async () => {
    const url = `https://127.0.0.1:${port}/silent`;
    await expect(ask('/silent', { timeoutMs: 50 })).rejects.toThrow(
      `Post "${url}?timeout=1s": context deadline exceeded`,
    );
    const request = new AbortController();
    const asked = ask('/silent', { signal: request.signal });
    request.abort();
    await expect(asked).rejects.toThrow(`Post "${url}?timeout=10s": context canceled`);
    await expect(ask('/check', { signal: request.signal })).rejects.toThrow('context canceled');
  });
});
