// Both ends of real TLS connections. The expected messages are those of Go 1.25.
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { get } from 'node:https';
import { createServer } from 'node:tls';
import { createCertificate, parseCertificates } from '@wherry/formats';
import { describe, expect, it, onTestFinished } from 'vitest';
import { newPrivateKey, signerOf } from '../tls/keys.ts';
import { serverOptions } from '../tls/options.ts';
import { TlsAgent } from './tls-agent.ts';
import { clientCertificate } from './verify-client.ts';
import { TlsClient } from './verify-server.ts';

const DAY_MS = 86_400_000;

function issue(commonName, issuer, { key = newPrivateKey(), ...fields } = {}) {
  const signer = signerOf(key);
  const template = {
    ...{
      serialNumber: randomBytes(16),
      subject: { commonName, organizations: [] },
      publicKey: signer.publicKey,
      usages: [],
    },
    ...{
      names: { ipAddresses: ['127.0.0.1'] },
      notBeforeMs: Date.now() - DAY_MS,
      notAfterMs: Date.now() + DAY_MS,
      ...fields,
    },
  };
  const cert = createCertificate(template, issuer?.signer ?? signer, issuer && parseCertificates(issuer.cert)[0]);
  return { cert, key, signer };
}

const authority = (name, issuer, fields) => issue(name, issuer, { isAuthority: true, ...fields });
const sending = (leaf, ...others) => ({ key: leaf.key, cert: [leaf, ...others].map(({ cert }) => cert).join('') });
const root = authority('root');
const middle = authority('middle', root);
const unnamed = authority('', root, { names: {} });
const shortKey = generateKeyPairSync('rsa', { modulusLength: 1024 }).privateKey.export({
  type: 'pkcs1',
  format: 'pem',
});
const lower = authority('lower', middle);
const pinned = issue('leaf', middle);

/** Answers any bytes with an HTTP response, and keeps them. */
async function listen(pair, clientCa) {
  const seen = { bytes: '', clients: [] };
  const server = createServer(serverOptions(pair, [clientCa]), (socket) => {
    seen.clients.push({ ...clientCertificate(socket, clientCa), isResumed: socket.isSessionReused() });
    socket.on('error', () => socket.destroy());
    socket.on('data', (chunk) => {
      seen.bytes += chunk;
      socket.end('HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n');
    });
  });
  onTestFinished(() => server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const ask = (agent) =>
    once(
      get({ agent, host: '127.0.0.1', port: server.address().port, headers: { authorization: 'secret' } }),
      'response',
    );
  return { seen, ask, server };
}

const agentOf = (settings) => new TlsAgent(new TlsClient(settings));

describe('a client', () => {
  it.each([
    ['a CA that is not self-signed', pinned, middle.cert],
    ['the certificate itself', pinned, pinned.cert],
    ['certificates without subjects, as Pepr makes them', issue('', unnamed), unnamed.cert],
    ['an intermediate that the server sends', sending(pinned, middle), root.cert],
    ['intermediates out of order', sending(issue('leaf', lower), middle, lower), root.cert],
    [
      'an intermediate after an expired one of its name',
      sending(issue('leaf', middle), authority('middle', root, { key: middle.key, notAfterMs: 0 }), middle),
      root.cert,
    ],
    [
      'a bundle with CRLF, after a block that is no certificate',
      pinned,
      `-----BEGIN CERTIFICATE-----\nMAA=\n-----END CERTIFICATE-----\n${middle.cert}`.replaceAll('\n', '\r\n'),
    ],
    ['a key of 1024 bits', issue('leaf', root, { key: shortKey }), root.cert],
  ])('trusts a server by %s', async (_, pair, ca) => {
    const { ask } = await listen(pair);
    expect((await ask(agentOf({ ca })))[0].statusCode).toBe(204);
  });

  const leafAsIssuer = issue('user', root);
  it.each([
    ['another CA', pinned, {}, 'certificate signed by unknown authority'],
    [
      'an issuer that is no CA',
      sending(issue('leaf', leafAsIssuer), leafAsIssuer),
      {},
      'parent certificate cannot sign this kind of certificate',
    ],
    [
      'a common name only',
      issue('web', root, { names: {} }),
      { tlsServerName: 'web' },
      'certificate relies on legacy Common Name field, use SANs instead',
    ],
    [
      'another name',
      issue('leaf', root),
      { tlsServerName: '10.0.0.1' },
      'certificate is valid for 127.0.0.1, not 10.0.0.1',
    ],
    [
      'a client certificate',
      issue('leaf', root, { usages: ['client auth'] }),
      {},
      'certificate specifies an incompatible key usage',
    ],
    [
      'an expired certificate',
      issue('leaf', root, { notAfterMs: Date.now() - 60_000 }),
      {},
      'certificate has expired or is not yet valid',
    ],
  ])('sends nothing to a server with %s, also when it asks again', async (_, pair, settings, problem) => {
    const { ask, seen, server } = await listen(pair);
    // A session of TLS 1.2 exists before the client has looked at the certificate.
    server.setSecureContext({ ...serverOptions(pair), maxVersion: 'TLSv1.2' });
    const agent = agentOf({ ca: root.cert, ...settings });
    await expect(ask(agent)).rejects.toThrow(problem);
    await expect(ask(agent)).rejects.toThrow(/^tls: failed to verify certificate: x509: /);
    await new Promise((closed) => server.close(closed));
    expect(seen.bytes).toBe('');
  });

  it('refuses a bundle without a certificate, in place of trusting the machine’s CAs', () => {
    expect(() => new TlsClient({ ca: 'text' })).toThrow(
      'unable to load root certificates: unable to parse bytes as PEM block',
    );
  });
});

describe('a server', () => {
  const serving = issue('server', root);

  it('knows a client below an intermediate, also in a resumed session', async () => {
    const { ask, seen } = await listen(serving, root.cert);
    const agent = agentOf({ ca: root.cert, ...sending(issue('ann', middle), middle) });
    await ask(agent);
    await ask(agent);
    expect(seen.clients).toMatchObject(
      [false, true].map((isResumed) => ({ kind: 'trusted', commonName: 'ann', isResumed })),
    );
  });

  it.each([
    ['none', {}, { kind: 'none' }],
    ['a CA that is not self-signed', issue('ann', middle), { kind: 'trusted', commonName: 'ann' }],
    ['another CA of the same name', issue('ann', authority('middle')), { kind: 'untrusted' }],
    ['a serving certificate', issue('ann', middle, { usages: ['server auth'] }), { kind: 'untrusted' }],
  ])('judges a client by its certificate: %s', async (_, pair, expected) => {
    const { ask, seen } = await listen(serving, middle.cert);
    await ask(agentOf({ ca: root.cert, ...pair }));
    expect(seen.clients).toMatchObject([expected]);
  });
});
