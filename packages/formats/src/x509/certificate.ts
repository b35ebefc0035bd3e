// Reads certificates (RFC 5280), and refuses those that Go refuses.
// Upstream: Go's crypto/x509, ParseCertificate and CertPool.AppendCertsFromPEM.
import { type AlternativeNames, parseAlternativeNames } from './alternative-names.ts';
import { DerReader, latin1, x509Error } from './der-reader.ts';
import { Tag } from './der-writer.ts';
import {
  type Extension,
  type ExtensionName,
  extensionIds,
  keyUsageBits,
  readExtension,
  repeatedExtension,
} from './extensions.ts';
import { type PublicKey, parsePublicKey, readAlgorithm, type Signed } from './keys.ts';
import { type NameConstraints, parseNameConstraints } from './name-constraints.ts';
import { decodePem } from './pem.ts';
import { type Policies, parsePolicies } from './policies.ts';
import { parseSubject, type Subject } from './subject.ts';

export interface Certificate extends Signed, ExtensionFields {
  readonly raw: Uint8Array;
  readonly version: number;
  readonly serialNumber: bigint;
  readonly rawIssuer: Uint8Array;
  readonly rawSubject: Uint8Array;
  readonly isSelfIssued: boolean;
  readonly subject: Subject;
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
  readonly publicKey: PublicKey;
}

interface ExtensionFields {
  readonly names: AlternativeNames;
  /** Whether it has the extension, even an empty one. */
  readonly hasNames: boolean;
  /** Undefined without basicConstraints. */
  readonly isAuthority: boolean | undefined;
  /** How many CAs may stand between this one and a leaf. */
  readonly intermediatesMax: number;
  /** By their names in Kubernetes' API. Empty allows all. */
  readonly keyUsages: readonly string[];
  /** Object identifiers. Empty allows all. */
  readonly extendedUsages: readonly string[];
  readonly subjectKeyId: Uint8Array | undefined;
  readonly authorityKeyId: Uint8Array | undefined;
  readonly nameConstraints: NameConstraints | undefined;
  readonly policies: Policies;
  readonly hasUnhandledCriticalExtension: boolean;
}

const neverCritical: Readonly<Record<string, string>> = {
  [extensionIds.subjectKeyIdentifier]: 'subject key identifier',
  [extensionIds.authorityKeyIdentifier]: 'authority key identifier',
  [extensionIds.authorityInfoAccess]: 'authority info access',
};

/** @throws Error with Go's message */
export function parseCertificate(raw: Uint8Array): Certificate {
  const input = new DerReader(raw, 'malformed certificate');
  const outer = input.enter();
  const signed = outer.read(Tag.sequence, 'malformed tbs certificate');
  const fields = new DerReader(signed.contents, 'malformed version');
  const version = 1 + (fields.has(Tag.explicit) ? Number(fields.enter(Tag.explicit).integer()) : 0);
  if (version < 1 || version > 3) throw x509Error(version < 1 ? 'malformed version' : 'invalid version');
  const serialNumber = fields.integer('malformed serial number');
  if (serialNumber < 0n) throw x509Error('negative serial number');
  const { contents: identifier } = fields.read(Tag.sequence, 'malformed signature algorithm identifier');
  if (latin1(identifier) !== latin1(outer.read(Tag.sequence, 'malformed algorithm identifier').contents)) {
    throw x509Error("inner and outer signature algorithm identifiers don't match");
  }
  const algorithm = readAlgorithm(new DerReader(identifier, 'malformed algorithm identifier'));
  const rawIssuer = fields.read(Tag.sequence, 'malformed issuer').raw;
  parseSubject(rawIssuer, 'certificate');
  const validity = fields.enter(Tag.sequence, 'malformed validity');
  const notBeforeMs = validity.time();
  const notAfterMs = validity.time();
  const rawSubject = fields.read(Tag.sequence, 'malformed issuer').raw;
  const subject = parseSubject(rawSubject, 'certificate');
  const publicKey = parsePublicKey(fields.read(Tag.sequence, 'malformed spki').raw);
  // The unique identifiers of issuer and subject.
  for (const tag of [Tag.implicit + 1, Tag.implicit + 2])
    if (version > 1 && fields.has(tag)) fields.next('malformed unique identifier');
  const list =
    version === 3 && fields.has(Tag.explicit + 3) && fields.enter(Tag.explicit + 3, 'malformed extensions').enter();
  const extensions = extensionFields(list ? list.all(readExtension) : []);
  const signature = outer.bitString('malformed signature');
  if (!input.isEmpty) throw x509Error('trailing data');
  return {
    raw,
    signedBytes: signed.raw,
    algorithm,
    signature: signature.unused === 0 ? signature.bytes : new Uint8Array(),
    version,
    serialNumber,
    rawIssuer,
    rawSubject,
    subject,
    notBeforeMs,
    notAfterMs,
    publicKey,
    isSelfIssued: latin1(rawIssuer) === latin1(rawSubject),
    ...extensions,
  };
}

function extensionFields(extensions: readonly Extension[]): ExtensionFields {
  const repeated = repeatedExtension(extensions);
  if (repeated !== undefined) throw x509Error(`certificate contains duplicate extension with OID "${repeated}"`);
  const critical = extensions.filter(({ isCritical }) => isCritical).map(({ id }) => id);
  const misplaced = critical.find((id) => id in neverCritical);
  if (misplaced !== undefined) throw x509Error(`${neverCritical[misplaced]} incorrectly marked critical`);
  const bytesOf = (name: ExtensionName) => extensions.find(({ id }) => id === extensionIds[name])?.value;
  const readerOf = (name: ExtensionName, problem: string): DerReader | undefined => {
    const bytes = bytesOf(name);
    return bytes && new DerReader(bytes, problem);
  };
  const basic = readerOf('basicConstraints', 'invalid basic constraints')?.enter();
  const isAuthority = basic?.has(Tag.boolean) && basic.boolean();
  const intermediatesMax = basic?.has(Tag.integer) ? Number(basic.integer()) : Infinity;
  if (intermediatesMax < 0) throw x509Error('invalid basic constraints');
  const bits = readerOf('keyUsage', 'invalid key usage')?.bitString().bytes;
  const authority = readerOf('authorityKeyIdentifier', 'invalid authority key identifier')?.enter();
  const names = parseAlternativeNames(bytesOf('subjectAltName'));
  const constraints = bytesOf('nameConstraints');
  const nameConstraints = constraints && parseNameConstraints(constraints);
  const isHandled = (id: string): boolean => {
    if (id === extensionIds.subjectAltName) return Object.values(names).some((ofType) => ofType.length > 0);
    if (id !== extensionIds.nameConstraints) return Object.values<string>(extensionIds).includes(id);
    return [nameConstraints?.permitted, nameConstraints?.excluded].flat().every((each) => each?.value !== undefined);
  };
  return {
    names,
    hasNames: bytesOf('subjectAltName') !== undefined,
    isAuthority,
    intermediatesMax,
    keyUsages: Object.entries(keyUsageBits).flatMap(([name, bit]) =>
      (bits?.[bit >> 3] ?? 0) & (0x80 >> (bit & 7)) ? [name] : [],
    ),
    extendedUsages:
      readerOf('extendedKeyUsage', 'invalid extended key usages')
        ?.enter()
        .all((list) => list.objectIdentifier()) ?? [],
    subjectKeyId: readerOf('subjectKeyIdentifier', 'invalid subject key identifier')?.read(Tag.octetString).contents,
    authorityKeyId: authority?.has(Tag.implicit) ? authority.next().contents : undefined,
    nameConstraints,
    policies: parsePolicies(
      bytesOf('certificatePolicies'),
      bytesOf('policyMappings'),
      bytesOf('policyConstraints'),
      bytesOf('inhibitAnyPolicy'),
    ),
    hasUnhandledCriticalExtension: !critical.every(isHandled),
  };
}

function certificateBlocks(pem: string): readonly Uint8Array[] {
  return decodePem(pem).flatMap(({ type, hasHeaders, bytes }) =>
    type === 'CERTIFICATE' && !hasHeaders ? [bytes] : [],
  );
}

/**
 * Every certificate of a file. Upstream: client-go's ParseCertsPEM.
 * @throws Error if one is malformed, or there is none
 */
export function parseCertificates(pem: string): readonly [Certificate, ...Certificate[]] {
  const [first, ...others] = certificateBlocks(pem).map((bytes) => parseCertificate(bytes));
  if (first === undefined) throw new Error('data does not contain any valid RSA or ECDSA certificates');
  return [first, ...others];
}

/**
 * The certificates of a CA bundle. Those that are malformed are skipped.
 * Upstream: client-go's transport.rootCertPool.
 * @throws Error when none is left
 */
export function parseBundle(pem: string): readonly Certificate[] {
  const problems: string[] = [];
  const certificates = certificateBlocks(pem).flatMap((bytes) => {
    try {
      return [parseCertificate(bytes)];
    } catch (error) {
      problems.push(`failed to parse certificate: ${(error as Error).message}`);
      return [];
    }
  });
  if (certificates.length > 0) return certificates;
  const absent =
    decodePem(pem).length === 0 ? 'unable to parse bytes as PEM block' : 'no valid certificate authority data seen';
  throw new Error(`unable to load root certificates: ${problems[0] ?? absent}`);
}
