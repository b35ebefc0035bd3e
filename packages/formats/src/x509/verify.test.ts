import { describe, expect, it } from 'vitest';
import { parseCertificates } from './certificate.ts';
import { createCertificate } from './create.ts';
import { encode, objectIdentifier, sequence, Tag } from './der-writer.ts';
import { CertificatePool, screenIntermediates } from './verify.ts';

let keys = 0;

/** A signature here is the signer's public key. */
function issue(commonName, issuer, isAuthority = true) {
  keys++;
  const point = Buffer.from(String(keys).padStart(32));
  const publicKey = sequence(sequence(objectIdentifier('1.3.101.112')), encode(Tag.bitString, [0], point));
  const signer = { publicKey, algorithm: { keyType: 'Ed25519' }, sign: () => point };
  const subject = { commonName, organizations: [] };
  const template = {
    serialNumber: point,
    subject,
    publicKey,
    names: {},
    usages: [],
    notBeforeMs: 0,
    notAfterMs: 0,
    isAuthority,
  };
  return { ...parseCertificates(createCertificate(template, issuer?.signer ?? signer, issuer))[0], signer };
}

describe('screenIntermediates', () => {
  const root = issue('root');
  const middle = issue('middle', root);
  const lower = issue('lower', middle);
  const user = issue('user', root, false);
  const forged = issue('forged', issue('root'));
  const belowForged = issue('below', forged);

  function screen(leaf, intermediates) {
    const used = new Set();
    const checkSignature = ({ signature }, key) => {
      used.add([root, ...intermediates].find(({ publicKey }) => publicKey === key).subject.commonName);
      return Buffer.from(signature).toString('hex') === key.value;
    };
    const kept = screenIntermediates(leaf, { roots: new CertificatePool([root]), intermediates, checkSignature });
    return { kept: kept.map(({ subject }) => subject.commonName), used: [...used] };
  }

  it.each([
    ['a CA below the root', lower, [lower, forged, middle], ['lower', 'forged', 'middle'], ['root', 'middle', 'lower']],
    ['a CA below another root of that name', belowForged, [belowForged, forged, middle], ['middle'], ['root']],
    ['a certificate that is no CA', user, [user], ['user'], ['root']],
  ])('uses only the keys of certified CAs for a leaf of %s', (_, issuer, sent, kept, used) => {
    expect(screen(issue('leaf', issuer, false), sent)).toEqual({ kept, used });
  });

  it('ends after 100 checks', () => {
    const leaf = issue('leaf', forged, false);
    expect(screen(leaf, Array(100).fill(forged)).kept).toEqual([]);
    expect(() => screen(leaf, Array(101).fill(forged))).toThrow('signature check attempts limit reached');
  });
});
