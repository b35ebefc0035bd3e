// Upstream: k8s.io/apiserver/pkg/endpoints/handlers/rest.go, transformDecodeError.

import {
  badRequest,
  groupVersion,
  isNestedTooDeeply,
  jsonKind,
  NESTING_MAX,
  parseGroupVersion,
  type StatusError,
  strictJsonProblems,
  unsupportedMediaType,
} from '@wherry/api';
import { readYaml, yamlProblem } from '@wherry/client';
import { isObject, type Json, type JsonObject, jsonSyntaxProblem, omit, parseJson } from '@wherry/formats';
import { mediaTypes } from './negotiate.ts';
import { decodeProtobuf } from './protobuf/decode.ts';
import { ProtobufError } from './protobuf/errors.ts';

/** Upstream's limit on a request body. */
export const BODY_BYTES_MAX = 3 * 1024 * 1024;

/** How much of an undecodable body an error message quotes. */
const SUMMARY_BYTES = 30;

export type BodyType = 'json' | 'yaml' | 'protobuf';

const PROTOBUF = mediaTypes.protobuf;

/**
 * @param protobuf false for kinds without a protobuf encoding, such as custom resources
 * @throws StatusError UnsupportedMediaType
 */
export function bodyType(contentType: string | undefined, protobuf = true): BodyType {
  const type = mediaType(contentType);
  if (type === '' || type === 'application/json') {
    return 'json';
  }
  if (type === 'application/yaml') {
    return 'yaml';
  }
  if (type === PROTOBUF && protobuf) {
    return 'protobuf';
  }
  const accepted = ['application/json', 'application/yaml', ...(protobuf ? [PROTOBUF] : [])];
  throw unsupportedMediaType(
    `the body of the request was in an unknown format - accepted media types include: ${accepted.join(', ')}`,
  );
}

export function mediaType(contentType: string | undefined): string {
  return (contentType ?? '').split(';')[0]?.trim().toLowerCase() ?? '';
}

/** The expected kind: the default for a body that names none, and the name used in errors. */
export interface BodyKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

/** A parsed body, not yet checked against a schema. */
export interface Body {
  readonly value: Json;
  /**
   * The strict decoding errors, with upstream's messages and in document order.
   * @param unknownFields errors from the schema check, such as `unknown field "spec.foo"`
   */
  strictProblems(unknownFields: readonly string[]): readonly string[];
}

/** @throws StatusError BadRequest, with upstream's message, when the body is not an API object */
export function parseBody(bytes: Buffer, type: BodyType, expected: BodyKind): Body {
  const body = parsers[type](bytes, expected);
  checkNesting(body.value);
  if (type !== 'protobuf') {
    checkTypeMeta(body.value, bytes, expected);
  }
  return body;
}

/** @throws StatusError BadRequest */
export function checkNesting(value: Json): void {
  if (isNestedTooDeeply(value)) {
    throw badRequest(`the body is nested deeper than ${NESTING_MAX} levels`);
  }
}

/**
 * Leaves out managedFields, which the server adds, so that an object that could be created can be sent back.
 * @throws StatusError BadRequest
 */
export function checkObjectNesting(object: JsonObject): void {
  if (!isNestedTooDeeply(object, NESTING_MAX)) {
    return;
  }
  checkNesting(object);
  const { metadata } = object;
  const own = isObject(metadata) ? { ...object, metadata: omit(metadata, 'managedFields') } : object;
  if (isNestedTooDeeply(own, NESTING_MAX)) {
    throw badRequest(`the object is nested deeper than ${NESTING_MAX} levels`);
  }
}

const parsers: Readonly<Record<BodyType, (bytes: Buffer, expected: BodyKind) => Body>> = {
  json: parseJsonBody,
  yaml: parseYaml,
  protobuf: parseProtobuf,
};

const onlyUnknownFields = (unknownFields: readonly string[]): readonly string[] => unknownFields;

function parseProtobuf(bytes: Buffer, expected: BodyKind): Body {
  try {
    const value = decodeProtobuf(bytes, { apiVersion: groupVersion(expected), kind: expected.kind });
    return { value, strictProblems: onlyUnknownFields };
  } catch (cause) {
    throw cause instanceof ProtobufError ? undecodable(cause, bytes, expected) : cause;
  }
}

/** Upstream's error for a protobuf body that cannot be decoded. */
function undecodable(cause: ProtobufError, bytes: Buffer, expected: BodyKind): StatusError {
  const { named, message } = cause;
  if (named === undefined) {
    return unrecognized(message, bytes, expected, cause);
  }
  const version = JSON.stringify(parseGroupVersion(named.apiVersion)?.version ?? named.apiVersion);
  return badRequest(`${named.kind} in version ${version} cannot be handled as a ${expected.kind}: ${message}`, {
    cause,
  });
}

/** Upstream's error for a body whose kind cannot be determined. */
export function unrecognized(reason: string, bytes: Buffer, { kind }: BodyKind, cause?: unknown): StatusError {
  const text = `the object provided is unrecognized (must be of type ${kind}): ${reason} (${summary(bytes)})`;
  return badRequest(text, { cause });
}

/** The first bytes of a body: as text if it looks like JSON, otherwise in hex. */
function summary(bytes: Buffer): string {
  if (bytes.length === 0) {
    return '<empty>';
  }
  const start = bytes.subarray(0, SUMMARY_BYTES).toString(bytes[0] === 0x7b ? 'utf8' : 'hex');
  return bytes.length > SUMMARY_BYTES ? `${start} ...` : start;
}

function parseJsonBody(bytes: Buffer, expected: BodyKind): Body {
  const text = bytes.toString();
  try {
    const value = parseJson(text) as Json;
    return { value, strictProblems: (unknownFields) => strictJsonProblems(text, unknownFields) };
  } catch (cause) {
    throw unrecognized(`${NO_TYPE}${jsonSyntaxProblem(text)}`, bytes, expected, cause);
  }
}

const NO_TYPE = "couldn't get version/kind; json parse error: ";

/** The Go type into which upstream decodes a body to find its kind; it appears in error messages. */
export const TYPE_META = `struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`;

/**
 * `apiVersion` and `kind` must be well-formed strings or absent.
 * @throws StatusError BadRequest
 */
function checkTypeMeta(value: Json, bytes: Buffer, expected: BodyKind): void {
  if (value === null) {
    return;
  }
  if (!isObject(value)) {
    const reason = `${NO_TYPE}json: cannot unmarshal ${jsonKind(value)} into Go value of type ${TYPE_META}`;
    throw unrecognized(reason, bytes, expected);
  }
  for (const field of ['apiVersion', 'kind']) {
    const given = value[field] ?? '';
    if (typeof given !== 'string') {
      const reason = `${NO_TYPE}json: cannot unmarshal ${jsonKind(given)} into Go struct field .${field} of type string`;
      throw unrecognized(reason, bytes, expected);
    }
  }
  const { apiVersion } = value;
  if (typeof apiVersion === 'string' && apiVersion !== '' && parseGroupVersion(apiVersion) === undefined) {
    throw unrecognized(`unexpected GroupVersion string: ${apiVersion}`, bytes, expected);
  }
}

function parseYaml(bytes: Buffer, expected: BodyKind): Body {
  try {
    const { value, repeatedKeys } = readYaml(bytes);
    const found = repeatedKeys === undefined ? [] : [repeatedKeys];
    return { value: value as Json, strictProblems: (unknownFields) => [...found, ...unknownFields] };
  } catch (cause) {
    throw unrecognized(yamlProblem(cause), bytes, expected, cause);
  }
}
