// Resolves a webhook's clientConfig to a URL and to the endpoints behind it.

import type { WebhookClientConfig } from '@wherry/api';
import { hostWithoutBrackets } from '@wherry/formats';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { Destination } from '../proxying/outbound.ts';
import { DEFAULT_SERVICE_PORT, serverAddresses, serviceEndpoints } from '../proxying/service-endpoints.ts';

export interface WebhookAddress {
  /** `https://hooks.default.svc:443`, as upstream writes it. */
  readonly origin: string;
  readonly path: string;
  /** The name that the certificate must have. */
  readonly host: string;
  readonly port: number;
  /** Undefined for a webhook configured by URL. */
  readonly service: { readonly namespace: string; readonly name: string } | undefined;
}

/** @throws Error when the configuration has neither a Service nor a URL */
export function addressOf({ url, service }: WebhookClientConfig): WebhookAddress {
  if (service !== undefined) {
    const { namespace, name, path = '/', port = DEFAULT_SERVICE_PORT } = service;
    const host = `${name}.${namespace}.svc`;
    return { origin: `https://${host}:${port}`, path: cleanPath(path), host, port, service: { namespace, name } };
  }
  if (url === undefined) {
    throw new Error('webhook configuration must have either service or URL');
  }
  const { origin, pathname, hostname, port } = new URL(url);
  const host = hostWithoutBrackets(hostname);
  return { origin, path: cleanPath(pathname), host, port: Number(port || DEFAULT_SERVICE_PORT), service: undefined };
}

/**
 * Drops empty segments, as `NewRequest` of client-go does. controller-runtime's envtest registers `https://host//path`,
 * which its own server would answer with a redirect.
 */
export const cleanPath = (path: string): string => `/${path.split('/').filter(Boolean).join('/')}`;

/**
 * The addresses that may be called.
 * @throws Error, with upstream's message, when there are none
 */
export function serversOf(
  { host, port, service }: WebhookAddress,
  reader: ObjectReader,
  usesClusterIp = false,
): readonly Destination[] {
  if (service === undefined) {
    return [{ host, port }];
  }
  const quotedName = JSON.stringify(service.name);
  const endpoints = serviceEndpoints(reader, service.namespace, service.name);
  if (endpoints.service === undefined) {
    throw new Error(`service ${quotedName} not found`);
  }
  const { type, clusterIP, ports = [] } = endpoints.service.spec ?? {};
  if (usesClusterIp && clusterIP === 'None') {
    throw new Error('cannot route to service with ClusterIP "None"');
  }
  if (type !== 'ExternalName' && !ports.some((servicePort) => servicePort.port === port)) {
    throw new Error(`no service port ${port} found for service ${quotedName}`);
  }
  const servers = serverAddresses(port, endpoints, usesClusterIp);
  if (servers.length === 0) {
    throw new Error(`no endpoints available for service ${quotedName}`);
  }
  return servers;
}
