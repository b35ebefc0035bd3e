// Reads certificate signing requests (PKCS#10, RFC 2986).
// Upstream: pkg/apis/certificates/helpers.go, ParseCSR; Go's crypto/x509, ParseCertificateRequest.
import { type AlternativeNames, parseAlternativeNames } from './alternative-names.ts';
import { DerReader, type Element, x509Error } from './der-reader.ts';
import { Tag } from './der-writer.ts';
import { EXTENSION_REQUEST, extensionIds, readExtension, repeatedExtension } from './extensions.ts';
import { type PublicKey, parsePublicKey, readAlgorithm, type Signed } from './keys.ts';
import { decodePem } from './pem.ts';
import { parseSubject, type Subject } from './subject.ts';

/** All that a signer takes from a request. It holds no encoded names, so what is signed is what was checked. */
export interface CertificateRequest extends Signed {
  readonly subject: Subject;
  readonly names: AlternativeNames;
  readonly publicKey: PublicKey;
}

const MALFORMED = 'malformed certificate request';

/**
 * Reads the first PEM block, without checking its signature.
 * @throws Error
 */
export function parseRequest(pem: string): CertificateRequest {
  const [block] = decodePem(pem);
  if (block?.type !== 'CERTIFICATE REQUEST') {
    throw new Error('PEM block type must be CERTIFICATE REQUEST');
  }
  return parseRequestDer(block.bytes);
}

/**
 * Does not check the signature.
 * @throws Error
 */
export function parseRequestDer(bytes: Uint8Array): CertificateRequest {
  const input = new DerReader(bytes, MALFORMED);
  const outer = input.enter();
  const signed = outer.read(Tag.sequence);
  const fields = new DerReader(signed.contents, MALFORMED);
  fields.integer();
  const rawSubject = fields.next().raw;
  const rawKey = fields.read(Tag.sequence).raw;
  const attributes = fields.enter(Tag.explicit).all((list) => list.next());
  const algorithm = readAlgorithm(outer.enter());
  const signature = outer.bitString();
  if (!input.isEmpty) {
    throw new Error('asn1: syntax error: trailing data');
  }
  const publicKey = parsePublicKey(rawKey);
  const subject = parseSubject(rawSubject, 'request');
  const extensions = attributes.flatMap(
    (attribute) => requestedExtensions(attribute)?.enter().all(readExtension) ?? [],
  );
  if (repeatedExtension(extensions) !== undefined) {
    throw x509Error('certificate request contains duplicate requested extensions');
  }
  const names = parseAlternativeNames(extensions.find(({ id }) => id === extensionIds.subjectAltName)?.value);
  return {
    signedBytes: signed.raw,
    algorithm,
    signature: signature.unused === 0 ? signature.bytes : new Uint8Array(),
    subject,
    names,
    publicKey,
  };
}

function requestedExtensions({ raw }: Element): DerReader | undefined {
  try {
    const fields = new DerReader(raw, MALFORMED).enter();
    const values = fields.objectIdentifier() === EXTENSION_REQUEST ? fields.enter(Tag.set) : undefined;
    return values?.isEmpty ? undefined : values;
  } catch {
    // Go ignores the attributes that it cannot read.
    return undefined;
  }
}
