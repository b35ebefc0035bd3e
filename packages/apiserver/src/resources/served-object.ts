import type { ApiObject } from '@wherry/api';
import { type Json, parseJson, privateCopy } from '@wherry/formats';
import type { Entry } from '../cache/entry.ts';
import { strategyObject } from './custom-conversion.ts';
import type { ServedKind } from './served-kind.ts';

/**
 * A mutable copy of an object, since decoding and defaulting work in place. managedFields stay
 * shared: nothing mutates them, and they keep their cached text.
 */
export function mutableObject(object: ApiObject): ApiObject {
  const { metadata: { managedFields, ...metadata } = {}, ...rest } = object;
  const copy = privateCopy({ ...rest, metadata } as unknown as Json) as unknown as ApiObject;
  return managedFields === undefined ? copy : { ...copy, metadata: { ...copy.metadata, managedFields } };
}

/** Like `mutableObject`, but with managedFields as plain JSON, for patches that address them. */
export function mutableJson(kind: ServedKind, entry: Entry): Json {
  return parseJson(servedBytes(kind, entry).toString()) as Json;
}

/** The entry's object in the requested version. */
export function servedObject(kind: ServedKind, entry: Entry): ApiObject {
  if (kind.custom !== undefined) {
    return strategyObject(kind, entry);
  }
  const object = entry.object();
  return kind.conversion === undefined ? object : kind.conversion.fromStored(object);
}

/** The entry's JSON in the requested version: the cached bytes, if no conversion is needed. */
export function servedBytes(kind: ServedKind, entry: Entry): Buffer {
  const converter = kind.custom?.converter;
  if (converter !== undefined) {
    return converter.isStoredInVersion(entry) ? entry.bytes : Buffer.from(JSON.stringify(converter.read(entry)));
  }
  return kind.conversion === undefined
    ? entry.bytes
    : Buffer.from(JSON.stringify(kind.conversion.fromStored(entry.object())));
}
