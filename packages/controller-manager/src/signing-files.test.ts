import { newPrivateKey, signerOf } from '@wherry/daemon';
import { createCertificate } from '@wherry/formats';
import { expect, test } from 'vitest';
import { readSigningFiles } from './signing-files.ts';

function authority(commonName) {
  const key = newPrivateKey();
  const signer = signerOf(key);
  const fields = {
    serialNumber: new Uint8Array(16),
    subject: { commonName, organizations: [] },
    names: {},
    publicKey: signer.publicKey,
    usages: [],
    isAuthority: true,
    notBeforeMs: 0,
    notAfterMs: 1000,
  };
  return { key, cert: createCertificate(fields, signer) };
}

test('only --strict-flags refuses the bundle of a CA rotation', () => {
  const first = authority('first');
  const files = { cert: `${first.cert}\n${authority('second').cert}`, key: first.key };
  const flags = { 'cluster-signing-cert-file': 'cert', 'cluster-signing-key-file': 'key' };
  const read = (isStrict) =>
    readSigningFiles(
      { ...flags, 'strict-flags': isStrict },
      { mitigations: new Set() },
      { readFile: (path) => files[path] },
    );
  expect(() => read(false)).not.toThrow();
  expect(() => read(true)).toThrow('expected 1 certificate, found 2');
});
