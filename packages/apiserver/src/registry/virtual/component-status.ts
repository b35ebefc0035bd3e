import { type ComponentStatus, notFound } from '@wherry/api';
import { valueResponse } from '../../codecs/respond.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import type { RequestContext } from '../context.ts';
import { metaApiVersion, partialOf } from '../responses/partial-metadata.ts';
import { table } from '../responses/table.ts';

/** Probes a component's health; the message is its response or the error. */
export type ComponentProbe = () => Promise<{ readonly healthy: boolean; readonly message: string }>;
export type ComponentProbes = ReadonlyMap<string, ComponentProbe>;

/** Serves get and list of componentstatuses by probing the components; nothing is stored. */
export async function componentStatuses(context: RequestContext, probes: ComponentProbes): Promise<ApiResponse> {
  const { info, representation } = context;
  const asTable = (items: readonly ComponentStatus[]): ApiResponse => {
    const rows = items.map((object) => ({ object }));
    return valueResponse(200, table(context, context.kind.strategy, rows, {}), representation);
  };
  if (info.verb === 'get') {
    const probe = probes.get(info.name);
    if (probe === undefined) {
      // Upstream uses the singular in this error.
      throw notFound({ group: '', resource: 'componentstatus' }, info.name);
    }
    const item = await probeStatus(info.name, probe);
    if (representation.form === 'table') {
      return asTable([item]);
    }
    return valueResponse(
      200,
      representation.form === 'partial' ? partialOf(item, representation) : item,
      representation,
    );
  }
  const items = await Promise.all([...probes].map(([name, probe]) => probeStatus(name, probe)));
  if (representation.form === 'table') {
    return asTable(items);
  }
  if (representation.form === 'object') {
    return valueResponse(200, { kind: 'ComponentStatusList', apiVersion: 'v1', metadata: {}, items }, representation);
  }
  const head = { kind: 'PartialObjectMetadataList', apiVersion: metaApiVersion(representation), metadata: {} };
  return valueResponse(200, { ...head, items: items.map((item) => partialOf(item, representation)) }, representation);
}

async function probeStatus(name: string, probe: ComponentProbe): Promise<ComponentStatus> {
  const { healthy, message } = await probe();
  return {
    kind: 'ComponentStatus',
    apiVersion: 'v1',
    metadata: { name },
    conditions: [
      {
        type: 'Healthy',
        status: healthy ? 'True' : 'False',
        ...(healthy || !name.startsWith('etcd') ? { message } : { error: message }),
      },
    ],
  };
}
