// The extension subjectAltName (RFC 5280, section 4.2.1.6).
// Upstream: Go's crypto/x509, parseSANExtension, marshalSANs and Certificate.VerifyHostname.
import { urlProblem } from '../go/go-url.ts';
import { canonicalIp, formatIp, parseIp, unmapIp } from '../net/ip.ts';
import { DerReader, latin1, x509Error } from './der-reader.ts';
import { encode, encodeAll, Tag, text } from './der-writer.ts';

export interface AlternativeNames {
  readonly dnsNames: readonly string[];
  readonly emailAddresses: readonly string[];
  /** The addresses as Go prints them. */
  readonly ipAddresses: readonly string[];
  readonly uris: readonly string[];
}

/** The tags of a GeneralName. */
export const NameTag = { email: 0x81, dns: 0x82, uri: 0x86, ip: 0x87 } as const;
/** An error lists fewer names than this. */
const NAMES_SHOWN_MAX = 100;

/** @param der undefined when the extension is absent */
export function parseAlternativeNames(der: Uint8Array | undefined): AlternativeNames {
  const list = der && new DerReader(der, 'invalid subject alternative names').enter();
  const names = list?.all(() => list.next('invalid subject alternative name')) ?? [];
  const withTag = (wanted: number) => names.filter(({ tag }) => tag === wanted).map(({ contents }) => contents);
  const texts = (tag: number, type: string): readonly string[] =>
    withTag(tag).map((bytes) => {
      if (bytes.some((byte) => byte >= 0x80)) {
        throw x509Error(`SAN ${type} is malformed`);
      }
      return latin1(bytes);
    });
  const ipAddresses = withTag(NameTag.ip).map((bytes) => {
    if (bytes.length !== 4 && bytes.length !== 16) {
      throw x509Error(`cannot parse IP address of length ${bytes.length}`);
    }
    return formatIp(unmapIp([...bytes]));
  });
  const uris = texts(NameTag.uri, 'uniformResourceIdentifier');
  for (const uri of uris) {
    const quoted = JSON.stringify(uri);
    const problem = urlProblem(uri);
    if (problem !== undefined) {
      throw x509Error(`cannot parse URI ${quoted}: parse ${quoted}: ${problem}`);
    }
    if (!isDomain(hostOfUri(uri))) {
      throw x509Error(`cannot parse URI ${quoted}: invalid domain`);
    }
  }
  return {
    dnsNames: texts(NameTag.dns, 'dNSName'),
    emailAddresses: texts(NameTag.email, 'rfc822Name'),
    ipAddresses,
    uris,
  };
}

/**
 * Undefined if there are no names.
 * @throws Error for an invalid IP address
 */
export function encodeAlternativeNames(names: Partial<AlternativeNames>): Uint8Array | undefined {
  const { dnsNames = [], emailAddresses = [], ipAddresses = [], uris = [] } = names;
  const all = [
    ...dnsNames.map((name) => text(NameTag.dns, name)),
    ...emailAddresses.map((name) => text(NameTag.email, name)),
    ...ipAddresses.map((address) => {
      const bytes = parseIp(address);
      if (bytes === undefined) {
        throw new Error(`Cannot put "${address}" into a certificate: it is not an IP address`);
      }
      return encode(NameTag.ip, unmapIp(bytes));
    }),
    ...uris.map((name) => text(NameTag.uri, name)),
  ];
  return all.length === 0 ? undefined : encodeAll(Tag.sequence, all);
}

/** The host of a URI, with its port. */
export function hostOfUri(uri: string): string {
  const [, authority = ''] = /^(?:[^:/?#]+:)?\/\/([^/?#]*)/.exec(uri) ?? [];
  return authority.slice(authority.lastIndexOf('@') + 1);
}

/** Whether the name is empty, or each of its labels consists of one or more printable characters. */
export function isDomain(name: string): boolean {
  return name === '' || name.split('.').every((label) => /^[!-~]+$/.test(label));
}

/** What a host is compared with. The common name never makes a certificate valid. */
interface Named {
  readonly names: AlternativeNames;
  readonly hasNames: boolean;
  readonly subject: { readonly commonName: string };
}

/** Why the certificate is not valid for a DNS name or an IP address; undefined when it is. */
export function hostnameProblem({ names, hasNames, subject }: Named, host: string): string | undefined {
  const address = host.replace(/^\[(.+)\]$/, '$1');
  const isIp = parseIp(address) !== undefined;
  const valid = isIp ? names.ipAddresses : names.dnsNames;
  const wanted = isIp ? address : host;
  const isMatch = isIp ? valid.includes(canonicalIp(address)) : valid.some((name) => isNameFor(name, host));
  if (isMatch) {
    return undefined;
  }
  if (!hasNames && matchesLabels(subject.commonName, wanted)) {
    return 'certificate relies on legacy Common Name field, use SANs instead';
  }
  if (valid.length >= NAMES_SHOWN_MAX) {
    return `certificate is valid for ${valid.length} ${isIp ? 'IP SANs' : 'names'}, but none matched ${wanted}`;
  }
  if (valid.join(', ') !== '') {
    return `certificate is valid for ${valid.join(', ')}, not ${wanted}`;
  }
  return isIp
    ? `cannot validate certificate for ${wanted} because it doesn't contain any IP SANs`
    : `certificate is not valid for any names, but wanted to match ${wanted}`;
}

/** Names that are no host names are compared as they are, without wildcards. */
function isNameFor(pattern: string, host: string): boolean {
  const isHostname = (name: string): boolean => name.split('.').every((label) => /^\w[\w-]*$/.test(label));
  const areHostnames = isHostname(host.replace(/\.$/, '')) && isHostname(pattern.replace(/^\*\./, ''));
  if (areHostnames) {
    return matchesLabels(pattern, host);
  }
  return pattern !== '' && pattern !== '.' && lowerCase(pattern) === lowerCase(host);
}

function matchesLabels(pattern: string, host: string): boolean {
  const wanted = lowerCase(pattern);
  const name = lowerCase(host.replace(/\.$/, ''));
  return name !== '' && (wanted === name || wanted === name.replace(/^[^.]*/, '*'));
}

function lowerCase(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}
