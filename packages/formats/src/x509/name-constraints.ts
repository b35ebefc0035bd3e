// The extension nameConstraints (RFC 5280, section 4.2.1.10): the names for which a CA may sign.
// Upstream: Go's crypto/x509, parseNameConstraintsExtension and Certificate.checkNameConstraints.
import { formatIp, isInCidr, parseIp } from '../net/ip.ts';
import { type AlternativeNames, hostOfUri, isDomain, NameTag } from './alternative-names.ts';
import { DerReader, type Element, hex, latin1, x509Error } from './der-reader.ts';
import { Tag } from './der-writer.ts';

/** A domain, a mailbox or a CIDR. */
interface Constraint {
  readonly tag: number;
  /** Undefined for the kinds of names that Go does not check. */
  readonly value: string | undefined;
}

export interface NameConstraints {
  readonly permitted: readonly Constraint[];
  readonly excluded: readonly Constraint[];
}

/** Go's limit for one CA. */
const COMPARISONS_MAX = 250_000;
const INVALID = 'invalid NameConstraints extension';
const NOT_AUTHORIZED = 'a root or intermediate certificate is not authorized to sign for this name';
const MAILBOX = /^(?:"(?:[^"\\]|\\.)*"|(?!\.)(?:[\w!#$%&'*+/=?^`{|}~-]|\.(?![.@])|\\.)+)@(.*)$/s;

export function parseNameConstraints(der: Uint8Array): NameConstraints {
  const outer = new DerReader(der, INVALID);
  const fields = outer.enter();
  const subtrees = (tag: number) =>
    fields.has(tag) ? fields.enter(tag).all((list) => constraintOf(list.enter().next())) : [];
  const permitted = subtrees(Tag.explicit);
  const excluded = subtrees(Tag.explicit + 1);
  if (!outer.isEmpty || !fields.isEmpty) {
    throw x509Error(INVALID);
  }
  if (permitted.length + excluded.length === 0) {
    throw x509Error('empty name constraints extension');
  }
  return { permitted, excluded };
}

/** An IP constraint is an address followed by a mask of the same length. */
function cidrOf(contents: Uint8Array): string {
  if (contents.length !== 8 && contents.length !== 32) {
    throw x509Error(`IP constraint contained value of length ${contents.length}`);
  }
  const address = contents.subarray(0, contents.length / 2);
  const mask = contents.subarray(address.length);
  const maskBits = Array.from(mask, (byte) => byte.toString(2).padStart(8, '0')).join('');
  const ones = /^(1*)0*$/.exec(maskBits)?.[1];
  if (ones === undefined) {
    throw x509Error(`IP constraint contained invalid mask ${hex(mask)}`);
  }
  return `${formatIp([...address])}/${ones.length}`;
}

function constraintOf({ tag, contents }: Element): Constraint {
  if (tag === NameTag.ip) {
    return { tag, value: cidrOf(contents) };
  }
  const type = { [NameTag.dns]: 'dnsName', [NameTag.email]: 'rfc822Name', [NameTag.uri]: 'URI' }[tag];
  if (type === undefined) {
    return { tag, value: undefined };
  }
  const value = latin1(contents);
  const problem = `failed to parse ${type} constraint ${JSON.stringify(value)}`;
  if (tag === NameTag.uri && parseIp(value) !== undefined) {
    throw x509Error(`${problem}: cannot be IP address`);
  }
  const isMailbox = tag === NameTag.email && value.includes('@');
  const isValid = isMailbox ? domainOfMailbox(value) !== undefined : isDomain(value.replace(/^\.(?=.)/, ''));
  if (!isValid) {
    throw x509Error(problem);
  }
  return { tag, value };
}

function domainOfMailbox(mailbox: string): string | undefined {
  const domain = MAILBOX.exec(mailbox)?.[1];
  return domain !== undefined && isDomain(domain) ? domain : undefined;
}

/** Why a CA may not sign for the names of the certificates below it; undefined when it may. */
export function constraintProblem(
  { permitted, excluded }: NameConstraints,
  below: readonly AlternativeNames[],
): string | undefined {
  const names = below.flatMap(({ dnsNames, emailAddresses, ipAddresses, uris }) => [
    ...dnsNames.map((name) => ({ tag: NameTag.dns, type: 'DNS name', name })),
    ...emailAddresses.map((name) => ({ tag: NameTag.email, type: 'email address', name })),
    ...ipAddresses.map((name) => ({ tag: NameTag.ip, type: 'IP address', name })),
    ...uris.map((name) => ({ tag: NameTag.uri, type: 'URI', name })),
  ]);
  if (names.length * (permitted.length + excluded.length) > COMPARISONS_MAX) {
    return 'too many name constraints';
  }
  for (const name of names) {
    const problem = nameProblem(name, valuesOf(permitted, name.tag), valuesOf(excluded, name.tag));
    if (problem !== undefined) {
      return problem;
    }
  }
  return undefined;
}

/** One alternative name of a certificate. */
interface Name {
  readonly tag: number;
  /** What Go's messages call this kind of name. */
  readonly type: string;
  readonly name: string;
}

function valuesOf(constraints: readonly Constraint[], tag: number): readonly string[] {
  return constraints.filter((constraint) => constraint.tag === tag).flatMap(({ value }) => value ?? []);
}

/** The part of a name that is compared with domains; undefined for a malformed email address. */
function hostOf({ tag, name }: Name): string | undefined {
  if (tag === NameTag.uri) {
    return hostOfUri(name).replace(/:\d*$/, '');
  }
  return tag === NameTag.email ? domainOfMailbox(name) : name;
}

function withLowerCaseDomain(mailbox: string): string {
  return mailbox.replace(/[^@]*$/, (domain) => domain.toLowerCase());
}

/** Checks one name against the constraints for its kind. */
function nameProblem(checked: Name, permitted: readonly string[], excluded: readonly string[]): string | undefined {
  const { tag, type, name } = checked;
  const quoted = JSON.stringify(name);
  const host = hostOf(checked);
  if (host === undefined) {
    return `cannot parse rfc822Name ${quoted}`;
  }
  if (tag === NameTag.dns && !isDomain(name)) {
    return `cannot parse dnsName ${quoted}`;
  }
  if (permitted.length + excluded.length === 0) {
    return undefined;
  }
  if (tag === NameTag.uri && (host === '' || host.startsWith('[') || parseIp(host) !== undefined)) {
    const found = host === '' ? 'empty host' : 'IP';
    return `${NOT_AUTHORIZED}: URI with ${found} (${quoted}) cannot be matched against constraints`;
  }
  const matches = (constraint: string, isExcluded: boolean): boolean => {
    if (tag === NameTag.ip) {
      return isInCidr(name, constraint);
    }
    const isMailbox = tag === NameTag.email && constraint.includes('@');
    if (isMailbox) {
      return withLowerCaseDomain(name) === withLowerCaseDomain(constraint);
    }
    return isBelow(host, constraint, isExcluded);
  };
  const excluding = excluded.find((constraint) => matches(constraint, true));
  if (excluding !== undefined) {
    return `${NOT_AUTHORIZED}: ${type} ${quoted} is excluded by constraint ${JSON.stringify(excluding)}`;
  }
  if (permitted.length > 0 && !permitted.some((constraint) => matches(constraint, false))) {
    return `${NOT_AUTHORIZED}: ${type} ${quoted} is not permitted by any constraint`;
  }
  return undefined;
}

/** A constraint with a leading dot matches only subdomains. A wildcard is excluded if any name that it stands for may be. */
function isBelow(domain: string, constraint: string, isExcluded: boolean): boolean {
  if (constraint === '') {
    return true;
  }
  const labelsOf = (name: string): readonly string[] => name.toLowerCase().replace(/^\./, '').split('.').reverse();
  const labels = labelsOf(domain);
  const wanted = labelsOf(constraint);
  if (labels.length < wanted.length + (constraint.startsWith('.') ? 1 : 0)) {
    return false;
  }
  const compared = isExcluded && domain.startsWith('*') && labels.length > 1 ? wanted.slice(0, -1) : wanted;
  return compared.every((label, index) => label === labels[index]);
}
