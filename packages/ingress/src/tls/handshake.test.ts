import 'reflect-metadata';
import { webcrypto } from 'node:crypto';
import { Agent, request } from 'node:https';
import type { TLSSocket } from 'node:tls';
import * as x509 from '@peculiar/x509';
import type { Secret } from '@wherry/api';
import { seededRandom, silentLogger, systemClock } from '@wherry/daemon';
import { renegotiation } from '@wherry/daemon/testing';
import { afterEach, expect, it } from 'vitest';
import { Listeners } from '../server/listeners.ts';
import type { RequestRouter } from '../server/request-router.ts';
import { Certificates, planCertificates } from './certificates.ts';
import { newSelfSigned } from './self-signed.ts';

async function secretFor(name: string): Promise<Secret> {
  const keys = await webcrypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, true, ['sign', 'verify']);
  const signingAlgorithm = { name: 'ECDSA', hash: 'SHA-256' };
  const made = await x509.X509CertificateGenerator.createSelfSigned({ name: `CN=${name}`, keys, signingAlgorithm });
  const key = x509.PemConverter.encode(await webcrypto.subtle.exportKey('pkcs8', keys.privateKey), 'PRIVATE KEY');
  const data = Object.entries({ 'tls.crt': made.toString('pem'), 'tls.key': key });
  return { data: Object.fromEntries(data.map(([file, text]) => [file, Buffer.from(text).toString('base64')])) };
}

const secrets = new Map<string, Secret>();
const spec = { tls: [{ hosts: ['a.test'], secretName: 'a' }] };
const router = { handle: (_: unknown, response: { end(): void }) => response.end() } as unknown as RequestRouter;
let listeners: Listeners;

async function serve(defaultSecret: string | undefined): Promise<void> {
  secrets.set('ns/a', await secretFor('first'));
  secrets.set('ns/default', await secretFor('default'));
  const certificates = new Certificates(
    (key) => secrets.get(key),
    defaultSecret,
    newSelfSigned(0, seededRandom(1)),
    silentLogger,
  );
  certificates.table = planCertificates([{ metadata: { namespace: 'ns' }, spec }]);
  const addresses = ['127.0.0.1'];
  const options = { addresses, httpPort: 0, httpsPort: 0, connectionsMax: 10, router, clock: systemClock };
  listeners = new Listeners({
    ...options,
    certificateFor: (name) => certificates.for(name),
    unnamedCertificate: () => certificates.unnamed,
  });
  await listeners.listen();
}
afterEach(() => listeners.close(0));

/** Identifies the certificate that is served for this SNI name; '' sends no SNI. */
function shown(servername: string, agent = new Agent()): Promise<string> {
  return new Promise((resolve, reject) => {
    const options = { host: '127.0.0.1', port: listeners.ports[1], servername, agent, rejectUnauthorized: false };
    const asked = request(options, (response) => {
      const { CN } = (response.socket as TLSSocket).getPeerCertificate().subject;
      response.resume().on('end', () => resolve(String(CN)));
    });
    asked.on('error', reject).end();
  });
}

it('clients see the certificate of their host, and a new one without losing a connection', async () => {
  await serve('ns/default');
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  expect([await shown('a.test', agent), await shown('b.test')]).toEqual(['first', 'default']);
  secrets.set('ns/a', await secretFor('second'));
  expect([await shown('a.test', agent), await shown('a.test')]).toEqual(['first', 'second']);
  agent.destroy();
});

it('clients without SNI get the default certificate, and its replacement after a change', async () => {
  await serve('ns/default');
  expect(await shown('')).toBe('default');
  secrets.set('ns/default', await secretFor('renewed'));
  expect(await shown('')).toBe('renewed');
});

it('without a default certificate, a host whose Secret is not named, invalid or missing gets a self-signed one', async () => {
  await serve(undefined);
  const seen = [await shown('a.test'), await shown('b.test'), await shown('')];
  secrets.set('ns/a', { data: { 'tls.crt': btoa('no'), 'tls.key': btoa('no') } });
  seen.push(await shown('a.test'));
  secrets.delete('ns/a');
  seen.push(await shown('a.test'));
  expect(seen).toEqual(['first', ...Array(4).fill('Wherry Ingress Default Certificate')]);
});

it.each([
  ['a.test', undefined],
  ['a.test', 'ns/default'],
  ['', 'ns/default'],
  ['b.test', undefined],
  ['', undefined],
])('a client of "%s" cannot renegotiate, with the default certificate %s', async (servername, defaultSecret) => {
  await serve(defaultSecret);
  expect(await renegotiation(listeners.ports[1], servername)).toBe('ERR_SSL_NO_RENEGOTIATION');
});
