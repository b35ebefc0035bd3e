import { createPrivateKey, type KeyObject } from 'node:crypto';
import { checkSignature, signerOf } from '@wherry/daemon';
import { signToken } from '@wherry/pki';
import type { Cryptography } from './cryptography.ts';

export const nodeCryptography: Cryptography = {
  checkSignature,
  signerOf,
  tokenSigner(pem) {
    const key = readKey(pem);
    return (claims) => signToken(claims, key);
  },
};

function readKey(pem: string): KeyObject {
  try {
    return createPrivateKey(pem);
  } catch (cause) {
    const problem = 'data does not contain a valid RSA or ECDSA private key';
    throw new Error(`error reading key for service account token controller: ${problem}`, { cause });
  }
}
