import {
  badRequest,
  type EndpointSlice,
  notFound,
  type Pod,
  resources,
  type Service,
  serviceUnavailable,
} from '@wherry/api';
import type { ProxyTarget } from '../../proxying/http-proxy.ts';
import { podOf } from '../../proxying/pod-tunnel.ts';
import { serviceEndpoints } from '../../proxying/service-endpoints.ts';
import type { RequestContext } from '../context.ts';

/** Resolves the backend of `pods/<scheme:name:port>/proxy` or `services/<scheme:name:port>/proxy`. */
export async function proxyTarget(context: RequestContext): Promise<ProxyTarget> {
  const { scheme, name, port } = splitName(context.info.name);
  const { reader } = context.registry;
  const { namespace } = context.info;
  if (context.info.resource === 'pods') {
    const pod = await reader.readFresh(resources.pods, namespace, name);
    if (pod === undefined) {
      throw notFound(resources.pods, name);
    }
    return podTarget(pod, port, scheme);
  }
  const service = await reader.readFresh(resources.services, namespace, name);
  if (service === undefined) {
    throw notFound(resources.services, name);
  }
  const { slices } = serviceEndpoints(reader, namespace, name);
  const candidates = serviceTargets(service, slices, port, scheme);
  const first = candidates.length === 0 ? 0 : context.registry.random.integer(candidates.length);
  const isPodAddress = ({ host, pod }: ProxyTarget): boolean => {
    if (pod?.namespace !== namespace) return false;
    const { podIP, podIPs = [] } = reader.read(resources.pods, namespace, pod.name)?.status ?? {};
    return host === podIP || podIPs.some(({ ip }) => ip === host);
  };
  // Only pods of the namespace qualify. Otherwise, write access to EndpointSlices would allow reaching any address.
  const chosen = [...candidates.slice(first), ...candidates.slice(0, first)].find(isPodAddress);
  if (chosen === undefined) {
    throw serviceUnavailable(`no endpoints available for service ${JSON.stringify(name)}`);
  }
  return chosen;
}

/** `name`, `name:port` or `scheme:name:port`. */
export function splitName(text: string): { scheme: string; name: string; port: string } {
  const parts = text.split(':');
  if (parts.length === 3) {
    return { scheme: parts[0] ?? '', name: parts[1] ?? '', port: parts[2] ?? '' };
  }
  return { scheme: '', name: parts[0] ?? '', port: parts[1] ?? '' };
}

function podTarget(pod: Pod, port: string, scheme: string): ProxyTarget {
  const host = pod.status?.podIP ?? '';
  if (host === '') {
    throw badRequest('address not allowed');
  }
  const named = pod.spec?.containers
    .flatMap(({ ports = [] }) => ports)
    .find(({ name }) => name === port && port !== '');
  const first = pod.spec?.containers.flatMap(({ ports = [] }) => ports)[0];
  const number = named?.containerPort ?? (port === '' ? (first?.containerPort ?? 80) : Number(port));
  if (!Number.isInteger(number)) {
    throw badRequest(`no port ${JSON.stringify(port)} found on pod`);
  }
  const { namespace = '', name = '' } = pod.metadata ?? {};
  return { host, port: number, pod: { namespace, name }, secure: scheme === 'https' };
}

function serviceTargets(
  service: Service,
  slices: readonly EndpointSlice[],
  port: string,
  scheme: string,
): readonly ProxyTarget[] {
  const ports = service.spec?.ports ?? [];
  const servicePort = port === '' ? ports[0] : ports.find((item) => item.name === port || String(item.port) === port);
  if (servicePort === undefined) {
    throw serviceUnavailable(
      `no service port ${JSON.stringify(port)} found for service ${JSON.stringify(service.metadata?.name ?? '')}`,
    );
  }
  const candidates: ProxyTarget[] = [];
  for (const slice of slices) {
    const number = slice.ports?.find((item) => (item.name ?? '') === (servicePort.name ?? ''))?.port;
    for (const endpoint of number === undefined ? [] : (slice.endpoints ?? [])) {
      const host = endpoint.addresses[0];
      if (host !== undefined && number !== undefined && endpoint.conditions?.ready !== false) {
        candidates.push({ host, port: number, pod: podOf(endpoint), secure: scheme === 'https' });
      }
    }
  }
  return candidates;
}
