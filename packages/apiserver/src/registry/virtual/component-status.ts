import { type ComponentStatus, notFound } from '@wherry/api';
import { strategyFor } from '@wherry/kinds';
import { valueResponse } from '../../codecs/respond.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import type { RequestContext } from '../context.ts';
import { includeObject } from '../responses/object-response.ts';
import { metaApiVersion, partialOf } from '../responses/partial-metadata.ts';
import { columnsOf, tableRow } from '../responses/table.ts';

/** Probes a component's health; the message is its response or the error. */
export type ComponentProbe = () => Promise<{ readonly healthy: boolean; readonly message: string }>;
export type ComponentProbes = ReadonlyMap<string, ComponentProbe>;

/** Serves get and list of componentstatuses by probing the components; nothing is stored. */
export async function componentStatuses(context: RequestContext, probes: ComponentProbes): Promise<ApiResponse> {
  const { info, representation } = context;
  if (info.verb === 'get') {
    const probe = probes.get(info.name);
    if (probe === undefined) {
      // Upstream uses the singular in this error.
      throw notFound({ group: '', resource: 'componentstatus' }, info.name);
    }
    return respond(context, [await probeStatus(info.name, probe)], true);
  }
  const items = await Promise.all([...probes].map(([name, probe]) => probeStatus(name, probe)));
  return representation.form === 'object'
    ? valueResponse(200, { kind: 'ComponentStatusList', apiVersion: 'v1', metadata: {}, items }, representation)
    : respond(context, items, false);
}

function respond(context: RequestContext, items: readonly ComponentStatus[], single: boolean): ApiResponse {
  const { representation } = context;
  if (representation.form === 'table') {
    const strategy = strategyFor(context.kind.resource);
    const nowMs = context.registry.clock.now();
    const include = includeObject(context.query);
    return valueResponse(
      200,
      {
        kind: 'Table',
        apiVersion: metaApiVersion(representation),
        metadata: {},
        columnDefinitions: columnsOf(strategy),
        rows: items.map((item) => tableRow(strategy, item, item, include, nowMs, representation)),
      },
      representation,
    );
  }
  const partial = representation.form === 'partial';
  const objects = partial ? items.map((item) => partialOf(item, representation)) : items;
  const [first] = objects;
  if (single && first !== undefined) {
    return valueResponse(200, first, representation);
  }
  return valueResponse(
    200,
    { kind: 'PartialObjectMetadataList', apiVersion: metaApiVersion(representation), metadata: {}, items: objects },
    representation,
  );
}

async function probeStatus(name: string, probe: ComponentProbe): Promise<ComponentStatus> {
  const { healthy, message } = await probe();
  return {
    kind: 'ComponentStatus',
    apiVersion: 'v1',
    metadata: { name },
    conditions: [
      healthy
        ? { type: 'Healthy', status: 'True', message }
        : { type: 'Healthy', status: 'Unknown', message: '', error: message },
    ],
  };
}
