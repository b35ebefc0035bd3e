// Where a webhook is: what its clientConfig says, and which servers stand behind that now.

import type { WebhookClientConfig } from '@wherry/api';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { Destination } from '../proxying/dialer.ts';
import { defaultServicePort, serverAddresses, serviceFacts } from '../proxying/service-endpoints.ts';

export interface Place {
  /** `https://hooks.default.svc:443`, as upstream writes it. */
  readonly origin: string;
  readonly path: string;
  /** What the certificate must say. */
  readonly host: string;
  readonly port: number;
  /** Undefined: `host` is an address or in the DNS. */
  readonly service: { readonly namespace: string; readonly name: string } | undefined;
}

/** @throws Error for a configuration that nobody has validated */
export function placeOf({ url, service }: WebhookClientConfig): Place {
  if (service !== undefined) {
    const { namespace, name, path = '/', port = defaultServicePort } = service;
    const host = `${name}.${namespace}.svc`;
    return { origin: `https://${host}:${port}`, path, host, port, service: { namespace, name } };
  }
  if (url === undefined) throw new Error('webhook configuration must have either service or URL');
  const { origin, pathname, hostname, port } = new URL(url);
  const host = hostname.replace(/^\[(.*)\]$/, '$1');
  return { origin, path: pathname, host, port: Number(port || defaultServicePort), service: undefined };
}

/**
 * The servers that may be asked, all equally good; endpoints, not the cluster IP, as for other servers' APIs.
 * @throws Error in upstream's words when there are none
 */
export function serversOf({ host, port, service }: Place, reader: ObjectReader): readonly Destination[] {
  if (service === undefined) return [{ host, port }];
  const named = JSON.stringify(service.name);
  const facts = serviceFacts(reader, service.namespace, service.name);
  if (facts.service === undefined) throw new Error(`service ${named} not found`);
  const { type, ports = [] } = facts.service.spec ?? {};
  if (type !== 'ExternalName' && !ports.some((one) => one.port === port)) {
    throw new Error(`no service port ${port} found for service ${named}`);
  }
  const servers = serverAddresses(port, facts);
  if (servers.length === 0) throw new Error(`no endpoints available for service ${named}`);
  return servers;
}
