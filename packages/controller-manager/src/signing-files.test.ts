import { testAuthority } from '@wherry/daemon/testing';
import { expect, test } from 'vitest';
import { readSigningFiles } from './signing-files.ts';

test('only a stand-in refuses the bundle of a CA rotation', async () => {
  const authority = await testAuthority();
  const first = await authority.issue('first');
  const second = await authority.issue('second');
  const files = { cert: `${first.cert}\n${second.cert}`, key: first.key };
  const flags = { 'cluster-signing-cert-file': 'cert', 'cluster-signing-key-file': 'key' };
  const read = (standsIn) =>
    readSigningFiles(flags, { standsIn, mitigations: new Set() }, { readFile: (path) => files[path] });
  expect(() => read(false)).not.toThrow();
  expect(() => read(true)).toThrow('expected 1 certificate, found 2');
});
