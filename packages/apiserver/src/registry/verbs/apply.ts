// Upstream: k8s.io/apiserver/pkg/endpoints/handlers/patch.go, applyPatcher.
import { type ApiObject, applyConflict, conflict, invalid, type StatusError } from '@wherry/api';
import { type Json, privateCopy } from '@wherry/formats';
import type { Entry } from '../../cache/entry.ts';
import { mediaType } from '../../codecs/body.ts';
import { type Applied, type ApplyRequest, applyConfiguration } from '../../managedfields/apply.ts';
import { ApplyConflicts } from '../../managedfields/conflicts.ts';
import { hasItemWithoutKey } from '../../managedfields/list-items.ts';
import { problemsOf } from '../../managedfields/validate.ts';
import type { Fields } from '../../managedfields/values.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { genericError } from '../../request/generic-error.ts';
import { decodeValue, type ExpectedKind, expectedOf } from '../../resources/decode.ts';
import { servedObject } from '../../resources/served-object.ts';
import type { StoredContext } from '../context.ts';
import { fieldManagerOf, trackedKind, writerOf } from '../field-tracking.ts';
import { checkName } from '../name-checks.ts';
import { parseWriteOptions } from '../options.ts';
import { entryResponse } from '../responses/object-response.ts';
import { objectText, readConfig, typeText } from './applied-config.ts';
import { type DesiredObject, writeUpdate } from './update.ts';

export const APPLY_TYPE = 'application/apply-patch+yaml';

export function isApply({ request }: StoredContext): boolean {
  return mediaType(request.header('content-type')) === APPLY_TYPE;
}

/** Server-side apply to an object, or to a subresource that has the object's schema. */
export async function apply(context: StoredContext): Promise<ApiResponse> {
  const { kind, registry, info } = context;
  const options = parseWriteOptions(context.query, 'apply');
  const expected = expectedOf(kind);
  const tracked = trackedKind(kind);
  const config = await readConfig(context, expected, tracked, options);
  const writer = writerOf(registry, kind, fieldManagerOf(context, options.fieldManager));
  const applyRequest = { kind: tracked, config, writer, force: options.force };
  const result = await writeUpdate(
    context,
    options.dryRun,
    (current) => applyToExisting(current, context, applyRequest, expected),
    info.subresource === '' ? () => applyToMissing(context, applyRequest, expected) : undefined,
  );
  return entryResponse(context, result.kind === 'created' ? 201 : 200, result.entry);
}

function applyToExisting(
  current: Entry,
  context: StoredContext,
  applyRequest: Omit<ApplyRequest, 'live' | 'managed'>,
  expected: ExpectedKind,
): DesiredObject {
  const live = servedObject(context.kind, current) as Fields;
  const managed = current.object().metadata?.managedFields;
  const { shape } = applyRequest.kind;
  if (hasItemWithoutKey(shape, live)) {
    const problems = problemsOf(shape, live);
    throw genericError(`failed to create typed live object (${objectText(live, expected)}): ${problems}`);
  }
  const applied = applyOrConflict({ ...applyRequest, live, managed });
  return { object: checkName(context, decodedObject(applied, expected)), managed: { entries: applied.managed } };
}

/**
 * Apply creates a missing object.
 * @throws StatusError Conflict
 */
function applyToMissing(
  context: StoredContext,
  applyRequest: Omit<ApplyRequest, 'live' | 'managed'>,
  expected: ExpectedKind,
): DesiredObject {
  const { info, storedKind } = context;
  const { uid = '' } = (applyRequest.config as ApiObject).metadata ?? {};
  if (uid !== '') {
    throw conflict(
      storedKind,
      info.name,
      `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`,
    );
  }
  const applied = applyOrConflict({ ...applyRequest, live: undefined, managed: undefined });
  return { object: checkName(context, decodedObject(applied, expected)), managed: { entries: applied.managed } };
}

/** @throws StatusError Conflict */
export function applyOrConflict(applyRequest: ApplyRequest): Applied {
  try {
    return applyConfiguration(applyRequest);
  } catch (error) {
    throw error instanceof ApplyConflicts ? applyConflict(error.causes, error.message) : error;
  }
}

/** Decodes a copy, because decoding mutates its input and the merge result shares values with the cached object. */
export function decodedObject({ object }: Applied, expected: ExpectedKind): ApiObject {
  const { metadata, ...rest } = object as ApiObject & Fields;
  const { managedFields: _managed, ...meta } = metadata ?? {};
  const copy = privateCopy({ ...rest, metadata: meta } as unknown as Json);
  const toError = (reason: string, convertersReason = reason): StatusError => {
    if (expected.decoder !== undefined) {
      return invalidCustomObject(expected, metadata?.name ?? '', reason);
    }
    const cause = `unable to convert unstructured object to ${typeText(expected)}: ${convertersReason}`;
    return genericError(`failed to convert new object (${objectText(object, expected)}) to proper version: ${cause}`);
  };
  // Upstream does not prune the result of an apply, so validation refuses a null in a custom resource.
  return decodeValue(copy, { ...expected, nulls: 'keep' }, 'Ignore', toError).object;
}

/**
 * Upstream leaves what is wrong with an applied embedded resource to validation.
 * @param reason a field's path and its error
 */
function invalidCustomObject(expected: ExpectedKind, name: string, reason: string): StatusError {
  const [field = '', ...rest] = reason.split(': ');
  return invalid(expected, name, [{ type: 'FieldValueInvalid', field, message: rest.join(': ') }]);
}
