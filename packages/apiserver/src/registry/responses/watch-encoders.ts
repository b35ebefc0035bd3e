import type { ApiObject, Status } from '@wherry/api';
import type { Entry } from '../../cache/entry.ts';
import type { EventType, WatchEncoder } from '../../cache/watch-encoder.ts';
import { mediaTypes } from '../../codecs/negotiate.ts';
import { ENVELOPE_END, encodeObject, envelopeStart, watchFrame } from '../../codecs/protobuf/encode.ts';
import { awaitConversion } from '../../resources/custom-conversion.ts';
import { servedBytes, servedObject } from '../../resources/served-object.ts';
import type { StoredContext } from '../context.ts';
import { metaApiVersion, partialOf } from './partial-metadata.ts';
import { includeObject, tableOf } from './table.ts';

type FrameType = EventType | 'BOOKMARK' | 'ERROR';

/** The encoder for a watch request's negotiated representation. */
export function watchEncoder(context: StoredContext): WatchEncoder {
  if (context.representation.encoding === 'protobuf') {
    return protobufWatchEncoder(context);
  }
  // Only the first event of a Table watch carries the column definitions.
  return context.representation.form === 'table'
    ? { ...jsonWatchEncoder(context, true), after: jsonWatchEncoder(context, false) }
    : jsonWatchEncoder(context, true);
}

function jsonWatchEncoder(context: StoredContext, withColumns: boolean): WatchEncoder {
  const { kind, representation } = context;
  const encode = objectEncoder(context, withColumns);
  const table = representation.form === 'table' ? `${includeObject(context.query)} ${withColumns}` : '';
  return {
    name: `json ${representation.form} ${representation.metaVersion} ${kind.apiVersion} ${table}`,
    contentType: mediaTypes.json,
    prepare: (entry) => (representation.form === 'partial' ? undefined : awaitConversion(kind, [entry])),
    frame: (type, entry) => jsonFrame(type, encode(entry)),
    bookmark: (revision, initialEventsEnd) =>
      jsonFrame('BOOKMARK', Buffer.from(JSON.stringify(bookmarkObject(context, revision, initialEventsEnd)))),
    error: (status) => jsonFrame('ERROR', Buffer.from(JSON.stringify(status))),
  };
}

function objectEncoder(context: StoredContext, withColumns: boolean): (entry: Entry) => Buffer {
  const { kind, representation } = context;
  switch (representation.form) {
    case 'object':
      return (entry) => servedBytes(kind, entry);
    case 'partial':
      return (entry) => Buffer.from(JSON.stringify(partialOf(entry.object(), representation)));
    case 'table':
      return (entry) => {
        const table = tableOf(context, [entry], { resourceVersion: String(entry.revision) });
        return Buffer.from(JSON.stringify(withColumns ? table : { ...table, columnDefinitions: null }));
      };
  }
}

const FRAME_END = Buffer.from('}\n');
const frameStarts = new Map<FrameType, Buffer>(
  (['ADDED', 'MODIFIED', 'DELETED', 'BOOKMARK', 'ERROR'] as const).map((type) => [
    type,
    Buffer.from(`{"type":"${type}","object":`),
  ]),
);

function jsonFrame(type: FrameType, object: Buffer): Buffer {
  return Buffer.concat([frameStarts.get(type) ?? Buffer.alloc(0), object, FRAME_END]);
}

function protobufWatchEncoder(context: StoredContext): WatchEncoder {
  const { kind, representation } = context;
  const encodeFrame = (type: FrameType, object: ApiObject | Status): Buffer => watchFrame(type, [encodeObject(object)]);
  return {
    name: `protobuf ${representation.form} ${representation.metaVersion} ${kind.apiVersion}`,
    contentType: `${mediaTypes.protobuf};stream=watch`,
    frame: (type, entry) => {
      if (representation.form === 'partial') {
        return encodeFrame(type, partialOf(entry.object(), representation));
      }
      if (kind.conversion !== undefined || type === 'DELETED') {
        // The frame is not cached: no list will need a deleted object's message.
        return encodeFrame(type, servedObject(kind, entry));
      }
      const message = context.registry.watchCache.protobuf.of(entry);
      const start = envelopeStart(kind.apiVersion, kind.resource.kind, message.length);
      return watchFrame(type, [start, message, ENVELOPE_END]);
    },
    bookmark: (revision, initialEventsEnd) =>
      encodeFrame('BOOKMARK', bookmarkObject(context, revision, initialEventsEnd)),
    error: (status) => encodeFrame('ERROR', status),
  };
}

/** An empty object that carries only a resourceVersion. */
function bookmarkObject(context: StoredContext, revision: number, initialEventsEnd: boolean): ApiObject {
  const { kind, representation } = context;
  const typeMeta =
    representation.form === 'partial'
      ? { kind: 'PartialObjectMetadata', apiVersion: metaApiVersion(representation) }
      : { kind: kind.resource.kind, apiVersion: kind.apiVersion };
  const metadata = {
    resourceVersion: String(revision),
    ...(initialEventsEnd ? { annotations: { 'k8s.io/initial-events-end': 'true' } } : {}),
  };
  if (representation.form !== 'table') {
    return { ...typeMeta, metadata };
  }
  const bookmark = { ...typeMeta, metadata };
  const object = includeObject(context.query) === 'Object' ? bookmark : partialOf(bookmark, representation);
  const table = {
    kind: 'Table',
    apiVersion: metaApiVersion(representation),
    metadata: { resourceVersion: String(revision) },
    columnDefinitions: null,
    rows: [{ cells: [], object }],
  };
  return table;
}
