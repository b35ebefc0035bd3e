import { notAcceptable, type Table, type TableRow } from '@wherry/api';
import type { Entry } from '../../cache/entry.ts';
import { mediaTypes } from '../../codecs/negotiate.ts';
import { ENVELOPE_END, envelopeStart } from '../../codecs/protobuf/encode.ts';
import { jsonBytesResponse, valueResponse } from '../../codecs/respond.ts';
import type { BytesResponse, Headers } from '../../request/exchange.ts';
import { isMutating } from '../../request/request-info.ts';
import { prepared, ruledObject } from '../../resources/custom-conversion.ts';
import { servedBytes, servedObject } from '../../resources/served-object.ts';
import type { ResourceRequest } from '../context.ts';
import { goType, metaApiVersion, partialOf } from './partial-metadata.ts';
import { columnsOf, type IncludeObject, tableRow } from './table.ts';

/** The answer that carries one stored object. */
export async function entryResponse(
  from: ResourceRequest,
  status: number,
  entry: Entry,
  headers: Headers = {},
): Promise<BytesResponse> {
  await prepared(from.kind, [entry]);
  const response = rendered(from, status, entry, headers);
  return isMutating(from.info.verb) ? { ...response, written: writtenBy(entry) } : response;
}

/** What a write has made, for those who ask later who it was. */
export const writtenBy = ({ name, revision }: Entry) => ({ name, revision });

function rendered(from: ResourceRequest, status: number, entry: Entry, headers: Headers): BytesResponse {
  const { kind, how } = from;
  switch (how.form) {
    case 'object':
      if (how.encoding === 'protobuf' && kind.conversion === undefined) {
        return protobufResponse(from, status, entry, headers);
      }
      return jsonBytesResponse(status, servedBytes(kind, entry), how, headers);
    case 'partial':
      if (how.partialList) {
        throw notAcceptable(
          `you requested PartialObjectMetadataList, but the requested object is not a list (${goType(from)})`,
        );
      }
      return valueResponse(status, partialOf(entry.object(), how), how, headers);
    case 'table':
      return valueResponse(status, tableOf(from, [entry], { resourceVersion: String(entry.revision) }), how, headers);
  }
}

/** The cached message with the name of its kind around it. */
function protobufResponse(from: ResourceRequest, status: number, entry: Entry, headers: Headers): BytesResponse {
  const { kind, registry } = from;
  const message = registry.watchCache.protobuf.of(entry);
  const start = envelopeStart(kind.apiVersion, kind.resource.kind, message.length);
  const body = Buffer.concat([start, message, ENVELOPE_END]);
  return { kind: 'bytes', status, headers: { 'content-type': mediaTypes.protobuf, ...headers }, body };
}

/** A Table in either version of `meta.k8s.io`. */
type AnyTable = Omit<Table, 'apiVersion'> & { readonly apiVersion: string };

export function tableOf(from: ResourceRequest, entries: readonly Entry[], metadata: Table['metadata']): AnyTable {
  const nowMs = from.registry.clock.now();
  const include = includeObject(from.query);
  const { strategy } = from.kind;
  return {
    kind: 'Table',
    apiVersion: metaApiVersion(from.how),
    metadata,
    columnDefinitions: columnsOf(strategy),
    rows: entries.map(
      (entry): TableRow =>
        tableRow(strategy, ruledObject(from.kind, entry), servedObject(from.kind, entry), include, nowMs, from.how),
    ),
  };
}

export function includeObject(query: URLSearchParams): IncludeObject {
  const value = query.get('includeObject');
  return value === 'None' || value === 'Object' ? value : 'Metadata';
}
