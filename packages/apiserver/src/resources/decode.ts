import {
  type ApiObject,
  badRequest,
  decodeObject,
  dropNullLists,
  type FieldValidation,
  facts,
  groupVersion,
  INFINITY_PROBLEM,
  invalid,
  invalidValue,
  jsonKind,
  type ManagedFieldsEntry,
  type ObjectNode,
  parseGroupVersion,
  quote,
  reportable,
  requestEntityTooLarge,
  strictDecodingText,
} from '@wherry/api';
import { YAML_STRICT_ERRORS } from '@wherry/client';
import { hasInfinity, isList, isObject, type Json, type JsonObject } from '@wherry/formats';
import type { CustomResourceDecoder } from '@wherry/kinds';
import { BODY_BYTES_MAX, bodyType, checkObjectNesting, parseBody, unrecognized } from '../codecs/body.ts';
import { messageOfKind } from '../codecs/protobuf/messages.ts';
import { resetsManagerList } from '../managedfields/reset-fields.ts';
import type { ApiRequest } from '../request/exchange.ts';
import type { ServedKind } from './served-kind.ts';

/** The kind and schema that a body must have. */
export interface ExpectedKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly node: ObjectNode;
  /** An older apiVersion with the same schema, which is accepted too. */
  readonly formerVersion?: string;
  /** Set for custom resources. */
  readonly decoder?: CustomResourceDecoder | undefined;
  /** What `decoder` does with a null that the schema does not allow. */
  readonly nulls?: 'prune' | 'keep';
}

export function expectedOf({ resource: { group, version, kind }, node, custom }: ServedKind): ExpectedKind {
  return { group, version, kind, node, decoder: custom?.decoder };
}

/** A built-in kind that is not the request's resource, such as Scale or DeleteOptions. */
export function builtInKind(group: string, version: string, kind: string): ExpectedKind {
  const node = facts.ofKind(group, version, kind);
  if (node === undefined) {
    throw new Error(`No schema for ${kind}`);
  }
  return { group, version, kind, node };
}

export interface DecodedBody {
  readonly object: ApiObject;
  readonly warnings: readonly string[];
}

/**
 * Reads, parses and schema-checks a body.
 * @throws StatusError BadRequest, UnsupportedMediaType, RequestEntityTooLarge
 */
export async function readObject(
  request: ApiRequest,
  expected: ExpectedKind,
  fieldValidation: FieldValidation,
): Promise<DecodedBody> {
  const hasMessage = messageOfKind(expected.group, expected.version, expected.kind) !== undefined;
  const type = bodyType(request.header('content-type'), hasMessage);
  const bytes = await request.readBody(BODY_BYTES_MAX);
  const body = parseBody(bytes, type, expected);
  if (expected.decoder !== undefined) {
    checkCustomType(body.value, bytes, expected);
  }
  const typeMeta = typeOf(body.value, expected);
  const toError = (reason: string): Error => {
    const version = JSON.stringify(parseGroupVersion(typeMeta.apiVersion)?.version ?? typeMeta.apiVersion);
    return badRequest(`${typeMeta.kind} in version ${version} cannot be handled as a ${expected.kind}: ${reason}`);
  };
  if (wasRead(body.value)) {
    dropNullLists(expected.node, body.value);
  }
  const decoded = decodeValue(body.value ?? {}, expected, fieldValidation, toError, body.strictProblems);
  if (typeMeta.apiVersion !== groupVersion(expected)) {
    throw badRequest(
      `the API version in the data (${typeMeta.apiVersion}) does not match the expected API version (${groupVersion(expected)})`,
    );
  }
  return decoded;
}

/** Only an object that a client has read from an API server has a UID. */
function wasRead(value: Json | undefined): boolean {
  return isObject(value) && isObject(value.metadata) && Boolean(value.metadata.uid);
}

/**
 * Decodes a parsed value as the expected kind. It may mutate the value.
 * @param toError wraps the message of a decoding or strict decoding error; for a wrong type it gets the messages of
 *   Go's JSON decoder and of its unstructured converter
 * @param strictProblems adds the body's own strict errors, such as duplicate keys, to the unknown fields
 * @throws the result of `toError`
 */
export function decodeValue(
  value: Json,
  expected: ExpectedKind,
  fieldValidation: FieldValidation,
  toError: (reason: string, convertersReason?: string) => Error,
  strictProblems: (unknownFields: readonly string[]) => readonly string[] = (unknownFields) => unknownFields,
): DecodedBody {
  if (!isObject(value)) {
    throw toError(`json: cannot unmarshal ${jsonKind(value)} into Go value of type ${expected.kind}`);
  }
  const { decoder } = expected;
  const mismatch = decoder === undefined ? kindMismatch(typeOf(value, expected), expected) : undefined;
  if (mismatch !== undefined) {
    throw toError(mismatch);
  }
  if (decoder !== undefined) {
    checkCustomKind(value, expected);
  }
  if (decoder === undefined && countListItems(value) > LIST_ITEMS_MAX) {
    throw requestEntityTooLarge(`an object may have at most ${LIST_ITEMS_MAX} list items`);
  }
  checkObjectNesting(value);
  const resetsManagers = resetsManagedFields(value);
  const decoded =
    decoder?.decode(value, fieldValidation, expected.nulls) ??
    decodeObject(expected.node, value, { fieldValidation, notesEmpty: true });
  if (decoded.error !== undefined) {
    throw toError(decoded.error, decoded.conversionError);
  }
  if (decoder !== undefined && hasInfinity(value)) {
    throw toError(INFINITY_PROBLEM);
  }
  const problems = fieldValidation === 'Ignore' ? [] : allProblems(decoded.strictProblems, decoder, strictProblems);
  if (problems.length > 0 && fieldValidation === 'Strict') {
    throw toError(strictDecodingText(problems));
  }
  const typed: ApiObject = { ...decoded.object, apiVersion: groupVersion(expected), kind: expected.kind };
  const object = resetsManagers ? { ...typed, metadata: { ...typed.metadata, managedFields: [] } } : typed;
  return { object, warnings: problems.flatMap(warningsOf) };
}

/** Limit across all lists of a built-in object: three bytes, `{},`, can expand to a container with all its defaults. */
const LIST_ITEMS_MAX = 100_000;

function countListItems(value: Json | undefined): number {
  if (typeof value !== 'object' || value === null) {
    return 0;
  }
  let count = 0;
  if (isList(value)) {
    for (const item of value) {
      count += 1 + countListItems(item);
    }
  } else {
    for (const name in value) {
      count += countListItems(value[name]);
    }
  }
  return count;
}

/** For custom resources, upstream reports unknown fields after the parser's own errors. */
function allProblems(
  allUnknown: readonly string[],
  decoder: CustomResourceDecoder | undefined,
  strictProblems: (unknownFields: readonly string[]) => readonly string[],
): readonly string[] {
  const unknownFields = reportable(allUnknown, ({ length }) => length);
  const all = decoder === undefined ? strictProblems(unknownFields) : [...strictProblems([]), ...unknownFields];
  return all.map((problem) => problem.replace(QUOTED_PATH, (_, path) => quote(path)));
}

/** The path at the end of a strict decoding error. It is not escaped yet, and Go prints it with `%q`. */
const QUOTED_PATH = /(?<=^(?:json patch )?(?:unknown|duplicate) field )"(.*)"$/s;

/**
 * A custom resource must state its kind and apiVersion.
 * @throws StatusError BadRequest, Invalid
 */
function checkCustomType(value: Json, bytes: Buffer, expected: ExpectedKind): void {
  const { apiVersion = '', kind = '' } = isObject(value) ? value : {};
  if (kind === '') {
    throw unrecognized(`Object 'Kind' is missing in '${bytes.toString()}'`, bytes, expected);
  }
  if (apiVersion !== groupVersion(expected)) {
    throw badRequest(
      `the API version in the data (${apiVersion}) does not match the expected API version (${groupVersion(expected)})`,
    );
  }
}

/** @throws StatusError Invalid */
function checkCustomKind({ kind, metadata }: JsonObject, expected: ExpectedKind): void {
  if (kind === expected.kind) {
    return;
  }
  const name = isObject(metadata) && typeof metadata['name'] === 'string' ? metadata['name'] : '';
  const problem = invalidValue('kind', kind, `must be ${expected.kind}`);
  throw invalid({ group: expected.group, kind: String(kind) }, name, [problem]);
}

const YAML_PREFIX = new RegExp(`^(?:error converting YAML to JSON: )?${YAML_STRICT_ERRORS}`);

/** Splits a strict YAML error, which has one line per key, into separate warnings. */
export function warningsOf(problem: string): readonly string[] {
  const lines = problem.replace(YAML_PREFIX, '');
  return lines === problem ? [problem] : lines.split('\n').map((line) => line.trim());
}

/** Checked before decoding, which drops empty lists: an empty managedFields resets them. */
function resetsManagedFields({ metadata }: { readonly [key: string]: Json }): boolean {
  const managedFields = isObject(metadata) ? metadata['managedFields'] : undefined;
  return Array.isArray(managedFields) && resetsManagerList(managedFields as readonly ManagedFieldsEntry[]);
}

interface TypeMeta {
  readonly apiVersion: string;
  readonly kind: string;
}

/** The value's apiVersion and kind, defaulted to the expected ones. */
function typeOf(value: Json, expected: ExpectedKind): TypeMeta {
  const { apiVersion, kind } = isObject(value) ? value : {};
  const isOther = typeof apiVersion === 'string' && apiVersion !== '' && apiVersion !== expected.formerVersion;
  return {
    apiVersion: isOther ? withoutEmptyGroup(apiVersion) : groupVersion(expected),
    kind: typeof kind === 'string' && kind !== '' ? kind : expected.kind,
  };
}

/** Clients that join group and version themselves write `/v1`. */
export function withoutEmptyGroup(apiVersion: string): string {
  return apiVersion.startsWith('/') ? apiVersion.slice(1) : apiVersion;
}

/** The error if the kind is unknown or not the expected one. The version is not compared. */
function kindMismatch({ apiVersion, kind }: TypeMeta, expected: ExpectedKind): string | undefined {
  const { group, version } = parseGroupVersion(apiVersion) ?? { group: '', version: '' };
  if (facts.ofKind(group, version, kind) === undefined) {
    return `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/api/legacyscheme/scheme.go:30"`;
  }
  return kind === expected.kind && group === expected.group
    ? undefined
    : `converting (${version}.${kind}) to (${internalPackage(expected.group)}.${expected.kind}): unknown conversion`;
}

/** The name of the group's internal Go package, for error messages. */
function internalPackage(group: string): string {
  return group === '' ? 'core' : (group.split('.')[0] ?? group);
}
