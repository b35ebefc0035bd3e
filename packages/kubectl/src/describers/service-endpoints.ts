import { type EndpointSlice, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { formatHostPort } from '@wherry/formats';

/** Further endpoints are only counted. */
const ENDPOINTS_SHOWN_MAX = 3;

export async function listSlices(
  client: ApiClient,
  namespace: string,
  service: string,
): Promise<readonly EndpointSlice[]> {
  const labelSelector = `kubernetes.io/service-name=${service}`;
  return (await client.list(resources.endpointslices, { namespace, labelSelector })).items;
}

/** The ready endpoints of a Service's port: the first few, and the number of others. */
export function endpointsText(slices: readonly EndpointSlice[], portName: string): string {
  if (slices.length === 0) {
    return '<none>';
  }
  const all = slices.flatMap(({ ports, endpoints }) => {
    const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
    const addresses = ready.map(({ addresses: [first = ''] }) => first);
    if (!ports?.length) {
      return addresses;
    }
    const port = ports.find(({ name = '' }) => name === portName)?.port;
    return port === undefined ? [] : addresses.map((address) => formatHostPort(address, port));
  });
  const more = all.length - ENDPOINTS_SHOWN_MAX;
  return all.slice(0, ENDPOINTS_SHOWN_MAX).join(',') + (more > 0 ? ` + ${more} more...` : '');
}
