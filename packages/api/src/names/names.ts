// Validation of names, label keys and values, and ports. Each function returns upstream's messages, none for a valid
// value.
// Upstream: k8s.io/apimachinery/pkg/util/validation/validation.go.
import { utf8Length } from '@wherry/formats';

const DNS1123_LABEL_PATTERN = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const dns1123SubdomainPattern = `${DNS1123_LABEL_PATTERN}(\\.${DNS1123_LABEL_PATTERN})*`;
const DNS1035_LABEL_PATTERN = '[a-z]([-a-z0-9]*[a-z0-9])?';
const QUALIFIED_NAME_PATTERN = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';
const labelValuePattern = `(${QUALIFIED_NAME_PATTERN})?`;
const CONFIG_MAP_KEY_PATTERN = '[-._a-zA-Z0-9]+';
const PERCENT_PATTERN = '[0-9]+%';

const dns1123Label = anchored(DNS1123_LABEL_PATTERN);
const dns1123Subdomain = anchored(dns1123SubdomainPattern);
const dns1035Label = anchored(DNS1035_LABEL_PATTERN);
const qualifiedName = anchored(QUALIFIED_NAME_PATTERN);
const labelValue = anchored(labelValuePattern);
const configMapKey = anchored(CONFIG_MAP_KEY_PATTERN);
const percent = anchored(PERCENT_PATTERN);

const QUALIFIED_NAME_TEXT =
  "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character";
const qualifiedNameExamples = ['MyName', 'my.name', '123-abc'];

export function dns1123LabelProblems(value: string): string[] {
  const problems = utf8Length(value) > 63 ? [lengthText(63)] : [];
  if (dns1123Label.test(value)) {
    return problems;
  }
  if (dns1123Subdomain.test(value)) {
    return [...problems, 'must not contain dots'];
  }
  const text =
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character";
  return [...problems, patternText(text, DNS1123_LABEL_PATTERN, ['my-name', '123-abc'])];
}

export function dns1123SubdomainProblems(value: string): string[] {
  return subdomainProblems(value, 'characters');
}

function subdomainProblems(value: string, unit: LengthUnit): string[] {
  const problems = utf8Length(value) > 253 ? [lengthText(253, unit)] : [];
  if (dns1123Subdomain.test(value)) {
    return problems;
  }
  const text =
    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character";
  return [...problems, patternText(text, dns1123SubdomainPattern, ['example.com'])];
}

export function dns1035LabelProblems(value: string): string[] {
  const problems = utf8Length(value) > 63 ? [lengthText(63)] : [];
  if (dns1035Label.test(value)) {
    return problems;
  }
  const text =
    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character";
  return [...problems, patternText(text, DNS1035_LABEL_PATTERN, ['my-name', 'abc-123'])];
}

/** The rule for label and annotation keys, resource names and finalizers: `name` or `dns.subdomain/name`. */
export function qualifiedNameProblems(value: string): string[] {
  const parts = value.split('/');
  const name = parts.at(-1) ?? '';
  const problems: string[] = [];
  if (parts.length > 2) {
    const text = patternText(QUALIFIED_NAME_TEXT, QUALIFIED_NAME_PATTERN, qualifiedNameExamples);
    return [`a valid label key ${text} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`];
  }
  if (parts.length === 2) {
    const prefix = parts[0] ?? '';
    if (prefix === '') {
      problems.push('prefix part must be non-empty');
    } else {
      problems.push(...subdomainProblems(prefix, 'bytes').map((text) => `prefix part ${text}`));
    }
  }
  if (name === '') {
    problems.push('name part must be non-empty');
  } else if (utf8Length(name) > 63) {
    problems.push(`name part ${lengthText(63, 'bytes')}`);
  }
  if (!qualifiedName.test(name)) {
    problems.push(`name part ${patternText(QUALIFIED_NAME_TEXT, QUALIFIED_NAME_PATTERN, qualifiedNameExamples)}`);
  }
  return problems;
}

/** An extended resource has a domain outside kubernetes.io, and a name that a quota can prefix with `requests.`. */
export function isExtendedResourceName(name: string): boolean {
  if (!name.includes('/') || name.includes('kubernetes.io/') || name.startsWith('requests.')) {
    return false;
  }
  return qualifiedNameProblems(`requests.${name}`).length === 0;
}

export function labelValueProblems(value: string): string[] {
  const problems = utf8Length(value) > 63 ? [lengthText(63, 'bytes')] : [];
  if (labelValue.test(value)) {
    return problems;
  }
  const text =
    "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character";
  return [...problems, patternText(text, labelValuePattern, ['MyValue', 'my_value', '12345'])];
}

/** The minimal rule for a name that becomes a URL path segment. RBAC names need to meet only this one. */
export function pathSegmentProblems(value: string): string[] {
  if (value === '.' || value === '..') {
    return [`may not be '${value}'`];
  }
  return ['/', '%'].filter((text) => value.includes(text)).map((text) => `may not contain '${text}'`);
}

/** The name of a port: IANA_SVC_NAME. */
export function portNameProblems(value: string): string[] {
  const problems = utf8Length(value) > 15 ? [lengthText(15)] : [];
  if (!/^[-a-z0-9]+$/.test(value)) {
    problems.push('must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)');
  }
  if (!/[a-z]/.test(value)) {
    problems.push('must contain at least one letter (a-z)');
  }
  if (value.includes('--')) {
    problems.push('must not contain consecutive hyphens');
  }
  if (value.startsWith('-') || value.endsWith('-')) {
    problems.push('must not begin or end with a hyphen');
  }
  return problems;
}

export function portNumberProblems(value: number): string[] {
  return Number.isInteger(value) && value >= 1 && value <= 65_535 ? [] : [rangeText(1, 65_535)];
}

/** Environment variable names may be any printable ASCII without `=` (KEP-4369). */
export function envVarNameProblems(value: string): string[] {
  if (value === '') {
    return ['environment variable name must be non-empty'];
  }
  if (/^[\x20-\x3c\x3e-\x7e]+$/.test(value)) {
    return [];
  }
  return ["a valid environment variable name must consist only of printable ASCII characters other than '='"];
}

/** Keys of the data of ConfigMaps and Secrets. */
export function configMapKeyProblems(value: string): string[] {
  const problems = utf8Length(value) > 253 ? [lengthText(253)] : [];
  if (!configMapKey.test(value)) {
    const text = "a valid config key must consist of alphanumeric characters, '-', '_' or '.'";
    problems.push(patternText(text, CONFIG_MAP_KEY_PATTERN, ['key.name', 'KEY_NAME', 'key-name']));
  }
  return [...problems, ...dotProblems(value)];
}

export function percentProblems(value: string): string[] {
  if (percent.test(value)) {
    return [];
  }
  return [
    patternText("a valid percent string must be a numeric string followed by an ending '%'", PERCENT_PATTERN, [
      '1%',
      '93%',
    ]),
  ];
}

function dotProblems(value: string): string[] {
  if (value === '.' || value === '..') {
    return [`must not be '${value}'`];
  }
  return value.startsWith('..') ? ["must not start with '..'"] : [];
}

/** Every limit counts bytes, but upstream's message says so only for labels. */
type LengthUnit = 'characters' | 'bytes';

function lengthText(max: number, unit: LengthUnit = 'characters'): string {
  return `must be no more than ${max} ${unit}`;
}

function rangeText(low: number, high: number): string {
  return `must be between ${low} and ${high}, inclusive`;
}

function patternText(text: string, pattern: string, examples: readonly string[]): string {
  return `${text} (e.g. ${examples.map((example) => `'${example}', `).join(' or ')}regex used for validation is '${pattern}')`;
}

function anchored(pattern: string): RegExp {
  return new RegExp(`^(?:${pattern})$`);
}
