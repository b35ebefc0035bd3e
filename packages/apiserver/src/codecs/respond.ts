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

export function bytesResponse(status: number, headers: Headers, body: Uint8Array = Buffer.alloc(0)): BytesResponse {
  return { kind: 'bytes', status, headers, body };
}

export function textResponse(status: number, text: string, headers: Headers = {}): BytesResponse {
  const plain = { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' };
  return bytesResponse(status, { ...plain, ...headers }, Buffer.from(text));
}

/** Encodes a value in the negotiated representation. */
export function valueResponse(
  status: number,
  value: object,
  representation: Representation,
  headers: Headers = {},
): BytesResponse {
  const body = encodeValue(value, representation);
  return bytesResponse(status, { 'content-type': mediaTypes[representation.encoding], ...headers }, body);
}

/** @throws StatusError NotAcceptable for a kind that has no protobuf form */
function encodeValue(value: object, representation: Representation): Buffer {
  if (representation.encoding === 'protobuf') {
    return encodeAsProtobuf(value);
  }
  if (representation.encoding === 'yaml') {
    // The JSON round trip drops undefined fields and expands managedFields that are held as text.
    return Buffer.from(dump(parseJson(JSON.stringify(value)), yamlOptions));
  }
  return Buffer.from(representation.pretty ? JSON.stringify(value, null, 2) : JSON.stringify(value));
}

function encodeAsProtobuf(value: object): Buffer {
  try {
    return encodeObject(value);
  } catch (cause) {
    throw cause instanceof NotEncodable ? notAcceptable(cause.message) : cause;
  }
}

/** Sends JSON bytes as they are, or re-encodes them if the client wants another encoding or indentation. */
export function jsonBytesResponse(
  status: number,
  bytes: Buffer,
  representation: Representation,
  headers: Headers = {},
): BytesResponse {
  if (representation.encoding !== 'json' || representation.pretty) {
    return valueResponse(status, parseJson(bytes.toString()) as object, representation, headers);
  }
  return { kind: 'bytes', status, headers: { 'content-type': 'application/json', ...headers }, body: bytes };
}

export function statusResponse(error: StatusError, representation: Representation): BytesResponse {
  const headers: Headers = {};
  const retryAfter = error.status.details?.retryAfterSeconds;
  if (retryAfter !== undefined && retryAfter > 0) {
    headers['retry-after'] = String(retryAfter);
  }
  return valueResponse(error.code, error.status, representation, headers);
}

export function success(details?: Status['details']): Status {
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', ...(details && { details }) };
}

/** Upstream's limits, because clients reject responses with oversized headers. */
const WARNINGS_LENGTH_MAX = 4_096;
const TRUNCATED_WARNING_LENGTH = 256;

/** Deduplicated Warning headers. If they are too long in total, each is truncated and the last ones are dropped. */
export function warningHeaders(warnings: readonly string[]): readonly string[] {
  const texts = [...new Set(warnings)].filter((text) => text !== '');
  const lengthOf = (all: readonly string[]) => all.reduce((sum, text) => sum + text.length, 0);
  if (lengthOf(texts) <= WARNINGS_LENGTH_MAX) return texts.map(warningHeader);
  const headers: string[] = [];
  let length = 0;
  for (const text of texts) {
    if (length >= WARNINGS_LENGTH_MAX) break;
    headers.push(warningHeader(text.slice(0, TRUNCATED_WARNING_LENGTH)));
    length += Math.min(text.length, TRUNCATED_WARNING_LENGTH);
  }
  return headers;
}

/** A Warning header (RFC 7234, code 299), with quotes escaped and control characters replaced. */
function warningHeader(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the point is to replace them
  const clean = text.replace(/[\u0000-\u001f\u007f]/g, ' ').replace(/["\\]/g, '\\$&');
  // Node writes each character of a header as one byte and rejects larger code points.
  return Buffer.from(`299 - "${clean}"`).toString('latin1');
}
