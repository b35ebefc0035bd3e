// The rules are client-go's, as tests/oracles/files/damage has recorded them.
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { readText, Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { testAuthority } from '@wherry/daemon/testing';
import { describeError } from '@wherry/formats';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readBody } from '../transport/transport.ts';
import { tokenOf, undiciTransport } from '../transport/undici-transport.ts';
import { readCredentials } from './credentials.ts';
import { followCredentials } from './follow-credentials.ts';

const authority = await testAuthority();
const [serving, first, second] = await Promise.all(['server', 'first', 'second'].map((name) => authority.issue(name)));
const PAIR = { 'client-certificate': 'pair.pem', 'client-key': 'pair.pem' };

function daemon(mitigations = new Set()) {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-credentials-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: ({ err }, message) => warnings.push(`${message}: ${describeError(err)}`) };
  const host = { clock: new VirtualClock(), logger, scope: new Scope('test', silentLogger), mitigations };
  return {
    clock: host.clock,
    folder,
    warnings,
    write: (name: string, text: string) => writeFileSync(join(folder, name), text),
    follow: (user) => followCredentials(user, folder, host),
  };
}

/** @returns functions that tell whom the server sees, and that close and count the client's connections */
async function connect(credentials, requestCert = true) {
  const server = createServer({ ...serving, requestCert, rejectUnauthorized: false }, (request, response) => {
    response.end(request.socket.getPeerCertificate().subject?.CN ?? 'nobody');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `https://127.0.0.1:${server.address().port}`;
  const sockets: Duplex[] = [];
  const closed: Promise<unknown>[] = [];
  const { certificateSource: source } = credentials;
  const certificateSource = {
    pairFor: (name) => source.pairFor(name),
    track(name, socket) {
      source.track(name, socket);
      sockets.push(socket);
      closed.push(new Promise((resolve) => socket.once('close', resolve)));
    },
  };
  const transport = undiciTransport({ server: address, ca: authority.cert, certificateSource });
  onTestFinished(async () => {
    await transport.close();
    server.close();
  });
  const seen = async () => String(await readBody(await transport.request({ method: 'GET', path: '/' })));
  const disconnect = async () => {
    server.closeAllConnections();
    await Promise.all(closed);
  };
  return { seen, disconnect, openCount: () => sockets.filter(({ destroyed }) => !destroyed).length };
}

it('reads a token again after 50 s, and keeps the last one while its file is empty or missing', async () => {
  const { clock, folder, follow, warnings, write } = daemon();
  write('token', 'first\n');
  const credentials = follow({ tokenFile: 'token' });
  expect(tokenOf(credentials)).toBe('first');
  write('token', 'second\n');
  await clock.advance(49_000);
  expect(tokenOf(credentials)).toBe('first');
  await clock.advance(1_000);
  expect(tokenOf(credentials)).toBe('second');
  write('token', '');
  await clock.advance(50_000);
  expect(tokenOf(credentials)).toBe('second');
  rmSync(join(folder, 'token'));
  await clock.advance(1_000);
  expect(tokenOf(credentials)).toBe('second');
  expect(tokenOf(credentials), 'without a further warning').toBe('second');
  expect(warnings).toEqual([
    `Unable to rotate token: read empty token from file "${folder}/token"`,
    expect.stringContaining(`Unable to rotate token: failed to read token file "${folder}/token"`),
  ]);
});

// As kubectl 1.34 does it.
describe.each(['a command', 'a daemon'])('%s with a token file', (client) => {
  function tokenSent(token, text) {
    const { folder, follow, warnings, write } = daemon();
    if (text !== undefined) {
      write('token', text);
    }
    const user = { token, tokenFile: join(folder, 'token') };
    const sent = tokenOf(client === 'a daemon' ? follow(user) : readCredentials(user, readText));
    expect(warnings).toEqual([]);
    return sent;
  }

  it.each([
    ['of-the-file\n', 'of-the-file'],
    ['\n', 'inline'],
    [undefined, 'inline'],
  ])('that holds %j, and an inline token, sends %s', (text, sent) => {
    expect(tokenSent('inline', text)).toBe(sent);
  });

  it.each([
    ['', 'read empty token from file'],
    [undefined, 'no such file or directory'],
  ])('that holds %j, and no other token, fails', (text, message) => {
    expect(() => tokenSent(undefined, text)).toThrow(message);
  });
});

it('leaves the inline token once the file has one', async () => {
  const { clock, follow, write } = daemon();
  const credentials = follow({ token: 'inline', tokenFile: 'token' });
  expect(tokenOf(credentials)).toBe('inline');
  write('token', 'of-the-file');
  await clock.advance(1_000);
  expect(tokenOf(credentials)).toBe('of-the-file');
});

it.each([
  ['an inline token', { token: 'inline' }, { token: 'inline' }],
  ['a key without a certificate, which is not even read', { 'client-key': 'missing.pem' }, {}],
  ['a certificate without a key', { 'client-certificate-data': btoa(first.cert) }, {}],
])('a daemon with only %s', (_, user, credentials) => {
  expect(daemon().follow(user)).toEqual(credentials);
});

it('follows a pair once, however many kubeconfigs name it', () => {
  const { follow, write } = daemon();
  write('pair.pem', `${first.cert}\n${first.key}`);
  expect(follow(PAIR).certificateSource).toBe(follow(PAIR).certificateSource);
});

it('keeps its connections while the certificate stays the same', async () => {
  const { clock, follow, write } = daemon();
  write('pair.pem', `${first.cert}\n${first.key}`);
  const { seen, openCount } = await connect(follow(PAIR));
  await seen();
  await clock.advance(600_000);
  expect(openCount()).toBe(1);
});

it('presents a new certificate when it connects again', async () => {
  const { clock, follow, write } = daemon();
  write('pair.pem', `${first.cert}\n${first.key}`);
  const { seen, disconnect } = await connect(follow(PAIR));
  expect(await seen()).toBe('first');
  write('pair.pem', `${second.cert}\n${second.key}`);
  await clock.advance(299_000);
  expect(await Promise.all([seen(), seen(), seen()]), 'also on further connections').toEqual([
    'first',
    'first',
    'first',
  ]);
  await disconnect();
  expect(await seen()).toBe('second');
});

it.each([
  [300_000, []],
  [1_000, ['quick-reconnect']],
])('closes the connections of the old certificate after %i ms, with mitigations %j', async (afterMs, mitigations) => {
  const { clock, follow, write } = daemon(new Set(mitigations));
  write('pair.pem', `${first.cert}\n${first.key}`);
  const { seen, disconnect, openCount } = await connect(follow(PAIR));
  expect(await seen()).toBe('first');
  write('pair.pem', `${second.cert}\n${second.key}`);
  await clock.advance(afterMs - 1);
  expect(openCount()).toBe(1);
  await clock.advance(1);
  expect(openCount()).toBe(0);
  await disconnect();
  expect(await seen()).toBe('second');
});

it('starts with an empty certificate, fails only with servers that ask for one, and recovers', async () => {
  const { clock, folder, follow, warnings, write } = daemon();
  write('pair.pem', '');
  const credentials = follow(PAIR);
  const asking = await connect(credentials);
  await expect(asking.seen()).rejects.toThrow('tls: failed to find any PEM data in certificate input');
  expect(await (await connect(credentials, false)).seen()).toBe('nobody');
  await clock.advance(0);
  expect(warnings[0]).toContain(`Loading client cert failed: ${folder}/pair.pem`);
  write('pair.pem', `${first.cert}\n${first.key}`);
  expect(await asking.seen()).toBe('first');
});

it('refuses a missing file, and a wrong pair that it will not read again', () => {
  const { folder, follow, write } = daemon();
  expect(() => follow(PAIR)).toThrow(`unable to read client-cert pair.pem: open ${folder}/pair.pem`);
  write('key.pem', second.key);
  const mixed = { 'client-certificate-data': btoa(first.cert), 'client-key': 'key.pem' };
  expect(() => follow(mixed)).toThrow('tls: private key does not match public key');
});
