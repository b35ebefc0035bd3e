import { badRequest, type Pod, quote, resources, type Service, type Stored, serviceUnavailable } from '@wherry/api';
import type { Destination } from '../../proxying/outbound.ts';
import { proxyableIp } from '../../proxying/proxyable.ts';
import { readyAddresses, serviceEndpoints } from '../../proxying/service-endpoints.ts';
import type { RequestInfo } from '../../request/request-info.ts';
import type { RequestContext } from '../context.ts';

export interface ProxyTarget extends Destination {
  readonly secure: boolean;
  /** A kubelet, which requires the API server's client certificate. */
  readonly kubelet?: true;
}

/** Resolves the backend of `pods/<scheme:name:port>/proxy` or `services/<scheme:name:port>/proxy`. */
export async function proxyTarget(context: RequestContext): Promise<ProxyTarget> {
  const { scheme, name, port } = splitName(context.info);
  const { reader } = context.registry;
  const { namespace } = context.info;
  const secure = scheme === 'https';
  if (context.info.resource === 'pods') {
    return { ...podAddress(await reader.readExisting(resources.pods, namespace, name), port), secure };
  }
  const service = await reader.readExisting(resources.services, namespace, name);
  const { slices } = serviceEndpoints(reader, namespace, name);
  const candidates = readyAddresses(slices, portNameOf(service, port));
  const first = candidates.length === 0 ? 0 : context.registry.random.integer(candidates.length);
  const isPodAddress = ({ host, pod }: Destination): boolean => {
    if (pod?.namespace !== namespace) {
      return false;
    }
    const { podIP, podIPs = [] } = reader.read(resources.pods, namespace, pod.name)?.status ?? {};
    return host === podIP || podIPs.some(({ ip }) => ip === host);
  };
  // Only pods of the namespace qualify. Otherwise, write access to EndpointSlices would allow reaching any address.
  const chosen = [...candidates.slice(first), ...candidates.slice(0, first)].find(isPodAddress);
  if (chosen === undefined) {
    throw serviceUnavailable(`no endpoints available for service ${quote(name)}`);
  }
  return { ...chosen, host: proxyableIp(chosen.host), secure };
}

/**
 * `name`, `name:port` or `scheme:name:port`.
 * @throws StatusError BadRequest
 */
export function splitName({ resource, name: text }: RequestInfo): { scheme: string; name: string; port: string } {
  // The part before the first colon is a scheme only if another colon follows.
  const [, scheme = '', name, port = ''] = /^(?:(https?|):(?=.*:))?([^:]+)(?::([^:]*))?$/s.exec(text) ?? [];
  if (name === undefined) {
    throw badRequest(`invalid ${resource.slice(0, -1)} request ${quote(text)}`);
  }
  return { scheme, name, port };
}

function podAddress(pod: Stored<Pod>, port: string): Destination {
  const host = proxyableIp(pod.status?.podIP ?? '');
  const ports = (pod.spec?.containers ?? []).flatMap((container) => container.ports ?? []);
  const named = ports.find(({ name }) => name === port && port !== '');
  const number = named?.containerPort ?? (port === '' ? (ports[0]?.containerPort ?? 80) : Number(port));
  if (!Number.isInteger(number)) {
    throw badRequest(`no port ${quote(port)} found on pod`);
  }
  const { namespace = '', name } = pod.metadata;
  return { host, port: number, pod: { namespace, name } };
}

function portNameOf({ metadata, spec }: Stored<Service>, port: string): string {
  const found = spec?.ports?.find((item) => port === '' || item.name === port || String(item.port) === port);
  if (found !== undefined) {
    return found.name ?? '';
  }
  throw serviceUnavailable(`no service port ${quote(port)} found for service ${quote(metadata.name)}`);
}
