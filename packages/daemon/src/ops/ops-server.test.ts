import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { connect as connectTls } from 'node:tls';
import { createCertificate, encodePem } from '@wherry/formats';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { TlsClient } from '../host/verify-server.ts';
import { testAuthority } from '../testing/certificates.ts';
import { newPrivateKey, signerOf } from '../tls/keys.ts';
import { Health } from './health.ts';
import { createMetrics } from './metrics.ts';
import { type OpsServer, startOpsServer } from './ops-server.ts';

it('closes a connection that has not finished its TLS handshake', async () => {
  const tls = await (await testAuthority()).issue('daemon');
  const server = await startOpsServer({
    host: '127.0.0.1',
    port: 0,
    health: new Health(),
    metrics: createMetrics(),
    tls,
  });
  const open = () =>
    connect(server.address.port, '127.0.0.1')
      .on('error', () => undefined)
      .resume();
  const silent = open();
  // By the time a later connection has been refused, this one has been accepted.
  await once(open().end('not TLS'), 'close');
  await Promise.all([server.close(), once(silent, 'close')]);
  expect(silent.destroyed).toBe(true);
});

it('serves TLS and plain HTTP on one port to loopback, without credentials', async () => {
  const tls = { ...(await (await testAuthority()).issue('daemon')), alsoPlain: true };
  const refuse = async () => ({ code: 403, message: 'refused' });
  const options = { host: '127.0.0.1', port: 0, health: new Health(), metrics: createMetrics(), tls, refuse };
  const server = await startOpsServer(options);
  onTestFinished(() => server.close());
  const to = { host: '127.0.0.1', port: server.address.port, rejectUnauthorized: false };
  await once(connect(to).end().resume(), 'close');
  for (const socket of [connect(to), connectTls(to)]) {
    socket.write('GET /livez HTTP/1.1\r\nhost: a\r\n\r\nGET /metrics HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n');
    expect((await text(socket)).match(/HTTP\/1.1 \d+/g)).toEqual(['HTTP/1.1 200', 'HTTP/1.1 200']);
  }
});

/** Go accepts such a certificate. Its signature is wrong too, which a handshake does not notice. */
function pairWithEmptyKeyUsage() {
  const key = newPrivateKey();
  const signer = signerOf(key);
  const template = {
    serialNumber: Buffer.alloc(16, 1),
    subject: { commonName: 'odd', organizations: [] },
    publicKey: signer.publicKey,
    usages: ['digital signature'],
    names: {},
    notBeforeMs: 0,
    notAfterMs: 0,
  };
  const { raw } = new X509Certificate(createCertificate(template, signer));
  raw.write('040403020700', raw.indexOf('040403020780', 'hex'), 'hex');
  return { key, cert: encodePem('CERTIFICATE', raw) };
}

it.each(['client', 'server'])(
  "keeps a connection although OpenSSL finds the %s's certificate invalid",
  async (side) => {
    const ordinary = await (await testAuthority()).issue('daemon');
    const odd = pairWithEmptyKeyUsage();
    const tls = { ...(side === 'server' ? odd : ordinary), requestsCertificates: true };
    const server = await startOpsServer({ host: '127.0.0.1', port: 0, health: new Health(), metrics: undefined, tls });
    onTestFinished(() => server.close());
    const client = new TlsClient({ ...(side === 'client' ? odd : ordinary), insecureSkipTlsVerify: true });
    const socket = client.connect({ host: '127.0.0.1', port: server.address.port });
    // The server has then ended its handshake without a request to read.
    socket.once('session', () => socket.write('GET /livez HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n'));
    expect(await text(socket)).toMatch(/^HTTP\/1.1 200/);
  },
);

describe('startOpsServer', () => {
  let server: OpsServer;
  let problem: string | undefined;
  beforeEach(async () => {
    problem = undefined;
    const health = new Health();
    health.addReady('store', () => problem);
    const metrics = createMetrics();
    metrics.counter('wherry_test_total', 'a count').inc(3);
    server = await startOpsServer({ host: '127.0.0.1', port: 0, health, metrics });
  });
  afterEach(() => server.close());

  const get = async (path: string): Promise<string> => {
    const response = await fetch(`http://127.0.0.1:${server.address.port}${path}`);
    return `${response.status} ${await response.text()}`;
  };

  it.each([
    ['/healthz', '200 ok'],
    ['/livez/ping', '200 ok'],
    ['/readyz/nothing', '404 404 page not found\n'],
    ['/other', '404 404 page not found\n'],
    ['/readyz?verbose', '200 [+]ping ok\n[+]store ok\nreadyz check passed\n'],
  ])('answers %s', async (path, expected) => expect(await get(path)).toBe(expected));

  it('names the failing check, and stays alive while not ready', async () => {
    problem = 'no leader';
    expect(await get('/readyz')).toBe('500 [+]ping ok\n[-]store failed: no leader\nreadyz check failed\n');
    expect(await get('/livez')).toBe('200 ok');
  });

  it('counts the results of its checks', async () => {
    await get('/livez');
    problem = 'no leader';
    await get('/readyz');
    const slis = await get('/metrics/slis');
    expect(slis).toContain('kubernetes_healthcheck{name="store",type="readyz"} 0\n');
    expect(slis).toContain('kubernetes_healthchecks_total{name="ping",type="livez",status="success"} 1\n');
    expect(slis).toContain('kubernetes_healthchecks_total{name="store",type="readyz",status="error"} 1\n');
  });

  it('serves metrics', async () => expect(await get('/metrics')).toContain('wherry_test_total 3'));

  it('names the address when it cannot listen', async () => {
    const again = startOpsServer({
      host: '127.0.0.1',
      port: server.address.port,
      health: new Health(),
      metrics: createMetrics(),
    });
    await expect(again).rejects.toThrow(`Cannot listen on 127.0.0.1:${server.address.port}`);
  });
});
