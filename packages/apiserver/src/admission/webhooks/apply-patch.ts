import { type ApiObject, internalError } from '@wherry/api';
import { type Json, jsonEqual, parseJson } from '@wherry/formats';
import { applyJsonPatch } from '../../patch/json-patch.ts';
import { PatchError } from '../../patch/patch-error.ts';
import type { AdmissionRequest, TargetVersion } from '../matching/admission-request.ts';
import { decodeMutated } from '../matching/decode-mutated.ts';

/**
 * Applies a webhook's JSON patch.
 * @param text the object as the webhook received it
 * @param object the object as plugins see it
 * @returns `object` itself when the patch changes nothing
 * @throws StatusError InternalError
 */
export async function applyWebhookPatch(
  patch: Json,
  target: TargetVersion,
  request: AdmissionRequest,
  text: string,
  object: ApiObject,
): Promise<ApiObject> {
  const before = parseJson(text) as Json;
  const after = applied(before, patch);
  return jsonEqual(before, after) ? object : decodeMutated(after, target, request, object, 'Ignore');
}

function applied(document: Json, patch: Json): Json {
  try {
    return applyJsonPatch(document, patch);
  } catch (error) {
    throw error instanceof PatchError ? internalError(error.message, { cause: error }) : error;
  }
}
