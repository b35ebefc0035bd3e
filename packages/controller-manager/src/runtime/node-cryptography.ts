import { checkSignature, loadPrivateKey, signerOf } from '@wherry/daemon';
import { signToken } from '@wherry/pki';
import type { Cryptography } from './cryptography.ts';

export const nodeCryptography: Cryptography = {
  checkSignature,
  signerOf,
  tokenSigner(pem) {
    const key = loadPrivateKey(pem);
    return (claims) => signToken(claims, key);
  },
};
