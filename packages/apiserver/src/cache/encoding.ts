import type { ApiObject } from '@wherry/api';
import { goEscaped, parseJson } from '@wherry/formats';
import { entriesJson } from '../managedfields/entries-json.ts';

/**
 * An object's JSON, which is also what is stored by default, has no resourceVersion, and is in a fixed order: kind, apiVersion, metadata, the rest. The
 * revision, known only after the write, can then be spliced in after `"metadata":{` without parsing. managedFields are
 * spliced in at the same place, because their JSON text already exists.
 */
export interface Encoding {
  readonly prefix: Buffer;
  readonly kind: string;
  readonly apiVersion: string;
}

export function encodingOf(kind: string, apiVersion: string): Encoding {
  return {
    kind,
    apiVersion,
    prefix: Buffer.from(`{"kind":${JSON.stringify(kind)},"apiVersion":${JSON.stringify(apiVersion)},"metadata":{`),
  };
}

/** The JSON without resourceVersion. */
export function encodeForStorage(encoding: Encoding, object: ApiObject): Buffer {
  const { kind: _kind, apiVersion: _apiVersion, metadata, ...rest } = object;
  const { resourceVersion: _resourceVersion, managedFields, ...meta } = metadata ?? {};
  const json = JSON.stringify({ kind: encoding.kind, apiVersion: encoding.apiVersion, metadata: meta, ...rest });
  const text = goEscaped(json);
  if (managedFields === undefined || managedFields.length === 0) {
    return Buffer.from(text);
  }
  const at = encoding.prefix.length;
  const comma = text[at] === '}' ? '' : ',';
  return Buffer.from(`${text.slice(0, at)}"managedFields":${entriesJson(managedFields)}${comma}${text.slice(at)}`);
}

/** The bytes to serve: the stored ones with `metadata.resourceVersion`. */
export function withRevision(encoding: Encoding, stored: Buffer, revision: number): Buffer {
  const { prefix } = encoding;
  if (stored[prefix.length] !== 0x22 || stored.compare(prefix, 0, prefix.length, 0, prefix.length) !== 0) {
    // Written by another tool, or with empty metadata: re-encode it in the fixed order.
    return reordered(encoding, stored, revision);
  }
  const field = `"resourceVersion":"${revision}",`;
  const result = Buffer.allocUnsafeSlow(stored.length + field.length);
  stored.copy(result, 0, 0, prefix.length);
  result.write(field, prefix.length, 'latin1');
  stored.copy(result, prefix.length + field.length, prefix.length);
  return result;
}

const METADATA_KEY = Buffer.from('"metadata":');
const OPENING_BRACE = Buffer.from('{');

/** Served bytes without `kind` and `apiVersion`, which come before `metadata`. They are in parts, so nothing is copied. */
export function partsWithoutTypeMeta(served: Buffer): readonly Buffer[] {
  return [OPENING_BRACE, served.subarray(served.indexOf(METADATA_KEY))];
}

function reordered(encoding: Encoding, stored: Buffer, revision: number): Buffer {
  const object = parseJson(stored.toString()) as ApiObject;
  const { kind: _kind, apiVersion: _apiVersion, metadata, ...rest } = object;
  const { resourceVersion: _stored, ...otherMetadata } = metadata ?? {};
  return Buffer.from(
    JSON.stringify({
      kind: encoding.kind,
      apiVersion: encoding.apiVersion,
      // First, because `withOtherRevision` must not find a label of that name.
      metadata: { resourceVersion: String(revision), ...otherMetadata },
      ...rest,
    }),
  );
}

const REVISION_FIELD = Buffer.from('"resourceVersion":"');

/** Replaces the resourceVersion in served bytes, for the object of a DELETED event. */
export function withOtherRevision(served: Buffer, revision: number): Buffer {
  const start = served.indexOf(REVISION_FIELD);
  const valueStart = start + REVISION_FIELD.length;
  const valueEnd = served.indexOf(0x22, valueStart);
  return Buffer.concat([served.subarray(0, valueStart), Buffer.from(String(revision)), served.subarray(valueEnd)]);
}
