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
  /** The usages have their names in Kubernetes' API. An empty list allows all usages. */
  readonly keyUsages: readonly string[];
  /** The usages are object identifiers. An empty list allows all usages. */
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
  const version = readVersion(fields);
  const serialNumber = fields.integer('malformed serial number');
  if (serialNumber < 0n) {
    throw x509Error('negative serial number');
  }
  const { contents: identifier } = fields.read(Tag.sequence, 'malformed signature algorithm identifier');
  const { contents: outerIdentifier } = outer.read(Tag.sequence, 'malformed algorithm identifier');
  if (latin1(identifier) !== latin1(outerIdentifier)) {
    throw x509Error("inner and outer signature algorithm identifiers don't match");
  }
  const algorithm = readAlgorithm(new DerReader(identifier, 'malformed algorithm identifier'));
  const rawIssuer = fields.read(Tag.sequence, 'malformed issuer').raw;
  // The issuer is compared only as bytes, but a malformed one must be refused.
  parseSubject(rawIssuer, 'certificate');
  const validity = fields.enter(Tag.sequence, 'malformed validity');
  const notBeforeMs = validity.time();
  const notAfterMs = validity.time();
  // Go's message says "issuer" for the subject too.
  const rawSubject = fields.read(Tag.sequence, 'malformed issuer').raw;
  const subject = parseSubject(rawSubject, 'certificate');
  const publicKey = parsePublicKey(fields.read(Tag.sequence, 'malformed spki').raw);
  if (version > 1) {
    skipUniqueIdentifiers(fields);
  }
  const extensions = extensionFields(version === 3 ? readExtensions(fields) : []);
  const signature = outer.bitString('malformed signature');
  if (!input.isEmpty) {
    throw x509Error('trailing data');
  }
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

/** The field is absent in version 1, and counts from 0. */
function readVersion(fields: DerReader): number {
  if (!fields.has(Tag.explicit)) {
    return 1;
  }
  const version = Number(fields.enter(Tag.explicit).integer()) + 1;
  if (version < 1) {
    throw x509Error('malformed version');
  }
  if (version > 3) {
    throw x509Error('invalid version');
  }
  return version;
}

/** The issuer and the subject may each have one. */
function skipUniqueIdentifiers(fields: DerReader): void {
  for (const tag of [Tag.implicit + 1, Tag.implicit + 2]) {
    if (fields.has(tag)) {
      fields.next('malformed unique identifier');
    }
  }
}

function readExtensions(fields: DerReader): readonly Extension[] {
  const tag = Tag.explicit + 3;
  if (!fields.has(tag)) {
    return [];
  }
  const list = fields.enter(tag, 'malformed extensions').enter();
  return list.all(readExtension);
}

function extensionFields(extensions: readonly Extension[]): ExtensionFields {
  const repeated = repeatedExtension(extensions);
  if (repeated !== undefined) {
    throw x509Error(`certificate contains duplicate extension with OID "${repeated}"`);
  }
  const critical = extensions.filter(({ isCritical }) => isCritical).map(({ id }) => id);
  const misplaced = critical.find((id) => id in neverCritical);
  if (misplaced !== undefined) {
    throw x509Error(`${neverCritical[misplaced]} incorrectly marked critical`);
  }
  const bytesOf = (name: ExtensionName) => extensions.find(({ id }) => id === extensionIds[name])?.value;
  const readerOf = (name: ExtensionName, problem: string): DerReader | undefined => {
    const bytes = bytesOf(name);
    return bytes && new DerReader(bytes, problem);
  };
  const basic = readerOf('basicConstraints', 'invalid basic constraints')?.enter();
  const isAuthority = basic?.has(Tag.boolean) && basic.boolean();
  const intermediatesMax = basic?.has(Tag.integer) ? Number(basic.integer()) : Infinity;
  if (intermediatesMax < 0) {
    throw x509Error('invalid basic constraints');
  }
  const bits = readerOf('keyUsage', 'invalid key usage')?.bitString().bytes;
  const authority = readerOf('authorityKeyIdentifier', 'invalid authority key identifier')?.enter();
  const names = parseAlternativeNames(bytesOf('subjectAltName'));
  const constraints = bytesOf('nameConstraints');
  const nameConstraints = constraints && parseNameConstraints(constraints);
  const usageList = readerOf('extendedKeyUsage', 'invalid extended key usages')?.enter();
  const extendedUsages = usageList?.all((list) => list.objectIdentifier()) ?? [];
  return {
    names,
    hasNames: bytesOf('subjectAltName') !== undefined,
    isAuthority,
    intermediatesMax,
    keyUsages: bits === undefined ? [] : keyUsagesOf(bits),
    extendedUsages,
    subjectKeyId: readerOf('subjectKeyIdentifier', 'invalid subject key identifier')?.read(Tag.octetString).contents,
    authorityKeyId: authority?.has(Tag.implicit) ? authority.next().contents : undefined,
    nameConstraints,
    policies: parsePolicies(
      bytesOf('certificatePolicies'),
      bytesOf('policyMappings'),
      bytesOf('policyConstraints'),
      bytesOf('inhibitAnyPolicy'),
    ),
    hasUnhandledCriticalExtension: !critical.every((id) => isHandled(id, names, nameConstraints)),
  };
}

/** Bit 0 is the highest bit of the first byte. */
function keyUsagesOf(bits: Uint8Array): readonly string[] {
  const isSet = (bit: number): boolean => {
    const byte = bits[Math.floor(bit / 8)] ?? 0;
    return (byte & (0x80 >> (bit % 8))) !== 0;
  };
  return Object.entries(keyUsageBits)
    .filter(([, bit]) => isSet(bit))
    .map(([name]) => name);
}

/** Whether Go understands an extension. It does not if the extension has names that Go cannot check. */
function isHandled(id: string, names: AlternativeNames, constraints: NameConstraints | undefined): boolean {
  if (id === extensionIds.subjectAltName) {
    return Object.values(names).some((ofType) => ofType.length > 0);
  }
  if (id === extensionIds.nameConstraints) {
    if (constraints === undefined) {
      return false;
    }
    return [...constraints.permitted, ...constraints.excluded].every(({ value }) => value !== undefined);
  }
  return Object.values<string>(extensionIds).includes(id);
}

function certificateBlocks(pem: string): readonly Uint8Array[] {
  const blocks = decodePem(pem).filter(({ type, hasHeaders }) => type === 'CERTIFICATE' && !hasHeaders);
  return blocks.map(({ bytes }) => bytes);
}

/**
 * Every certificate of a file. Upstream: client-go's ParseCertsPEM.
 * @throws Error if one is malformed, or there is none
 */
export function parseCertificates(pem: string): readonly [Certificate, ...Certificate[]] {
  const [first, ...others] = certificateBlocks(pem).map((bytes) => parseCertificate(bytes));
  if (first === undefined) {
    throw new Error('data does not contain any valid RSA or ECDSA certificates');
  }
  return [first, ...others];
}

/**
 * The certificates of a CA bundle. Those that are malformed are skipped.
 * Upstream: client-go's transport.rootCertPool.
 * @throws Error when none is left
 */
export function parseBundle(pem: string): readonly Certificate[] {
  const problems: string[] = [];
  const certificates: Certificate[] = [];
  for (const bytes of certificateBlocks(pem)) {
    try {
      certificates.push(parseCertificate(bytes));
    } catch (error) {
      problems.push(`failed to parse certificate: ${(error as Error).message}`);
    }
  }
  if (certificates.length > 0) {
    return certificates;
  }
  const absent =
    decodePem(pem).length === 0 ? 'unable to parse bytes as PEM block' : 'no valid certificate authority data seen';
  throw new Error(`unable to load root certificates: ${problems[0] ?? absent}`);
}
