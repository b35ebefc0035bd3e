// Writes certificates and requests. Upstream: Go's crypto/x509, CreateCertificate and CreateCertificateRequest.
import { type AlternativeNames, encodeAlternativeNames } from './alternative-names.ts';
import type { Certificate } from './certificate.ts';
import { latin1 } from './der-reader.ts';
import { encode, objectIdentifier, sequence, Tag, time } from './der-writer.ts';
import { EXTENSION_REQUEST, encodeExtension, extendedUsageIds, keyUsageBits } from './extensions.ts';
import { encodeAlgorithm, type Signer } from './keys.ts';
import { encodePem } from './pem.ts';
import { encodeSubject, type Subject } from './subject.ts';

export interface CertificateTemplate {
  /** `SERIAL_BYTES` random bytes. */
  readonly serialNumber: Uint8Array;
  readonly subject: Subject;
  readonly names: Partial<AlternativeNames>;
  /** A SubjectPublicKeyInfo. */
  readonly publicKey: Uint8Array;
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
  /** The usages are named as in a CertificateSigningRequest: `digital signature`, `client auth`. */
  readonly usages: readonly string[];
  readonly isAuthority?: boolean;
  readonly subjectKeyId?: Uint8Array;
}

export const SERIAL_BYTES = 16;

/**
 * @param issuer the certificate of `signer`; undefined makes a self-signed certificate.
 * @returns PEM
 */
export function createCertificate(template: CertificateTemplate, signer: Signer, issuer?: Certificate): string {
  const { serialNumber, usages, subjectKeyId, isAuthority } = template;
  const subject = encodeSubject(template.subject);
  const rawIssuer = issuer?.rawSubject ?? subject;
  const authorityKeyId = latin1(rawIssuer) === latin1(subject) ? undefined : issuer?.subjectKeyId;
  // An empty sequence is only a tag and a length.
  const hasNoSubject = subject.length === 2;
  const basicConstraints = isAuthority ? sequence(encode(Tag.boolean, [0xff])) : sequence();
  const extensions = [
    ...encodeExtension('keyUsage', keyUsage(usages), true),
    ...encodeExtension('extendedKeyUsage', extendedKeyUsage(usages)),
    ...encodeExtension('basicConstraints', basicConstraints, true),
    ...encodeExtension('subjectKeyIdentifier', subjectKeyId && encode(Tag.octetString, subjectKeyId)),
    ...encodeExtension('authorityKeyIdentifier', authorityKeyId && sequence(encode(Tag.implicit, authorityKeyId))),
    ...encodeExtension('subjectAltName', encodeAlternativeNames(template.names), hasNoSubject),
  ];
  const fields = sequence(
    // Version 3.
    encode(Tag.explicit, encode(Tag.integer, [2])),
    encode(Tag.integer, asPositiveInteger(serialNumber)),
    encodeAlgorithm(signer.algorithm),
    rawIssuer,
    sequence(time(template.notBeforeMs), time(template.notAfterMs)),
    subject,
    template.publicKey,
    encode(Tag.explicit + 3, sequence(...extensions)),
  );
  return encodePem('CERTIFICATE', withSignature(fields, signer));
}

/** @returns PEM */
export function createRequest(subject: Subject, names: Partial<AlternativeNames>, signer: Signer): string {
  const attributes = encodeExtension('subjectAltName', encodeAlternativeNames(names)).map((extension) =>
    sequence(objectIdentifier(EXTENSION_REQUEST), encode(Tag.set, sequence(extension))),
  );
  const fields = sequence(
    encode(Tag.integer, [0]),
    encodeSubject(subject),
    signer.publicKey,
    encode(Tag.explicit, ...attributes),
  );
  return encodePem('CERTIFICATE REQUEST', withSignature(fields, signer));
}

function withSignature(fields: Uint8Array, signer: Signer): Uint8Array {
  return sequence(fields, encodeAlgorithm(signer.algorithm), encode(Tag.bitString, [0], signer.sign(fields)));
}

/** Clears the sign bit and sets the next one, so that the integer is positive and in its shortest form. */
function asPositiveInteger(bytes: Uint8Array): Uint8Array {
  const [first = 0] = bytes;
  return bytes.with(0, (first & 0x7f) | 0x40);
}

/** Undefined if none of the usages is an extended one. */
function extendedKeyUsage(usages: readonly string[]): Uint8Array | undefined {
  // Two names can have the same identifier.
  const ids = new Set<string>();
  for (const [name, id] of Object.entries(extendedUsageIds)) {
    if (usages.includes(name)) {
      ids.add(id);
    }
  }
  if (ids.size === 0) {
    return undefined;
  }
  return sequence(...Array.from(ids, objectIdentifier));
}

/** Undefined if none of the usages is a key usage, since an empty keyUsage is invalid (RFC 5280, section 4.2.1.3). */
function keyUsage(usages: readonly string[]): Uint8Array | undefined {
  const bits = usages.flatMap((usage) => keyUsageBits[usage] ?? []);
  if (bits.length === 0) {
    return undefined;
  }
  const last = Math.max(...bits);
  const flags = bits.reduce((all, bit) => all | (0x8000 >> bit), 0);
  // DER leaves out the zero bits after the last one that is set.
  const unusedBits = 7 - (last % 8);
  const bytes = last < 8 ? [flags >> 8] : [flags >> 8, flags & 0xff];
  return encode(Tag.bitString, [unusedBits], bytes);
}
