// The extensions of certificates and requests (RFC 5280, section 4.2), and the names of key usages in Kubernetes' API.
import type { DerReader } from './der-reader.ts';
import { encode, objectIdentifier, sequence, Tag } from './der-writer.ts';

export const extensionIds = {
  subjectKeyIdentifier: '2.5.29.14',
  keyUsage: '2.5.29.15',
  subjectAltName: '2.5.29.17',
  basicConstraints: '2.5.29.19',
  nameConstraints: '2.5.29.30',
  crlDistributionPoints: '2.5.29.31',
  certificatePolicies: '2.5.29.32',
  policyMappings: '2.5.29.33',
  authorityKeyIdentifier: '2.5.29.35',
  policyConstraints: '2.5.29.36',
  extendedKeyUsage: '2.5.29.37',
  inhibitAnyPolicy: '2.5.29.54',
  authorityInfoAccess: '1.3.6.1.5.5.7.1.1',
} as const;
export type ExtensionName = keyof typeof extensionIds;

/** The number of each usage's bit. */
export const keyUsageBits: Readonly<Record<string, number>> = {
  signing: 0,
  'digital signature': 0,
  'content commitment': 1,
  'key encipherment': 2,
  'data encipherment': 3,
  'key agreement': 4,
  'cert sign': 5,
  'crl sign': 6,
  'encipher only': 7,
  'decipher only': 8,
};

/** The usages are listed in the order in which upstream's signer writes them. */
export const extendedUsageIds: Readonly<Record<string, string>> = {
  any: '2.5.29.37.0',
  'server auth': '1.3.6.1.5.5.7.3.1',
  'client auth': '1.3.6.1.5.5.7.3.2',
  'code signing': '1.3.6.1.5.5.7.3.3',
  'email protection': '1.3.6.1.5.5.7.3.4',
  's/mime': '1.3.6.1.5.5.7.3.4',
  'ipsec end system': '1.3.6.1.5.5.7.3.5',
  'ipsec tunnel': '1.3.6.1.5.5.7.3.6',
  'ipsec user': '1.3.6.1.5.5.7.3.7',
  timestamping: '1.3.6.1.5.5.7.3.8',
  'ocsp signing': '1.3.6.1.5.5.7.3.9',
  'microsoft sgc': '1.3.6.1.4.1.311.10.3.3',
  'netscape sgc': '2.16.840.1.113730.4.1',
};

/** The attribute of a request that holds extensions (RFC 2985). */
export const EXTENSION_REQUEST = '1.2.840.113549.1.9.14';

export interface Extension {
  readonly id: string;
  readonly isCritical: boolean;
  readonly value: Uint8Array;
}

export function readExtension(list: DerReader): Extension {
  const fields = list.enter(Tag.sequence, 'malformed extension');
  return {
    id: fields.objectIdentifier('malformed extension OID field'),
    isCritical: fields.has(Tag.boolean) && fields.boolean('malformed extension critical field'),
    value: fields.read(Tag.octetString, 'malformed extension value field').contents,
  };
}

/** The object identifier that occurs twice, if any does. */
export function repeatedExtension(extensions: readonly Extension[]): string | undefined {
  const seen = new Set<string>();
  for (const { id } of extensions) {
    if (seen.has(id)) {
      return id;
    }
    seen.add(id);
  }
  return undefined;
}

/** A list with the encoded extension, or an empty list if it has no value. */
export function encodeExtension(
  name: ExtensionName,
  value: Uint8Array | undefined,
  isCritical = false,
): readonly Uint8Array[] {
  if (value === undefined) {
    return [];
  }
  const critical = isCritical ? [encode(Tag.boolean, [0xff])] : [];
  return [sequence(objectIdentifier(extensionIds[name]), ...critical, encode(Tag.octetString, value))];
}
