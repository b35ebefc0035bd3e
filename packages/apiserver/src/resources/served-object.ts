import type { ApiObject } from '@wherry/api';
import type { Json } from '@wherry/formats';
import { parseJson, privateCopy } from '@wherry/formats';
import type { Entry } from '../cache/entry.ts';
import { ruledObject } from './custom-conversion.ts';
import type { ServedKind } from './served-kind.ts';

/**
 * The object in the served version, for changing: decoding and defaulting work in place. Its managedFields are the
 * shared ones, which nothing changes in place, and keep their texts.
 */
export function presentObject(kind: ServedKind, entry: Entry): ApiObject {
  const { metadata: { managedFields, ...metadata } = {}, ...rest } = servedObject(kind, entry);
  const copy = privateCopy({ ...rest, metadata } as unknown as Json) as unknown as ApiObject;
  return managedFields === undefined ? copy : { ...copy, metadata: { ...copy.metadata, managedFields } };
}

/** The same as plain JSON throughout, for patches that look into managedFields. */
export function presentJson(kind: ServedKind, entry: Entry): Json {
  return parseJson(servedBytes(kind, entry).toString()) as Json;
}

/** The entry's object in the version that was asked for. */
export function servedObject(kind: ServedKind, entry: Entry): ApiObject {
  if (kind.custom !== undefined) {
    return ruledObject(kind, entry);
  }
  const object = entry.object();
  return kind.conversion === undefined ? object : kind.conversion.fromStored(object);
}

/** JSON bytes in the version that was asked for; the cached ones wherever possible. */
export function servedBytes(kind: ServedKind, entry: Entry): Buffer {
  const recoding = kind.custom?.recoding;
  if (recoding !== undefined) {
    return recoding.isPlain(entry) ? entry.bytes : Buffer.from(JSON.stringify(recoding.read(entry)));
  }
  return kind.conversion === undefined
    ? entry.bytes
    : Buffer.from(JSON.stringify(kind.conversion.fromStored(entry.object())));
}
