// The one reader and writer of distinguished names. To Kubernetes the common name is the user and the organizations are
// the groups, so a second reader could check one identity and grant another.
// Upstream: Go's crypto/x509/pkix, Name.FillFromRDNSequence and Name.ToRDNSequence.
import { DerReader, type Element, latin1, x509Error } from './der-reader.ts';
import { encodeAll, objectIdentifier, sequence, Tag, text } from './der-writer.ts';

export interface Subject {
  /** If the subject has several common names, this is the last. */
  readonly commonName: string;
  readonly organizations: readonly string[];
  /** The values of the other attributes, by object identifier. */
  readonly others?: ReadonlyMap<string, readonly string[]>;
}

const COMMON_NAME = '2.5.4.3';
const SERIAL_NUMBER = '2.5.4.5';
const ORGANIZATION = '2.5.4.10';
/** The attributes that Go writes, in its order: C, ST, L, STREET, POSTALCODE, O, OU, CN and SERIALNUMBER. */
const written = [
  '2.5.4.6',
  '2.5.4.8',
  '2.5.4.7',
  '2.5.4.9',
  '2.5.4.17',
  ORGANIZATION,
  '2.5.4.11',
  COMMON_NAME,
  SERIAL_NUMBER,
];
const INVALID = 'invalid RDNSequence';
const INVALID_VALUE = `${INVALID}: invalid attribute value`;

/** @param of a value that is no string is an error in a certificate, and is ignored in a request */
export function parseSubject(der: Uint8Array, of: 'certificate' | 'request'): Subject {
  const values = new Map<string, string[]>();
  const names = new DerReader(der, INVALID).enter();
  while (!names.isEmpty) {
    const set = names.enter(Tag.set);
    while (!set.isEmpty) {
      const attribute = set.enter(Tag.sequence, `${INVALID}: invalid attribute`);
      const type = attribute.objectIdentifier(`${INVALID}: invalid attribute type`);
      const element = attribute.next(INVALID_VALUE);
      const value = stringOf(element);
      if (value === undefined && of === 'certificate') {
        throw x509Error(`${INVALID_VALUE}: unsupported string type: ${element.tag}`);
      }
      if (value === undefined) {
        continue;
      }
      const ofType = values.get(type) ?? [];
      ofType.push(value);
      values.set(type, ofType);
    }
  }
  const commonName = values.get(COMMON_NAME)?.at(-1) ?? '';
  const organizations = values.get(ORGANIZATION) ?? [];
  values.delete(COMMON_NAME);
  values.delete(ORGANIZATION);
  return { commonName, organizations, others: values };
}

function stringOf({ tag, contents }: Element): string | undefined {
  const checked = (value: string, forbidden: RegExp, type: string): string => {
    if (forbidden.test(value)) {
      throw x509Error(`${INVALID_VALUE}: invalid ${type}`);
    }
    return value;
  };
  switch (tag) {
    case Tag.t61String:
      return latin1(contents);
    case Tag.printableString:
      return checked(latin1(contents), /[^A-Za-z0-9 '()+,./:=?*&-]/, 'PrintableString');
    case Tag.ia5String:
      return checked(latin1(contents), /[\x80-\xff]/, 'IA5String');
    case Tag.numericString:
      return checked(latin1(contents), /[^0-9 ]/, 'NumericString');
    case Tag.utf8String: {
      // Without `ignoreBOM` a leading byte order mark would be dropped, and two names would be one.
      const value = new TextDecoder('utf-8', { ignoreBOM: true }).decode(contents);
      if (latin1(new TextEncoder().encode(value)) === latin1(contents)) {
        return value;
      }
      throw x509Error(`${INVALID_VALUE}: invalid UTF-8 string`);
    }
    case Tag.bmpString: {
      // A byte that is left over gives U+FFFF, which is forbidden.
      const unit = (pair: string): string =>
        String.fromCharCode(pair.length < 2 ? 0xffff : pair.charCodeAt(0) * 256 + pair.charCodeAt(1));
      const value = latin1(contents).replace(/..?/gs, unit);
      return checked(
        value.endsWith('\0') ? value.slice(0, -1) : value,
        /[\ud800-\udfff\ufdd0-\ufdef\ufffe\uffff]/,
        'BMPString',
      );
    }
    default:
      return undefined;
  }
}

/** Writes the values as they are, with no escaping to undo. Attributes that Go does not know are left out. */
export function encodeSubject({ commonName, organizations, others }: Subject): Uint8Array {
  const only = (value: string | undefined): readonly string[] => (value ? [value] : []);
  const known: Readonly<Record<string, readonly string[]>> = {
    [COMMON_NAME]: only(commonName),
    [ORGANIZATION]: organizations,
    [SERIAL_NUMBER]: only(others?.get(SERIAL_NUMBER)?.at(-1)),
  };
  const sets = written.flatMap((type) => {
    const attributes = (known[type] ?? others?.get(type) ?? []).map((value) => {
      const tag = /[^A-Za-z0-9 '()+,./:=?-]/.test(value) ? Tag.utf8String : Tag.printableString;
      return sequence(objectIdentifier(type), text(tag, value));
    });
    // DER orders a set by its members' bytes.
    const sorted = attributes.map((bytes) => ({ bytes, key: latin1(bytes) })).sort((a, b) => (a.key < b.key ? -1 : 1));
    const members = sorted.map(({ bytes }) => bytes);
    return members.length === 0 ? [] : [encodeAll(Tag.set, members)];
  });
  return encodeAll(Tag.sequence, sets);
}
