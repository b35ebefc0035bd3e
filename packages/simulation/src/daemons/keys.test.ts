import { createPrivateKey, createPublicKey, generateKeyPairSync, X509Certificate } from 'node:crypto';
import { signerOf } from '@wherry/daemon';
import { createRequest, parseRequest, signatureProblem } from '@wherry/formats';
import { jwtVerify, SignJWT } from 'jose';
import { expect, it } from 'vitest';
import { checkSignature } from './check-signature.ts';
import { keyFiles, tokenKeys } from './keys.ts';

const files = keyFiles(1);

it('makes a CA that OpenSSL accepts, the same for a seed', () => {
  const authority = new X509Certificate(files['ca.crt']);
  expect([authority.ca, authority.verify(createPublicKey(files['ca.key']))]).toEqual([true, true]);
  expect(keyFiles(1)).toEqual(files);
  expect(keyFiles(2)['sa.key']).not.toBe(files['sa.key']);
});

it('signs and verifies tokens as jose does', async () => {
  const { sign, verifying } = tokenKeys(files['sa.key']);
  const [{ jwk, verify }] = verifying;
  expect((await jwtVerify(sign({ sub: 'me' }), jwk)).payload).toEqual({ sub: 'me' });
  const signedBy = (file) => new SignJWT().setProtectedHeader({ alg: 'ES256' }).sign(createPrivateKey(files[file]));
  await expect(verify(await signedBy('sa.key'))).resolves.toBeUndefined();
  await expect(verify(await signedBy('ca.key'))).rejects.toThrow('signature verification failed');
});

it.each([
  ['rsa', { modulusLength: 1024 }],
  ['ec', { namedCurve: 'P-256' }],
  ['ec', { namedCurve: 'P-521' }],
  ['ed25519', {}],
])('checks the signature of a request with a key of %s %o', (type, options) => {
  const key = generateKeyPairSync(type, options).privateKey.export({ type: 'pkcs8', format: 'pem' });
  const request = parseRequest(createRequest({ commonName: 'me', organizations: [] }, {}, signerOf(key)));
  const problem = (signed) => signatureProblem(signed, request.publicKey, checkSignature, true);
  expect(problem(request)).toBeUndefined();
  expect(problem({ ...request, signedBytes: Buffer.from('other') })).toBeDefined();
  expect(problem({ ...request, signature: Buffer.from('short') })).toBeDefined();
});
