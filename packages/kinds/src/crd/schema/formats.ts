// The string formats that are validated in custom resources. Any other format is ignored.
// Upstream: k8s.io/kube-openapi/pkg/validation/strfmt/default.go.
import { ownValue, parseCidr, parseIp, parseSchemaDuration, requestUriProblem } from '@wherry/formats';

type Format = (text: string) => boolean;

/** Undefined for an unknown format. Hyphens are ignored, as upstream: `date-time` is `datetime`. */
export function formatValidator(name: string): Format | undefined {
  return ownValue(formats, name.replaceAll('-', ''));
}

const matching =
  (pattern: RegExp): Format =>
  (text) =>
    pattern.test(text);

const HEX = '[0-9a-f]';
const uuid = (third: string, fourth: string): Format =>
  matching(new RegExp(`^${HEX}{8}-?${HEX}{4}-?${third}-?${fourth}-?${HEX}{12}$`, 'i'));
const BYTE = '(?:0|[1-9]\\d?|1\\d\\d?|2[0-4]\\d|25[0-5])';
const name = /^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?$/;

// Go's mail.ParseAddress, without groups and nested comments.
const atomText = String.raw`[^\0- \x7f()<>[\]:;@\\,."]`;
const dotAtom = String.raw`${atomText}+(?:\.${atomText}+)*`;
const quoted = String.raw`"(?:[^"\\]|\\.)+"`;
const address = String.raw`(?:${dotAtom}|${quoted})@(?:${dotAtom}|\[[\da-fA-F.:]+\])`;
const comment = String.raw`\([^()]*\)`;
const phrase = String.raw`(?:${atomText}|[ \t.]|${quoted}|${comment})*`;
const email = new RegExp(String.raw`^(?:[ \t]*${address}|${phrase}<${address}>)(?:[ \t]|${comment})*$`);

const formats: Readonly<Record<string, Format>> = {
  bsonobjectid: matching(/^[0-9a-f]{24}$/i),
  uri: (text) => requestUriProblem(text) === undefined,
  email: matching(email),
  hostname: isHostname,
  ipv4: (text) => text.includes('.') && parseIp(text) !== undefined,
  ipv6: (text) => text.includes(':') && parseIp(text) !== undefined,
  cidr: (text) => parseCidr(text) !== undefined,
  mac: matching(
    /^(?:(?:[0-9a-f]{2}([:-]))(?:[0-9a-f]{2}\1){4}(?:(?:[0-9a-f]{2}\1){2}|(?:[0-9a-f]{2}\1){14})?[0-9a-f]{2}|(?:[0-9a-f]{4}\.){2}(?:[0-9a-f]{4}\.|(?:[0-9a-f]{4}\.){7})?[0-9a-f]{4})$/i,
  ),
  uuid: uuid(`${HEX}{4}`, `${HEX}{4}`),
  uuid3: uuid(`3${HEX}{3}`, `${HEX}{4}`),
  uuid4: uuid(`4${HEX}{3}`, `[89ab]${HEX}{3}`),
  uuid5: uuid(`5${HEX}{3}`, `[89ab]${HEX}{3}`),
  isbn: (text) => isIsbn10(text) || isIsbn13(text),
  isbn10: isIsbn10,
  isbn13: isIsbn13,
  creditcard: isCreditCard,
  ssn: matching(/^\d{3}[- ]?\d{2}[- ]?\d{4}$/),
  hexcolor: matching(/^#?(?:[0-9a-f]{3}|[0-9a-f]{6})$/i),
  rgbcolor: matching(new RegExp(`^rgb\\(\\s*${BYTE}\\s*,\\s*${BYTE}\\s*,\\s*${BYTE}\\s*\\)$`)),
  byte: matching(/^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{4})$/),
  password: () => true,
  date: isDate,
  duration: (text) => parseSchemaDuration(text) !== undefined,
  datetime: isDateTime,
  k8sshortname: (text) => text.length <= 63 && name.test(text),
  k8slongname: (text) => text.length <= 253 && text.split('.').every((part) => name.test(part)),
};

function isHostname(text: string): boolean {
  const labels = text.split('.');
  const isLabel = (label: string): boolean =>
    label.length <= 63 && /^[\p{L}\p{S}0-9](?:[-\p{L}\p{S}0-9]*[\p{L}\p{S}0-9])?$/u.test(label);
  return (
    text.length <= 255 && labels.every(isLabel) && (labels.length === 1 || /^\p{L}{2,}$/u.test(labels.at(-1) ?? ''))
  );
}

function isDate(text: string): boolean {
  const [, year = '', month = '', day = ''] = /^(\d{4})-(\d{2})-(\d{2})$/.exec(text) ?? [];
  if (year === '') {
    return false;
  }
  const date = new Date(`${text}T00:00:00Z`);
  return !Number.isNaN(date.getTime()) && date.getUTCMonth() + 1 === Number(month) && date.getUTCDate() === Number(day);
}

function isDateTime(text: string): boolean {
  const [date = '', time] = text.toLowerCase().split('t');
  if (time === undefined || !isDate(date)) {
    return false;
  }
  const [, hour = '99', minute = '99', second = '99'] =
    /^(\d{2}):(\d{2}):(\d{2})(?:.\d+)?(?:z|[+-]\d{2}:\d{2})$/.exec(time) ?? [];
  return hour <= '23' && minute <= '59' && second <= '59';
}

function isIsbn10(text: string): boolean {
  const digits = text.replace(/[\s-]+/g, '');
  if (!/^\d{9}[\dX]$/.test(digits)) {
    return false;
  }
  return weighted(digits, (position) => 10 - position) % 11 === 0;
}

function isIsbn13(text: string): boolean {
  const digits = text.replace(/[\s-]+/g, '');
  return /^\d{13}$/.test(digits) && weighted(digits, (position) => (position % 2 === 0 ? 1 : 3)) % 10 === 0;
}

function weighted(digits: string, weightAt: (position: number) => number): number {
  let sum = 0;
  for (let at = 0; at < digits.length; at += 1) {
    sum += weightAt(at) * (digits[at] === 'X' ? 10 : Number(digits[at]));
  }
  return sum;
}

const card =
  /^(?:4\d{12}(?:\d{3})?|5[1-5]\d{14}|6(?:011|5\d\d)\d{12}|3[47]\d{13}|3(?:0[0-5]|[68]\d)\d{11}|(?:2131|1800|35\d{3})\d{11})$/;

function isCreditCard(text: string): boolean {
  const digits = text.replace(/\D+/g, '');
  if (!card.test(digits)) {
    return false;
  }
  let sum = 0;
  for (let at = 0; at < digits.length; at += 1) {
    const digit = Number(digits[digits.length - 1 - at]) * (at % 2 === 0 ? 1 : 2);
    sum += digit > 9 ? digit - 9 : digit;
  }
  return sum % 10 === 0;
}

/** The schema's format, if the server validates it for the schema's type. */
export function recognizedFormat({
  type = '',
  format = '',
}: {
  readonly type?: string;
  readonly format?: string;
}): string | undefined {
  const isRecognized =
    type === '' || type === 'string'
      ? formatValidator(format) !== undefined
      : (type === 'integer' && /^int(32|64)$/.test(format)) || (type === 'number' && /^(float|double)$/.test(format));
  return isRecognized ? format : undefined;
}
