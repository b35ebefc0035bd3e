// Upstream: k8s.io/apiserver/pkg/endpoints/handlers/patch.go.
import {
  type ApiObject,
  addNullFields,
  applyJsonPatch,
  applyStrategicMerge,
  badRequest,
  dropNullLists,
  type FieldValidation,
  facts,
  invalid,
  invalidValue,
  jsonKind,
  PatchError,
  patchMeta,
  requestEntityTooLarge,
  type StatusError,
  strictJsonProblems,
  unknownOperationFields,
  unsupportedMediaType,
} from '@wherry/api';
import { applyMergePatch, goText, isObject, type Json, type JsonObject, parseJson } from '@wherry/formats';
import type { Entry } from '../../cache/entry.ts';
import { BODY_BYTES_MAX, checkNesting, mediaType } from '../../codecs/body.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { genericError } from '../../request/generic-error.ts';
import { unknownBodyType, unprocessable } from '../../request/router-errors.ts';
import { type DecodedBody, decodeValue, type ExpectedKind, expectedOf } from '../../resources/decode.ts';
import type { ServedKind } from '../../resources/served-kind.ts';
import { mutableJson, mutableObject, servedObject } from '../../resources/served-object.ts';
import type { StoredContext } from '../context.ts';
import { fieldManagerOf } from '../field-tracking.ts';
import { checkName } from '../name-checks.ts';
import { parseWriteOptions } from '../options.ts';
import { withoutRepeatedOwners } from '../owner-references.ts';
import { entryResponse } from '../responses/object-response.ts';
import { APPLY_TYPE, apply, isApply } from './apply.ts';
import { type DesiredObject, writeUpdate } from './update.ts';

type PatchType = 'json' | 'merge' | 'strategic';

const patchTypes: Readonly<Record<string, PatchType>> = {
  'application/json-patch+json': 'json',
  'application/merge-patch+json': 'merge',
  'application/strategic-merge-patch+json': 'strategic',
};

/** A parsed patch, which can be applied again after a conflict. */
export interface ParsedPatch {
  readonly type: PatchType;
  readonly value: Json;
  /** The patch may read or write managedFields. */
  readonly touchesManagedFields: boolean;
  /** Strict decoding errors in the patch itself. */
  readonly strictProblems: readonly string[];
}

export async function patch(context: StoredContext): Promise<ApiResponse> {
  if (isApply(context)) {
    return apply(context);
  }
  const { kind } = context;
  const options = parseWriteOptions(context.query, 'PatchOptions');
  const parsed = await readPatch(context);
  const managed = fieldManagerOf(context, options.fieldManager);
  const next = (current: Entry): DesiredObject => {
    const decoded = patchedEntry(kind, current, parsed, options.fieldValidation);
    context.warnings.push(...decoded.warnings);
    // Upstream looks at a patch's owners only after admission, and its warning says so.
    const phase = ' after mutating admission happens';
    return { object: withoutRepeatedOwners(checkName(context, decoded.object), context.warnings, phase), managed };
  };
  const result = await writeUpdate(context, options.dryRun, next);
  return entryResponse(context, 200, result.entry);
}

function patchedEntry(kind: ServedKind, current: Entry, parsed: ParsedPatch, validation: FieldValidation): DecodedBody {
  const patched = (copy: () => unknown) => patchedObject(copy as () => Json, parsed, expectedOf(kind), validation);
  if (parsed.touchesManagedFields) {
    return patched(() => mutableJson(kind, current));
  }
  const object = servedObject(kind, current) as ApiObject & { readonly spec?: unknown };
  const { spec, ...rest } = object;
  // Most patches are of the status. The spec is then neither copied, decoded nor compared, since it stays the same object.
  const keepsSpec = parsed.type === 'strategic' && Object.keys(parsed.value as JsonObject).every(isBesideSpec);
  if (!keepsSpec || spec === undefined) {
    return patched(() => mutableObject(object));
  }
  const decoded = patched(() => mutableObject(rest));
  const { status, ...head } = decoded.object as ApiObject & { readonly status?: object };
  return { object: { ...head, spec, ...(status && { status }) } as ApiObject, warnings: decoded.warnings };
}

const isBesideSpec = (field: string): boolean => field === 'metadata' || field === 'status';

/** @throws StatusError UnsupportedMediaType, BadRequest */
export async function readPatch(context: StoredContext): Promise<ParsedPatch> {
  // Custom resources have no patch strategies, so they do not support strategic merge.
  const isBuiltIn = context.kind.custom === undefined;
  const types = Object.keys(patchTypes).filter((name) => isBuiltIn || patchTypes[name] !== 'strategic');
  const contentType = mediaType(context.request.header('content-type'));
  const type = types.includes(contentType) ? patchTypes[contentType] : undefined;
  if (type === undefined && isBuiltIn) {
    throw unknownBodyType();
  }
  if (type === undefined) {
    throw unsupportedMediaType(
      `the body of the request was in an unknown format - accepted media types include: ${[...types, APPLY_TYPE].join(', ')}`,
    );
  }
  const bytes = await context.request.readBody(BODY_BYTES_MAX);
  const text = bytes.toString();
  const value = parsePatch(text, type);
  const unknown = type === 'json' ? unknownOperationFields(value) : [];
  const found = strictJsonProblems(text, unknown);
  return {
    type,
    value,
    // A JSON patch can reach managedFields through an ancestor's path.
    touchesManagedFields: type === 'json' || bytes.includes('managedFields'),
    strictProblems: type === 'json' ? found.map((problem) => `json patch ${problem}`) : found,
  };
}

/** @throws StatusError BadRequest, with upstream's message */
function parsePatch(text: string, type: PatchType): Json {
  let value: Json;
  try {
    value = parseJson(text) as Json;
  } catch (cause) {
    throw badRequest('invalid JSON patch', { cause });
  }
  if (type === 'json' ? !Array.isArray(value) : !isObject(value)) {
    const goType = type === 'json' ? '[]handlers.jsonPatchOp' : 'map[string]interface {}';
    const reason = `json: cannot unmarshal ${jsonKind(value)} into Go value of type ${goType}`;
    throw badRequest(type === 'strategic' ? reason : `error decoding patch: ${reason}`);
  }
  checkNesting(value);
  return value;
}

/**
 * Applies a patch and decodes the result.
 * @param copyCurrent returns a copy of the current object, which decoding may mutate
 * @throws StatusError BadRequest, RequestEntityTooLarge, Invalid when the result does not fit the schema
 */
export function patchedObject(
  copyCurrent: () => Json,
  parsed: ParsedPatch,
  expected: ExpectedKind,
  fieldValidation: FieldValidation,
): DecodedBody {
  const toError = (decodersReason: string, convertersReason = decodersReason): StatusError => {
    const reason = parsed.type === 'strategic' ? convertersReason : decodersReason;
    const reported = parsed.type === 'strategic' ? goText(parsed.value) : applyPatch(copyCurrent(), parsed, expected);
    const text = typeof reported === 'string' ? reported : JSON.stringify(reported);
    return invalid({ group: '', kind: '' }, '', [invalidValue('patch', text, reason)]);
  };
  const patched = applyPatch(copyCurrent(), parsed, expected);
  return decodeValue(patched, expected, fieldValidation, toError, (unknownFields) => [
    ...parsed.strictProblems,
    ...unknownFields,
  ]);
}

/** @throws StatusError BadRequest, Invalid, RequestEntityTooLarge, or 500 */
function applyPatch(
  document: Json,
  { type, value }: Pick<ParsedPatch, 'type' | 'value'>,
  expected: ExpectedKind,
): Json {
  dropNullLists(expected.node, document);
  try {
    switch (type) {
      case 'json':
        addNullFields(expected.node, document);
        return applyJsonPatch(document, value);
      case 'merge':
        return applyMergePatch(document, value);
      case 'strategic': {
        const node = facts.ofKind(expected.group, expected.version, expected.kind);
        return applyStrategicMerge(document as JsonObject, value, node === undefined ? undefined : patchMeta(node));
      }
    }
  } catch (error) {
    throw error instanceof PatchError ? toStatusError(error) : error;
  }
}

function toStatusError(error: PatchError): StatusError {
  switch (error.kind) {
    case 'malformed':
      return badRequest(error.message, { cause: error });
    case 'tooLarge':
      return requestEntityTooLarge(error.message);
    case 'unprocessable':
      return unprocessable(error);
    case 'unmergeable':
      return genericError(error.message, error);
  }
}
