import { type ApiObject, applyDefaults, type FieldValidation, facts, internalError } from '@wherry/api';
import type { Json } from '@wherry/formats';
import { decodeValue, type ExpectedKind, expectedOf } from '../../resources/decode.ts';
import { type AdmissionRequest, fromTargetVersion, isResourceKind, type TargetVersion } from './admission-request.ts';

/**
 * Decodes and defaults the result of a mutation, and converts it back from the target version.
 * @param after the mutated JSON, which decoding may modify
 * @param object the object before the mutation, as plugins see it
 * @throws StatusError InternalError
 */
export async function decodeMutated(
  after: Json,
  target: TargetVersion,
  request: AdmissionRequest,
  object: ApiObject,
  fieldValidation: FieldValidation,
): Promise<ApiObject> {
  const expected = expectedKindOf(target);
  // Kinds without a schema, such as PodExecOptions, are taken as they are.
  if (expected === undefined) {
    return after as unknown as ApiObject;
  }
  const { group, version, kind } = expected;
  const decoded = decodeValue(after, expected, fieldValidation, (reason) => internalError(reason)).object;
  return fromTargetVersion(target, request, applyDefaults(group, version, kind, decoded), object);
}

/** The schema of the request's object in a target version; undefined if there is none. */
export function expectedKindOf(target: TargetVersion): ExpectedKind | undefined {
  if (isResourceKind(target)) {
    return expectedOf(target.served);
  }
  const { group, version, kind } = target.kind;
  const node = facts.ofKind(group, version, kind);
  return node === undefined ? undefined : { group, version, kind, node };
}
