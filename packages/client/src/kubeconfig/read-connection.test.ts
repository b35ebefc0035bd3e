import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { testAuthority } from '@wherry/daemon/testing';
import { expect, it, onTestFinished } from 'vitest';
import { readConnection } from './read-connection.ts';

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
