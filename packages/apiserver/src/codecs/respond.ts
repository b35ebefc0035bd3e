import { notAcceptable, reportable, type Status, type StatusError } from '@wherry/api';
import { headerOfText, parseJson } from '@wherry/formats';
import type { BytesResponse, Headers } from '../request/exchange.ts';
import { indentedJson, yamlOf } from './indented.ts';
import { mediaTypes, type Representation } from './negotiate.ts';
import { encodeObject, NotEncodable } from './protobuf/encode.ts';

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
    return Buffer.from(yamlOf(value));
  }
  return Buffer.from(representation.pretty ? indentedJson(value) : JSON.stringify(value));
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
  const texts = reportable(distinct(warnings), ({ length }) => length);
  // Upstream counts code points. Each has at most two code units, so a much longer text need not be counted.
  const all = texts.join('');
  const fits = all.length <= 2 * WARNINGS_LENGTH_MAX && [...all].length <= WARNINGS_LENGTH_MAX;
  if (fits) {
    return texts.map(warningHeader);
  }
  const headers: string[] = [];
  let length = 0;
  for (const text of texts) {
    if (length >= WARNINGS_LENGTH_MAX) {
      break;
    }
    const kept = [...text.slice(0, 2 * TRUNCATED_WARNING_LENGTH)].slice(0, TRUNCATED_WARNING_LENGTH);
    headers.push(warningHeader(kept.join('')));
    length += kept.length;
  }
  return headers;
}

/** Leaves out empty and repeated texts. */
function* distinct(texts: readonly string[]): Generator<string> {
  const seen = new Set(['']);
  for (const text of texts) {
    if (!seen.has(text)) {
      yield text;
    }
    seen.add(text);
  }
}

/** A Warning header (RFC 7234, code 299), with quotes escaped and control characters replaced. */
function warningHeader(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the point is to replace them
  const clean = text.replace(/[\u0000-\u001f\u007f]/g, ' ').replace(/["\\]/g, '\\$&');
  return headerOfText(`299 - "${clean}"`);
}
