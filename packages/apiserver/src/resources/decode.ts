import {
  type ApiObject,
  badRequest,
  decodeObject,
  type FieldValidation,
  facts,
  groupVersion,
  invalid,
  invalidValue,
  jsonKind,
  type ManagedFieldsEntry,
  type ObjectNode,
  parseGroupVersion,
  requestEntityTooLarge,
  strictDecodingText,
} from '@wherry/api';
import { YAML_STRICT_ERRORS } from '@wherry/client';
import { isList, isObject, type Json, type JsonObject } from '@wherry/formats';
import type { CustomResourceDecoder } from '@wherry/kinds';
import { BODY_BYTES_MAX, bodyType, parseBody, unrecognized } from '../codecs/body.ts';
import { messageOfKind } from '../codecs/protobuf/messages.ts';
import { forgetsManagers } from '../managedfields/reset-fields.ts';
import type { ApiRequest } from '../request/exchange.ts';
import type { ServedKind } from './served-kind.ts';

/** What a body must be. */
export interface Expected {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly node: ObjectNode;
  /** Another apiVersion in which the same is said, that old clients still use. */
  readonly formerVersion?: string;
  /** Of kinds that no Go type stands behind. */
  readonly form?: CustomResourceDecoder | undefined;
}

export function expectedOf({ resource: { group, version, kind }, node, custom }: ServedKind): Expected {
  return { group, version, kind, node, form: custom?.form };
}

export interface DecodedBody {
  readonly object: ApiObject;
  readonly warnings: readonly string[];
}

/** Reads, parses and schema-checks a body. @throws StatusError BadRequest, UnsupportedMediaType, RequestEntityTooLarge */
export async function readObject(
  request: ApiRequest,
  expected: Expected,
  fieldValidation: FieldValidation,
): Promise<DecodedBody> {
  const hasMessage = messageOfKind(expected.group, expected.version, expected.kind) !== undefined;
  const type = bodyType(request.header('content-type'), hasMessage);
  const bytes = await request.readBody(BODY_BYTES_MAX);
  const body = parseBody(bytes, type, expected);
  if (expected.form !== undefined) {
    checkCustomType(body.value, bytes, expected);
  }
  const named = typeOf(body.value, expected);
  const refused = (why: string): Error => {
    const version = JSON.stringify(parseGroupVersion(named.apiVersion)?.version ?? named.apiVersion);
    return badRequest(`${named.kind} in version ${version} cannot be handled as a ${expected.kind}: ${why}`);
  };
  const decoded = decodeValue(body.value ?? {}, expected, fieldValidation, refused, body.strictProblems);
  if (named.apiVersion !== groupVersion(expected)) {
    throw badRequest(
      `the API version in the data (${named.apiVersion}) does not match the expected API version (${groupVersion(expected)})`,
    );
  }
  return decoded;
}

/**
 * A value as an object of the expected kind; takes ownership of it.
 * @param refused makes the answer of what cannot be decoded, or not strictly
 * @param strictProblems all that is to be minded, given the unknown fields
 * @throws what `refused` makes
 */
export function decodeValue(
  value: Json,
  expected: Expected,
  fieldValidation: FieldValidation,
  refused: (why: string) => Error,
  strictProblems: (unknownFields: readonly string[]) => readonly string[] = (unknownFields) => unknownFields,
): DecodedBody {
  if (!isObject(value)) {
    throw refused(`json: cannot unmarshal ${jsonKind(value)} into Go value of type ${expected.kind}`);
  }
  const { form } = expected;
  const stranger = form === undefined ? otherKind(typeOf(value, expected), expected) : undefined;
  if (stranger !== undefined) {
    throw refused(stranger);
  }
  if (form !== undefined) {
    checkCustomKind(value, expected);
  }
  if (form === undefined && listItemsOf(value) > LIST_ITEMS_MAX) {
    throw requestEntityTooLarge(`an object may have at most ${LIST_ITEMS_MAX} list items`);
  }
  const forgets = asksToForgetManagers(value);
  const decoded = form?.decode(value, fieldValidation) ?? decodeObject(expected.node, value, { fieldValidation });
  if (decoded.error !== undefined) {
    throw refused(decoded.error);
  }
  const problems = fieldValidation === 'Ignore' ? [] : allProblems(decoded.strictProblems, form, strictProblems);
  if (problems.length > 0 && fieldValidation === 'Strict') {
    throw refused(strictDecodingText(problems));
  }
  const read: ApiObject = { ...decoded.object, apiVersion: groupVersion(expected), kind: expected.kind };
  const object = forgets ? { ...read, metadata: { ...read.metadata, managedFields: [] } } : read;
  return { object, warnings: problems.flatMap(warningsOf) };
}

/** Of all lists of a built-in kind's object. Three bytes, `{},`, can mean a container with all its defaults. */
const LIST_ITEMS_MAX = 100_000;

function listItemsOf(value: Json | undefined): number {
  if (typeof value !== 'object' || value === null) return 0;
  let count = 0;
  if (isList(value)) for (const item of value) count += 1 + listItemsOf(item);
  else for (const name in value) count += listItemsOf(value[name]);
  return count;
}

/** Of custom kinds upstream knows only later what is unknown. */
function allProblems(
  unknownFields: readonly string[],
  form: CustomResourceDecoder | undefined,
  strictProblems: (unknownFields: readonly string[]) => readonly string[],
): readonly string[] {
  return form === undefined ? strictProblems(unknownFields) : [...strictProblems([]), ...unknownFields];
}

/** What nobody has a type for must say what it is. @throws StatusError BadRequest, Invalid */
function checkCustomType(value: Json, bytes: Buffer, expected: Expected): void {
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
function checkCustomKind({ kind, metadata }: JsonObject, expected: Expected): void {
  if (kind === expected.kind) {
    return;
  }
  const name = isObject(metadata) && typeof metadata['name'] === 'string' ? metadata['name'] : '';
  const problem = invalidValue('kind', kind, `must be ${expected.kind}`);
  throw invalid({ group: expected.group, kind: String(kind) }, name, [problem]);
}

const YAML_PREFIX = new RegExp(`^(?:error converting YAML to JSON: )?${YAML_STRICT_ERRORS}`);

/** What YAML's parser minds comes in one text with a line for each key. */
export function warningsOf(problem: string): readonly string[] {
  const lines = problem.replace(YAML_PREFIX, '');
  return lines === problem ? [problem] : lines.split('\n').map((line) => line.trim());
}

/** An empty list of managers means something, while decoding drops empty lists. */
function asksToForgetManagers({ metadata }: { readonly [key: string]: Json }): boolean {
  const managedFields = isObject(metadata) ? metadata['managedFields'] : undefined;
  return Array.isArray(managedFields) && forgetsManagers(managedFields as readonly ManagedFieldsEntry[]);
}

interface TypeMeta {
  readonly apiVersion: string;
  readonly kind: string;
}

/** What a value says that it is; what it leaves out is taken for what is expected. */
function typeOf(value: Json, expected: Expected): TypeMeta {
  const { apiVersion, kind } = isObject(value) ? value : {};
  const isOther = typeof apiVersion === 'string' && apiVersion !== '' && apiVersion !== expected.formerVersion;
  return {
    apiVersion: isOther ? apiVersion : groupVersion(expected),
    kind: typeof kind === 'string' && kind !== '' ? kind : expected.kind,
  };
}

/** Why a value of this type cannot be what is expected; the version is not looked at. */
function otherKind({ apiVersion, kind }: TypeMeta, expected: Expected): string | undefined {
  const { group, version } = parseGroupVersion(apiVersion) ?? { group: '', version: '' };
  if (facts.ofKind(group, version, kind) === undefined) {
    return `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/api/legacyscheme/scheme.go:30"`;
  }
  return kind === expected.kind && group === expected.group
    ? undefined
    : `converting (${version}.${kind}) to (${internalPackage(expected.group)}.${expected.kind}): unknown conversion`;
}

/** Go's package of the kinds of a group. */
function internalPackage(group: string): string {
  return group === '' ? 'core' : (group.split('.')[0] ?? group);
}
