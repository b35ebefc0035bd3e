import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { formatHostPort } from '@wherry/formats';

/**
 * The URL of a Service's first NodePort on the first real node.
 * @param service `namespace/name`
 * @throws Error when the Service has no NodePort, or there is no node
 */
export async function nodePortUrl(client: ApiClient, service: string): Promise<string> {
  const [namespace = '', name = ''] = service.split('/');
  const port = (await client.get(resources.services, name, { namespace })).spec?.ports?.[0]?.nodePort;
  if (port === undefined) throw new Error(`Service ${service} has no node port: give it the type NodePort`);
  const { items } = await client.list(resources.nodes, { labelSelector: 'type!=hollow' });
  const address = items[0]?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
  if (address === undefined) throw new Error(`There is no node by which to reach Service ${service}`);
  return `http://${formatHostPort(address, port)}/`;
}
