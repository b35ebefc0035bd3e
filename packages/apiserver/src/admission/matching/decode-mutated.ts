import { type ApiObject, applyDefaults, type FieldValidation, facts, internalError } from '@wherry/api';
import type { Json } from '@wherry/formats';
import { decodeValue, type Expected, expectedOf } from '../../resources/decode.ts';
import { type Asked, isOwnShape, type Telling, takenBack } from './admission-request.ts';

/**
 * An object after somebody has changed how he was shown it, with defaults for what is new.
 * @param after what he made of it; ownership of it is taken
 * @param object the same before, as plugins see it
 * @throws StatusError InternalError
 */
export async function replaced(
  after: Json,
  telling: Telling,
  asked: Asked,
  object: ApiObject,
  fieldValidation: FieldValidation,
): Promise<ApiObject> {
  const expected = expectedIn(telling);
  // Kinds that the API's description does not know (the options of connections) are taken as they are.
  if (expected === undefined) return after as unknown as ApiObject;
  const { group, version, kind } = expected;
  const decoded = decodeValue(after, expected, fieldValidation, internalError).object;
  return takenBack(telling, asked, applyDefaults(group, version, kind, decoded), object);
}

/** How a request's object must look in a telling; undefined: nobody knows. */
export function expectedIn(telling: Telling): Expected | undefined {
  if (isOwnShape(telling)) return expectedOf(telling.served);
  const { group, version, kind } = telling.kind;
  const node = facts.ofKind(group, version, kind);
  return node === undefined ? undefined : { group, version, kind, node };
}
