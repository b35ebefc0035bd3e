// Name rules: short names for those of @wherry/api, and the few that only validation needs.
// Upstream: k8s.io/apimachinery/pkg/util/validation/validation.go.
import {
  configMapKeyProblems,
  dns1035LabelProblems,
  dns1123LabelProblems,
  dns1123SubdomainProblems,
  envVarNameProblems,
  labelValueProblems,
  pathSegmentProblems,
  percentProblems,
  portNameProblems,
  portNumberProblems,
  qualifiedNameProblems,
} from '@wherry/api';

/** Returns one message for each violation; none for a valid name. */
export type NameRule = (value: string) => readonly string[];

export const portNumber: (value: number) => readonly string[] = portNumberProblems;
export const configMapKey = memoized(configMapKeyProblems);
export const dns1035Label = memoized(dns1035LabelProblems);
export const dns1123Label = memoized(dns1123LabelProblems);
export const dns1123Subdomain = memoized(dns1123SubdomainProblems);
export const envVarName = memoized(envVarNameProblems);
export const labelValue = memoized(labelValueProblems);
export const pathSegment: NameRule = pathSegmentProblems;
export const percent: NameRule = percentProblems;
export const portName = memoized(portNameProblems);
export const qualifiedName = memoized(qualifiedNameProblems);

const HTTP_HEADER_PATTERN = '[-A-Za-z0-9]+';
const httpHeader = new RegExp(`^${HTTP_HEADER_PATTERN}$`);

export function httpHeaderName(value: string): readonly string[] {
  if (httpHeader.test(value)) {
    return noMessages;
  }
  return [
    `a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '${HTTP_HEADER_PATTERN}')`,
  ];
}

const WILDCARD_PATTERN = '\\*\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*';
const wildcard = new RegExp(`^${WILDCARD_PATTERN}$`);

export function wildcardSubdomain(value: string): readonly string[] {
  const messages = value.length > 253 ? ['must be no more than 253 characters'] : [];
  if (wildcard.test(value)) {
    return messages;
  }
  return [
    ...messages,
    `a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '${WILDCARD_PATTERN}')`,
  ];
}

/** The same rules where upstream declares them in a tag of the field, as the formats `k8s-long-name` and `k8s-short-name`. */
export const longName = countingBytes(dns1123Subdomain);
export const shortName = countingBytes(dns1123Label);

/** Checks a name for the kinds whose `metadata.name` has a declared format. Their `generateName` has none. */
export function declaredName(value: string, isPrefix: boolean): readonly string[] {
  return isPrefix ? asPrefix(dns1123Subdomain)(value, true) : longName(value);
}

function countingBytes(rule: NameRule): NameRule {
  return (value) =>
    rule(value).map((message) => message.replace(/^(must be no more than \d+) characters$/, '$1 bytes'));
}

const caseless = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/i;

/** A DNS subdomain that may have capital letters, as upstream's format `k8s-long-name-caseless` allows. */
export function caselessSubdomain(value: string): readonly string[] {
  const messages = value.length > 253 ? ['must be no more than 253 bytes'] : [];
  if (caseless.test(value)) {
    return messages;
  }
  return [
    ...messages,
    `an RFC 1123 subdomain must consist of alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'Example.com', regex used for validation is '${caseless.source.slice(1, -1)}')`,
  ];
}

const SEARCH_PART = '_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const searchPattern = `${SEARCH_PART}(\\.${SEARCH_PART})*`;
const search = new RegExp(`^${searchPattern}$`);

/** A DNS search domain: a subdomain whose labels may contain and begin with an underscore. */
export function searchDomain(value: string): readonly string[] {
  const messages = value.length > 253 ? ['must be no more than 253 characters'] : [];
  if (search.test(value)) {
    return messages;
  }
  return [
    ...messages,
    `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '${searchPattern}')`,
  ];
}

/** Extends a rule to `generateName`: a prefix may end in a hyphen, because a suffix will follow. */
export function asPrefix(rule: NameRule): (value: string, isPrefix: boolean) => readonly string[] {
  return (value, isPrefix) => rule(isPrefix && value.endsWith('-') ? `${value.slice(0, -1)}a` : value);
}

const noMessages: readonly string[] = [];
const MEMOIZED_MAX = 4096;

/**
 * Memoizes valid names. The rules are regular expressions, and every pod of a workload repeats the same labels, ports
 * and container names. The cache is cleared when it is full.
 */
function memoized(rule: NameRule): NameRule {
  const known = new Set<string>();
  return (value) => {
    if (known.has(value)) {
      return noMessages;
    }
    const messages = rule(value);
    if (messages.length > 0) {
      return messages;
    }
    if (known.size >= MEMOIZED_MAX) {
      known.clear();
    }
    if (value.length <= 64) {
      known.add(value);
    }
    return noMessages;
  };
}
