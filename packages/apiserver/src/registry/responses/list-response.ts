import { type ListMeta, notAcceptable } from '@wherry/api';
import type { Entry } from '../../cache/entry.ts';
import { mediaTypes } from '../../codecs/negotiate.ts';
import { valueResponse } from '../../codecs/respond.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { awaitConversion } from '../../resources/custom-conversion.ts';
import { servedBytes, servedObject } from '../../resources/served-object.ts';
import type { StoredContext } from '../context.ts';
import { goType, metaApiVersion, partialOf } from './partial-metadata.ts';
import { CHUNK_BYTES, protobufList } from './protobuf-list.ts';
import { tableOf } from './table.ts';

/** Lists up to this size are sent in one piece. */
const UNCHUNKED_BYTES_MAX = 64 * 1024;
const COMMA = Buffer.from(',');
const LIST_END = Buffer.from(']}\n');

export async function listResponse(
  context: StoredContext,
  entries: readonly Entry[],
  metadata: ListMeta,
): Promise<ApiResponse> {
  const { representation, kind } = context;
  await awaitConversion(kind, entries);
  if (representation.form === 'table') {
    return valueResponse(200, tableOf(context, entries, metadata), representation);
  }
  const partial = representation.form === 'partial';
  if (partial && !representation.partialList) {
    throw notAcceptable(
      `you requested PartialObjectMetadata, but the requested object is a list (${goType(context)}List)`,
    );
  }
  const head = partial
    ? { kind: 'PartialObjectMetadataList', apiVersion: metaApiVersion(representation), metadata }
    : { kind: kind.resource.listKind ?? `${kind.resource.kind}List`, apiVersion: kind.apiVersion, metadata };
  if (representation.encoding === 'protobuf') {
    return protobufList(context, entries, head);
  }
  if (representation.encoding !== 'json' || representation.pretty) {
    const items = entries.map((entry) =>
      partial ? partialOf(entry.object(), representation) : servedObject(kind, entry),
    );
    return valueResponse(200, { ...head, items }, representation);
  }
  const headBytes = Buffer.from(`${JSON.stringify(head).slice(0, -1)},"items":[`);
  const encode = jsonEncoder(context);
  const headers = { 'content-type': mediaTypes.json };
  if (sizeWithin(entries, UNCHUNKED_BYTES_MAX)) {
    return { kind: 'bytes', status: 200, headers, body: Buffer.concat([...chunks(headBytes, entries, encode)]) };
  }
  return { kind: 'chunks', status: 200, headers, chunks: chunks(headBytes, entries, encode), compressible: true };
}

function jsonEncoder({ representation, kind }: StoredContext): (entry: Entry) => Buffer {
  if (representation.form === 'partial') {
    return (entry) => Buffer.from(JSON.stringify(partialOf(entry.object(), representation)));
  }
  const isStoredVersion = kind.conversion === undefined && kind.custom?.converter === undefined;
  return isStoredVersion ? (entry) => entry.bytes : (entry) => servedBytes(kind, entry);
}

function sizeWithin(entries: readonly Entry[], limit: number): boolean {
  let size = 0;
  for (const entry of entries) {
    size += entry.bytes.length + 1;
    if (size > limit) {
      return false;
    }
  }
  return true;
}

/** Joins cached bytes into chunks on demand, so that the whole list is never in memory at once. */
function* chunks(head: Buffer, entries: readonly Entry[], encode: (entry: Entry) => Buffer): Generator<Buffer> {
  let parts: Buffer[] = [head];
  let size = head.length;
  let first = true;
  for (const entry of entries) {
    if (!first) {
      parts.push(COMMA);
    }
    first = false;
    const bytes = encode(entry);
    parts.push(bytes);
    size += bytes.length + 1;
    if (size >= CHUNK_BYTES) {
      yield Buffer.concat(parts);
      parts = [];
      size = 0;
    }
  }
  parts.push(LIST_END);
  yield Buffer.concat(parts);
}
