import { notAcceptable, type Status, type StatusError } from '@wherry/api';
import { parseJson } from '@wherry/formats';
import { DUMP_SCHEMA, dump, intYaml11Tag } from 'js-yaml';
import type { BytesResponse, Headers } from '../request/exchange.ts';
import { mediaTypes, type Representation } from './negotiate.ts';
import { encodeObject, NotEncodable } from './protobuf/encode.ts';

const intTag = DUMP_SCHEMA.tags.find(({ tagName }) => tagName === intYaml11Tag.tagName) as typeof intYaml11Tag;
const yamlOptions = {
  schema: DUMP_SCHEMA.withTags({ ...intTag, identify: (value) => typeof value === 'bigint' || intTag.identify(value) }),
  noRefs: true,
  lineWidth: -1,
  sortKeys: true,
};

export function textResponse(status: number, text: string, headers: Headers = {}): BytesResponse {
  return {
    kind: 'bytes',
    status,
    headers: { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff', ...headers },
    body: Buffer.from(text),
  };
}

/** A value that is encoded for this one answer. */
export function valueResponse(
  status: number,
  value: object,
  how: Representation,
  headers: Headers = {},
): BytesResponse {
  return {
    kind: 'bytes',
    status,
    headers: { 'content-type': mediaTypes[how.encoding], ...headers },
    body: encodeValue(value, how),
  };
}

/** @throws StatusError NotAcceptable for a kind that has no protobuf form */
export function encodeValue(value: object, how: Representation): Buffer {
  if (how.encoding === 'protobuf') {
    return encodeAsProtobuf(value);
  }
  if (how.encoding === 'yaml') {
    // Through JSON first: it leaves out what is undefined, and managedFields may be held as texts.
    return Buffer.from(dump(parseJson(JSON.stringify(value)), yamlOptions));
  }
  return Buffer.from(how.pretty ? JSON.stringify(value, null, 2) : JSON.stringify(value));
}

function encodeAsProtobuf(value: object): Buffer {
  try {
    return encodeObject(value);
  } catch (cause) {
    throw cause instanceof NotEncodable ? notAcceptable(cause.message) : cause;
  }
}

/** Bytes that are JSON already; only another encoding costs anything. */
export function jsonBytesResponse(
  status: number,
  bytes: Buffer,
  how: Representation,
  headers: Headers = {},
): BytesResponse {
  if (how.encoding !== 'json' || how.pretty) {
    return valueResponse(status, parseJson(bytes.toString()) as object, how, headers);
  }
  return { kind: 'bytes', status, headers: { 'content-type': 'application/json', ...headers }, body: bytes };
}

export function statusResponse(error: StatusError, how: Representation): BytesResponse {
  const headers: Headers = {};
  const retryAfter = error.status.details?.retryAfterSeconds;
  if (retryAfter !== undefined && retryAfter > 0) {
    headers['retry-after'] = String(retryAfter);
  }
  return valueResponse(error.code, error.status, how, headers);
}

export function success(details?: Status['details']): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Success',
    ...(details === undefined ? {} : { details }),
  };
}

/** Upstream's limits: clients refuse answers with too many headers. */
const WARNINGS_LENGTH_MAX = 4_096;
const CUT_WARNING_LENGTH = 256;

/** Warning headers: each text once; where all are too long together, each is cut, and the last ones are left out. */
export function warningHeaders(warnings: readonly string[]): readonly string[] {
  const texts = [...new Set(warnings)].filter((text) => text !== '');
  const lengthOf = (all: readonly string[]) => all.reduce((sum, text) => sum + text.length, 0);
  if (lengthOf(texts) <= WARNINGS_LENGTH_MAX) return texts.map(warningHeader);
  const headers: string[] = [];
  let length = 0;
  for (const text of texts) {
    if (length >= WARNINGS_LENGTH_MAX) break;
    headers.push(warningHeader(text.slice(0, CUT_WARNING_LENGTH)));
    length += Math.min(text.length, CUT_WARNING_LENGTH);
  }
  return headers;
}

/** A Warning header (RFC 7234, code 299); quotes and control characters cannot stand in it as they are. */
function warningHeader(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what must go
  const clean = text.replace(/[\u0000-\u001f\u007f]/g, ' ').replace(/["\\]/g, '\\$&');
  // Node takes each character of a header for a byte, and refuses those that are none.
  return Buffer.from(`299 - "${clean}"`).toString('latin1');
}
