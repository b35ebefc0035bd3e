import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger, VirtualClock } from '@wherry/daemon';
import { testAuthority } from '@wherry/daemon/testing';
import { expect, it, onTestFinished } from 'vitest';
import { undiciTransport } from '../transport/undici-transport.ts';
import { followConnection, readConnection } from './read-connection.ts';

it('reads the files that a kubeconfig names: relative ones beside it, absolute ones where they are', async () => {
  const { cert: authority } = await testAuthority();
  const directory = mkdtempSync(join(tmpdir(), 'wherry-kubeconfig-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const kubeconfig = {
    'current-context': 'c',
    contexts: [{ name: 'c', context: { cluster: 'k', user: 'u' } }],
    clusters: [{ name: 'k', cluster: { server: 'https://127.0.0.1:1', 'certificate-authority': 'ca.crt' } }],
    users: [{ name: 'u', user: { tokenFile: join(directory, 'token') } }],
  };
  writeFileSync(join(directory, 'config'), JSON.stringify(kubeconfig));
  writeFileSync(join(directory, 'ca.crt'), authority);
  writeFileSync(join(directory, 'token'), 'secret\n');
  expect(readConnection(join(directory, 'config'))).toEqual({
    server: 'https://127.0.0.1:1',
    ca: authority,
    token: 'secret',
  });
  rmSync(join(directory, 'ca.crt'));
  expect(() => readConnection(join(directory, 'config'))).toThrow(join(directory, 'ca.crt'));
});

it('a daemon trusts the CAs that the file has five minutes later, and keeps the last that could be parsed', async () => {
  const [old, next] = await Promise.all([testAuthority(), testAuthority()]);
  const server = createServer(await next.issue('server'), (_request, response) => response.end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const directory = mkdtempSync(join(tmpdir(), 'wherry-kubeconfig-'));
  const cluster = { server: `https://127.0.0.1:${server.address().port}`, 'certificate-authority': 'ca.crt' };
  const contexts = [{ name: 'c', context: { cluster: 'k' } }];
  const kubeconfig = { 'current-context': 'c', contexts, clusters: [{ name: 'k', cluster }] };
  writeFileSync(join(directory, 'config'), JSON.stringify(kubeconfig));
  writeFileSync(join(directory, 'ca.crt'), old.cert);
  const clock = new VirtualClock();
  const transport = undiciTransport(followConnection(join(directory, 'config'), { clock, logger: silentLogger }));
  onTestFinished(async () => {
    await transport.close();
    server.close();
    rmSync(directory, { recursive: true });
  });
  const isTrusted = async (bundle, afterMs) => {
    writeFileSync(join(directory, 'ca.crt'), bundle);
    await clock.advance(afterMs);
    const answer = await transport.request({ method: 'GET', path: '/', whole: true }).catch((error) => error);
    return answer.code === 'ERR_TLS_UNTRUSTED_SERVER' ? false : answer.status === 200 || answer;
  };
  expect(await isTrusted(next.cert, 299_000)).toBe(false);
  expect(await isTrusted(next.cert, 1_000)).toBe(true);
  expect(await isTrusted('no certificate', 300_000)).toBe(true);
  expect(await isTrusted(old.cert, 300_000)).toBe(false);
});
