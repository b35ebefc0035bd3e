import type { CheckSignature, Signer } from '@wherry/formats';

/** The arithmetic of keys, which is the platform's. */
export interface Cryptography {
  readonly checkSignature: CheckSignature;
  /** @param key the text of --cluster-signing-key-file */
  signerOf(key: string): Signer;
  /**
   * @param key the text of --service-account-private-key-file
   * @returns a function that makes a JSON Web Token
   */
  tokenSigner(key: string): (claims: object) => string;
}
