import type { ApiObject } from '@wherry/api';
import { type ListMeta, notAcceptable } from '@wherry/api';
import { partsWithoutTypeMeta } from '../../cache/encoding.ts';
import type { Entry } from '../../cache/entry.ts';
import { indentedJson, yamlOf } from '../../codecs/indented.ts';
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

/** A list as text, in parts that are encoded one item at a time. */
interface ListText {
  readonly start: string;
  readonly item: (entry: Entry) => readonly Buffer[];
  readonly separator: string;
  readonly end: string;
}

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
  const isCompact = representation.encoding === 'json' && !representation.pretty;
  if (!isCompact && entries.length === 0) {
    return valueResponse(200, { ...head, items: [] }, representation);
  }
  const text = listText(context, head);
  const headers = { 'content-type': mediaTypes[representation.encoding] };
  if (sizeWithin(entries, UNCHUNKED_BYTES_MAX)) {
    return { kind: 'bytes', status: 200, headers, body: Buffer.concat([...chunks(text, entries)]) };
  }
  const listed = () => ({
    objects: entries.length,
    sizeBytes: entries.reduce((sum, { bytes }) => sum + bytes.length, 0),
  });
  return { kind: 'chunks', status: 200, headers, chunks: chunks(text, entries), compressible: true, listed };
}

function listText({ representation, kind }: StoredContext, head: { readonly apiVersion: string }): ListText {
  const isPartial = representation.form === 'partial';
  const objectOf = (entry: Entry): object => {
    if (isPartial) {
      return partialOf(entry.object(), representation);
    }
    return kind.custom === undefined ? withoutTypeMeta(servedObject(kind, entry)) : servedObject(kind, entry);
  };
  if (representation.encoding === 'yaml') {
    const { apiVersion, ...rest } = head;
    const item = (entry: Entry) => [Buffer.from(yamlItem(objectOf(entry)))];
    return { start: `${yamlOf({ apiVersion })}items:\n`, item, separator: '', end: yamlOf(rest) };
  }
  if (representation.pretty) {
    const openHead = indentedJson(head).slice(0, -'\n}'.length);
    const start = `${openHead},\n  "items": [\n    `;
    const item = (entry: Entry) => [Buffer.from(indentedJson(objectOf(entry), '    '))];
    return { start, item, separator: ',\n    ', end: '\n  ]\n}' };
  }
  const item = (entry: Entry): readonly Buffer[] => {
    if (isPartial || kind.conversion !== undefined) {
      return [Buffer.from(JSON.stringify(objectOf(entry)))];
    }
    return kind.custom === undefined ? partsWithoutTypeMeta(entry.bytes) : [servedBytes(kind, entry)];
  };
  const openHead = JSON.stringify(head).slice(0, -'}'.length);
  return { start: `${openHead},"items":[`, item, separator: ',', end: ']}\n' };
}

/** Go's typed lists leave out the kind and apiVersion of their items. Those of custom resources have them. */
function withoutTypeMeta({ kind: _kind, apiVersion: _apiVersion, ...rest }: ApiObject): object {
  return rest;
}

function yamlItem(object: object): string {
  const text = yamlOf([object]);
  // A very deeply nested object comes as JSON on one line, whose brackets must give way to a dash.
  const isJson = text.startsWith('[');
  return isJson ? `- ${text.slice('['.length, -']\n'.length)}\n` : text;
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
function* chunks({ start, item, separator, end }: ListText, entries: readonly Entry[]): Generator<Buffer> {
  const between = Buffer.from(separator);
  let parts: Buffer[] = [Buffer.from(start)];
  let size = start.length;
  let first = true;
  for (const entry of entries) {
    if (!first) {
      parts.push(between);
    }
    first = false;
    for (const part of item(entry)) {
      parts.push(part);
      size += part.length;
    }
    size += between.length;
    if (size >= CHUNK_BYTES) {
      yield Buffer.concat(parts);
      parts = [];
      size = 0;
    }
  }
  parts.push(Buffer.from(end));
  yield Buffer.concat(parts);
}
