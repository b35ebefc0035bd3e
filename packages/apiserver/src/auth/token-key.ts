import type { KeyObject } from 'node:crypto';
import { parsePublicKey, rsaKeyProblem } from '@wherry/formats';

/** @throws Error with Go's message for a public key with which Go verifies no token, though Node.js would */
export function checkTokenKey(key: KeyObject): void {
  const problem = rsaKeyProblem(parsePublicKey(key.export({ type: 'spki', format: 'der' })));
  if (problem !== undefined) {
    throw new Error(problem);
  }
}
