// An object with what a webhook has changed.
import { type ApiObject, internalError } from '@wherry/api';
import { type Json, jsonEqual, parseJson } from '@wherry/formats';
import { applyJsonPatch } from '../../patch/json-patch.ts';
import { PatchError } from '../../patch/patch-error.ts';
import type { Asked, Telling } from '../matching/admission-request.ts';
import { replaced } from '../matching/decode-mutated.ts';

/**
 * @param patch a JSON patch, parsed
 * @param text the object as the webhook saw it
 * @param object the same in the stored version
 * @returns `object` itself when the patch changes nothing
 * @throws StatusError InternalError
 */
export async function patched(
  patch: Json,
  telling: Telling,
  asked: Asked,
  text: string,
  object: ApiObject,
): Promise<ApiObject> {
  const before = parseJson(text) as Json;
  const after = applied(before, patch);
  return jsonEqual(before, after) ? object : replaced(after, telling, asked, object, 'Ignore');
}

function applied(document: Json, patch: Json): Json {
  try {
    return applyJsonPatch(document, patch);
  } catch (error) {
    throw error instanceof PatchError ? internalError(error.message, { cause: error }) : error;
  }
}
