import {
  badRequest,
  type FieldValidation,
  facts,
  invalid,
  invalidValue,
  jsonKind,
  requestEntityTooLarge,
  StatusError,
  strictJsonProblems,
  unsupportedMediaType,
} from '@wherry/api';
import { goText, isObject, type Json, type JsonObject, jsonSyntaxProblem, parseJson } from '@wherry/formats';
import type { Entry } from '../../cache/entry.ts';
import { BODY_BYTES_MAX, checkNesting, mediaType } from '../../codecs/body.ts';
import { applyJsonPatch, unknownOperationFields } from '../../patch/json-patch.ts';
import { applyMergePatch } from '../../patch/merge-patch.ts';
import { PatchError } from '../../patch/patch-error.ts';
import { applyStrategicMerge } from '../../patch/strategic-merge.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { unknownBodyType } from '../../request/router-errors.ts';
import { type DecodedBody, decodeValue, type Expected, expectedOf } from '../../resources/decode.ts';
import { presentJson, presentObject } from '../../resources/served-object.ts';
import type { StoredRequest } from '../context.ts';
import { fieldManagerOf } from '../field-tracking.ts';
import { checkIdentity } from '../name-checks.ts';
import { parseWriteOptions } from '../options.ts';
import { withoutRepeatedOwners } from '../owner-references.ts';
import { entryResponse } from '../responses/object-response.ts';
import { apply, applyType, isApply } from './apply.ts';
import { mergeFacts } from './patch-meta.ts';
import { type Wanted, writeUpdate } from './update.ts';

type PatchType = 'json' | 'merge' | 'strategic';

const patchTypes: Readonly<Record<string, PatchType>> = {
  'application/json-patch+json': 'json',
  'application/merge-patch+json': 'merge',
  'application/strategic-merge-patch+json': 'strategic',
};

/** A patch that has been read, ready to be applied as often as needed. */
export interface ParsedPatch {
  readonly type: PatchType;
  readonly value: Json;
  /** It may read or write managedFields. */
  readonly seesManagers: boolean;
  /** What a strict reader minds in the patch itself. */
  readonly strictProblems: readonly string[];
}

export async function patch(from: StoredRequest): Promise<ApiResponse> {
  if (isApply(from)) {
    return apply(from);
  }
  const { kind } = from;
  const options = parseWriteOptions(from.query, 'PatchOptions');
  const parsed = await readPatch(from);
  const managed = fieldManagerOf(from, options.fieldManager);
  const expected = expectedOf(kind);
  const next = (current: Entry): Wanted => {
    const present = (): Json =>
      parsed.seesManagers ? presentJson(kind, current) : (presentObject(kind, current) as unknown as Json);
    const decoded = patchedObject(present, parsed, expected, options.fieldValidation);
    from.warnings.push(...decoded.warnings);
    return { object: withoutRepeatedOwners(checkIdentity(from, decoded.object), from.warnings), managed };
  };
  const result = await writeUpdate(from, options.dryRun, next);
  return entryResponse(from, 200, result.entry);
}

/** @throws StatusError UnsupportedMediaType, BadRequest */
export async function readPatch(from: StoredRequest): Promise<ParsedPatch> {
  // Strategic merges need to know what Go's types say of their fields.
  const isKnown = from.kind.custom === undefined;
  const types = Object.keys(patchTypes).filter((one) => isKnown || patchTypes[one] !== 'strategic');
  const given = mediaType(from.request.header('content-type'));
  const type = types.includes(given) ? patchTypes[given] : undefined;
  if (type === undefined && isKnown) {
    throw unknownBodyType();
  }
  if (type === undefined) {
    throw unsupportedMediaType(
      `the body of the request was in an unknown format - accepted media types include: ${[...types, applyType].join(', ')}`,
    );
  }
  const bytes = await from.request.readBody(BODY_BYTES_MAX);
  const text = bytes.toString();
  const value = parsePatch(text, type);
  const unknown = type === 'json' ? unknownOperationFields(value) : [];
  const found = strictJsonProblems(text, unknown);
  return {
    type,
    value,
    // A JSON patch may name an ancestor.
    seesManagers: type === 'json' || bytes.includes('managedFields'),
    strictProblems: type === 'json' ? found.map((problem) => `json patch ${problem}`) : found,
  };
}

/** @throws StatusError BadRequest in upstream's words */
function parsePatch(text: string, type: PatchType): Json {
  const refused = (why: string, cause?: unknown): StatusError =>
    badRequest(type === 'strategic' ? why : `error decoding patch: ${why}`, { cause });
  let value: Json;
  try {
    value = parseJson(text) as Json;
  } catch (cause) {
    throw refused(jsonSyntaxProblem(text) ?? '', cause);
  }
  if (type === 'json' ? !Array.isArray(value) : !isObject(value)) {
    const wanted = type === 'json' ? '[]handlers.jsonPatchOp' : 'map[string]interface {}';
    throw refused(`json: cannot unmarshal ${jsonKind(value)} into Go value of type ${wanted}`);
  }
  checkNesting(value);
  return value;
}

/**
 * What a patch makes of an object.
 * @param present a copy of the object as it is; decoding takes it over
 * @throws StatusError BadRequest, RequestEntityTooLarge, Invalid when the result is no object of its kind
 */
export function patchedObject(
  present: () => Json,
  parsed: ParsedPatch,
  expected: Expected,
  fieldValidation: FieldValidation,
): DecodedBody {
  const refused = (why: string): StatusError => {
    const shown = parsed.type === 'strategic' ? goText(parsed.value) : applyPatch(present(), parsed, expected);
    const text = typeof shown === 'string' ? shown : JSON.stringify(shown);
    return invalid({ group: '', kind: '' }, '', [invalidValue('patch', text, why)]);
  };
  const patched = applyPatch(present(), parsed, expected);
  return decodeValue(patched, expected, fieldValidation, refused, (unknownFields) => [
    ...parsed.strictProblems,
    ...unknownFields,
  ]);
}

/** @throws StatusError BadRequest, Invalid, RequestEntityTooLarge */
function applyPatch(present: Json, { type, value }: Pick<ParsedPatch, 'type' | 'value'>, expected: Expected): Json {
  try {
    switch (type) {
      case 'json':
        return applyJsonPatch(present, value);
      case 'merge':
        return applyMergePatch(present, value);
      case 'strategic': {
        const node = facts.ofKind(expected.group, expected.version, expected.kind);
        return applyStrategicMerge(present as JsonObject, value, node === undefined ? undefined : mergeFacts(node));
      }
    }
  } catch (error) {
    throw error instanceof PatchError ? refused(error) : error;
  }
}

function refused(error: PatchError): StatusError {
  switch (error.kind) {
    case 'malformed':
      return badRequest(error.message, { cause: error });
    case 'tooLarge':
      return requestEntityTooLarge(error.message);
    case 'unprocessable':
      return new StatusError(
        {
          kind: 'Status',
          apiVersion: 'v1',
          metadata: {},
          status: 'Failure',
          message: 'the server rejected our request due to an error in our request',
          reason: 'Invalid',
          details: {},
          code: 422,
        },
        { cause: error },
      );
  }
}
