import { notAcceptable } from '@wherry/api';
import type { Entry } from '../../cache/entry.ts';
import { mediaTypes } from '../../codecs/negotiate.ts';
import { ENVELOPE_END, envelopeStart } from '../../codecs/protobuf/encode.ts';
import { jsonBytesResponse, valueResponse } from '../../codecs/respond.ts';
import type { BytesResponse, Headers } from '../../request/exchange.ts';
import { isMutating } from '../../request/request-info.ts';
import { awaitConversion } from '../../resources/custom-conversion.ts';
import { servedBytes } from '../../resources/served-object.ts';
import type { RequestContext } from '../context.ts';
import { goType, partialOf } from './partial-metadata.ts';
import { tableOf } from './table.ts';

/** The response for one stored object. */
export async function entryResponse(
  context: RequestContext,
  status: number,
  entry: Entry,
  headers: Headers = {},
): Promise<BytesResponse> {
  await awaitConversion(context.kind, [entry]);
  const response = rendered(context, status, entry, headers);
  return isMutating(context.info.verb) ? { ...response, written: writtenBy(entry) } : response;
}

/** The name and revision of a write, for the audit event. */
export const writtenBy = ({ name, revision }: Entry) => ({ name, revision });

function rendered(context: RequestContext, status: number, entry: Entry, headers: Headers): BytesResponse {
  const { kind, representation } = context;
  switch (representation.form) {
    case 'object':
      if (representation.encoding === 'protobuf' && kind.conversion === undefined) {
        return protobufResponse(context, status, entry, headers);
      }
      return jsonBytesResponse(status, servedBytes(kind, entry), representation, headers);
    case 'partial':
      if (representation.partialList) {
        throw notAcceptable(
          `you requested PartialObjectMetadataList, but the requested object is not a list (${goType(context)})`,
        );
      }
      return valueResponse(status, partialOf(entry.object(), representation), representation, headers);
    case 'table': {
      const table = tableOf(context, [entry], { resourceVersion: String(entry.revision) });
      return valueResponse(status, table, representation, headers);
    }
  }
}

/** Wraps the cached message in its envelope. */
function protobufResponse(context: RequestContext, status: number, entry: Entry, headers: Headers): BytesResponse {
  const { kind, registry } = context;
  const message = registry.watchCache.protobuf.of(entry);
  const start = envelopeStart(kind.apiVersion, kind.resource.kind, message.length);
  const body = Buffer.concat([start, message, ENVELOPE_END]);
  return { kind: 'bytes', status, headers: { 'content-type': mediaTypes.protobuf, ...headers }, body };
}
