import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { formatHostPort } from '@wherry/formats';
import type { LostNodes } from './traffic.ts';

/**
 * A Service's first NodePort. As through a load balancer, a request enters at a node that is up: the first real one.
 * @param service `namespace/name`
 * @returns a function that gives the URL for the next request
 * @throws Error when the Service has no NodePort, or there is no node
 */
export async function nodePortUrl(client: ApiClient, service: string, lost: LostNodes): Promise<() => string> {
  const [namespace = '', name = ''] = service.split('/');
  const port = (await client.get(resources.services, name, { namespace })).spec?.ports?.[0]?.nodePort;
  if (port === undefined) {
    throw new Error(`Service ${service} has no node port: give it the type NodePort`);
  }
  const { items } = await client.list(resources.nodes, { labelSelector: 'type!=hollow' });
  const entries = items.flatMap(({ metadata, status }) => {
    const address = status?.addresses?.find(({ type }) => type === 'InternalIP')?.address;
    return address === undefined ? [] : { node: metadata?.name ?? '', url: `http://${formatHostPort(address, port)}/` };
  });
  const [first] = entries;
  if (first === undefined) {
    throw new Error(`There is no node by which to reach Service ${service}`);
  }
  return () => {
    const lostNow = lost();
    return (entries.find(({ node }) => !lostNow.has(node)) ?? first).url;
  };
}
