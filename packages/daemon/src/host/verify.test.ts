// Both ends of real TLS connections. The expected messages are those of Go 1.25.
import { createPublicKey, generateKeyPairSync, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { Agent, get } from 'node:https';
import { connect, createServer } from 'node:tls';
import { createCertificate, parseCertificates } from '@wherry/formats';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { renegotiation } from '../testing/renegotiation.ts';
import { newPrivateKey, signerOf } from '../tls/keys.ts';
import { serverOptions } from '../tls/options.ts';
import { systemClock } from './system-clock.ts';
import { TlsAgent } from './tls-agent.ts';
import { clientCertificate } from './verify-client.ts';
import { TlsClient, UNTRUSTED_SERVER } from './verify-server.ts';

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
const keyOf = (type, options) => generateKeyPairSync(type, options).privateKey.export({ type: 'pkcs8', format: 'pem' });
const shortKey = keyOf('rsa', { modulusLength: 1024 });
const rsaKey = (publicExponent) => keyOf('rsa', { modulusLength: 1024, publicExponent });
const lower = authority('lower', middle);
const pinned = issue('leaf', middle);

/** A leaf and its issuer, which has an RSA key of this size. Nobody has that key, so the leaf's signature is wrong. */
function belowKeyOf(bits) {
  const modulus = Buffer.from(((1n << BigInt(bits)) - 1n).toString(16).padStart(2 * Math.ceil(bits / 8), '0'), 'hex');
  const key = createPublicKey({ format: 'jwk', key: { kty: 'RSA', n: modulus.toString('base64url'), e: 'AQAB' } });
  const issuer = authority('large', root, { key: shortKey, publicKey: key.export({ type: 'spki', format: 'der' }) });
  return sending(issue('leaf', issuer), issuer);
}

/** A leaf and `count` intermediates below `top`. */
function lineBelow(top, count) {
  const line = [top];
  for (let index = 0; index < count; index++) {
    line.unshift(authority(`ca-${index}`, line[0]));
  }
  return sending(issue('ann', line[0]), ...line.slice(0, -1));
}

/** A leaf whose key only signs the handshake. */
const holding = (key) => ({
  cert: issue('leaf', root, { publicKey: createPublicKey(key).export({ type: 'spki', format: 'der' }) }).cert,
  key,
});

function advanceClock(ms) {
  const now = vi.spyOn(systemClock, 'now').mockImplementation(() => Date.now() + ms);
  onTestFinished(() => now.mockRestore());
}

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
    ['a key with the exponent 2^31-1', issue('leaf', root, { key: rsaKey(2 ** 31 - 1) }), root.cert],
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

  it.each([
    [
      holding(rsaKey(2 ** 31 + 1)),
      'invalid signature by the server certificate: crypto/rsa: public exponent too large',
    ],
    [belowKeyOf(8193), 'server sent certificate containing RSA key larger than 8192 bits'],
  ])('refuses a key that Go’s handshake refuses: %#', async (pair, problem) => {
    const { ask } = await listen(pair);
    await expect(ask(agentOf({ ca: root.cert }))).rejects.toMatchObject({
      message: `tls: ${problem}`,
      code: UNTRUSTED_SERVER,
    });
  });

  const soon = { notAfterMs: Date.now() + DAY_MS / 4 };
  const ending = authority('ending', root, soon);
  describe.each(['TLSv1.2', 'TLSv1.3'])('of %s', (maxVersion) => {
    it.each([
      ['certificate', issue('leaf', root, soon)],
      ['intermediate', sending(issue('leaf', ending), ending)],
    ])('resumes a session until the server’s %s expires', async (_, pair) => {
      const { ask, seen, server } = await listen(pair);
      server.setSecureContext({ ...serverOptions(pair), maxVersion });
      const agent = agentOf({ ca: root.cert });
      for (let count = 0; count < 3; count++) {
        await ask(agent);
      }
      expect(seen.clients.map(({ isResumed }) => isResumed)).toEqual([false, true, true]);
      advanceClock(DAY_MS / 2);
      await expect(ask(agent)).rejects.toThrow('certificate has expired or is not yet valid');
    });
  });

  it('gives no session to a library, which would resume it at any time', async () => {
    const { server } = await listen(issue('leaf', root));
    const client = new TlsClient({ ca: root.cert });
    const keep = vi.fn();
    const socket = connect({ ...client.options, host: '127.0.0.1', port: server.address().port }).on('session', keep);
    client.verify(socket, '127.0.0.1').write('request');
    await once(socket.resume(), 'close');
    expect(keep).not.toHaveBeenCalled();
  });

  it('does not renegotiate, which would let the server present another certificate', async () => {
    const pair = issue('leaf', root);
    const server = createServer({ cert: pair.cert, key: pair.key, maxVersion: 'TLSv1.2' });
    onTestFinished(() => server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const client = new TlsClient({ ca: root.cert }).connect({ host: '127.0.0.1', port: server.address().port });
    const [[socket]] = await Promise.all([once(server, 'secureConnection'), once(client, 'secureConnect')]);
    client.on('error', () => client.destroy()).resume();
    onTestFinished(() => client.destroy());
    const outcome = await new Promise((resolve) => {
      socket.on('error', resolve).on('_tlsError', resolve).resume();
      socket.renegotiate({ requestCert: true, rejectUnauthorized: false }, () => resolve('renegotiated'));
    });
    expect(outcome).toMatchObject({ code: 'ERR_SSL_NO_RENEGOTIATION' });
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

  const wide = authority('wide', root, { key: rsaKey(2 ** 31 + 1) });
  it.each([
    [
      'a large exponent',
      holding(wide.key),
      'invalid signature by the client certificate: crypto/rsa: public exponent too large',
    ],
    ['an issuer with a large exponent', sending(issue('ann', wide), wide), 'crypto/rsa: public exponent too large'],
    ['an issuer of 8193 bits', belowKeyOf(8193), 'client sent certificate containing RSA key larger than 8192 bits'],
    ['the wrong signature of an issuer of 8192 bits', belowKeyOf(8192), 'crypto/rsa: verification error'],
    ['768 bits', holding(keyOf('rsa', { modulusLength: 768 })), 'crypto/rsa: 768-bit keys are insecure'],
  ])('does not trust a client with %s', async (_, pair, problem) => {
    const { ask, seen } = await listen(serving, root.cert);
    await ask(new Agent({ ...pair, rejectUnauthorized: false, ciphers: 'DEFAULT:@SECLEVEL=0' }));
    expect(seen.clients).toMatchObject([{ kind: 'untrusted', reason: expect.stringContaining(problem) }]);
  });

  it('gets no certificate from a client with an RSA-PSS key, for which Go names no signature algorithm', async () => {
    const { ask, seen } = await listen(serving, root.cert);
    await ask(new Agent({ ...holding(keyOf('rsa-pss', { modulusLength: 2048 })), rejectUnauthorized: false }));
    expect(seen.clients).toMatchObject([{ kind: 'none' }]);
  });

  it('knows a client below many intermediates', async () => {
    const { ask, seen } = await listen(serving, root.cert);
    await ask(agentOf({ ca: root.cert, ...lineBelow(root, 30) }));
    expect(seen.clients).toMatchObject([{ kind: 'trusted', commonName: 'ann' }]);
  });

  it('does not follow a long chain up to a signature that its CA has not made', async () => {
    const { ask, seen } = await listen(serving, root.cert);
    const agent = agentOf({ insecureSkipTlsVerify: true, ...lineBelow(authority('root'), 30) });
    await ask(agent);
    expect(seen.clients).toMatchObject([
      { kind: 'untrusted', reason: 'x509: certificate signed by unknown authority' },
    ]);
  });

  it('stops trusting a certificate that has expired, in a resumed session and on an open connection', async () => {
    const { ask, seen, server } = await listen(serving, root.cert);
    const pair = issue('ann', root, { notAfterMs: Date.now() + DAY_MS / 4 });
    const agent = agentOf({ ca: root.cert, ...pair });
    await ask(agent);
    const client = new TlsClient({ ca: root.cert, ...pair }).connect({
      host: '127.0.0.1',
      port: server.address().port,
    });
    onTestFinished(() => client.destroy());
    const [open] = await once(server, 'secureConnection');
    advanceClock(DAY_MS / 2);
    await ask(agent);
    const expired = { kind: 'untrusted', reason: expect.stringContaining('certificate has expired') };
    expect(seen.clients).toMatchObject([{ kind: 'trusted' }, { kind: 'trusted' }, { ...expired, isResumed: true }]);
    expect(clientCertificate(open, root.cert)).toEqual(expired);
  });

  it('does not renegotiate', async () => {
    const { server } = await listen(serving, root.cert);
    expect(await renegotiation(server.address().port)).toBe('ERR_SSL_NO_RENEGOTIATION');
  });
});
