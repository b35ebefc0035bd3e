import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { testAuthority } from '@wherry/daemon/testing';
import { expect, it, onTestFinished } from 'vitest';
import { followClientCa } from './client-authority.ts';

it('drops a CA that is removed from the file, and keeps the last bundle while the file is empty', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-client-ca-'));
  const host = { clock: new VirtualClock(), logger: silentLogger, scope: new Scope('test', silentLogger) };
  onTestFinished(() => host.scope.close());
  onTestFinished(() => rm(folder, { recursive: true }));
  const path = join(folder, 'ca.crt');
  const kept = (await testAuthority()).cert;
  await writeFile(path, `${(await testAuthority()).cert}\n${kept}`);
  const current = followClientCa(path, host);
  for (const text of [kept, '']) {
    await writeFile(path, text);
    await host.clock.advance(2_000);
    expect(current()).toBe(kept);
  }
  expect(() => followClientCa(path, host)).toThrow(`missing content for CA bundle "client-ca-bundle::${path}"`);
});
