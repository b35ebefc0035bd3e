import { type EndpointSlice, primarySlices, type Service } from '@wherry/api';
import { formatHostPort } from '@wherry/formats';
import type { Backend } from './target.ts';

export type Destination =
  /** Origins such as `http://10.244.1.5:8080`. */
  | { readonly kind: 'endpoints'; readonly origins: readonly string[] }
  | { readonly kind: 'unavailable'; readonly why: string };

/** The endpoints of a backend: the ready ones or, if there are none, those that still serve while terminating. */
export function destinationOf(
  { namespace, service: name, port }: Backend,
  service: Service | undefined,
  slices: readonly EndpointSlice[],
): Destination {
  const unavailable = (why: string): Destination => ({
    kind: 'unavailable',
    why: `service ${namespace}/${name} ${why}`,
  });
  if (service === undefined) {
    return unavailable('does not exist');
  }
  if (service.spec?.type === 'ExternalName') {
    return unavailable('is an ExternalName, which is not supported');
  }
  const servicePort = service.spec?.ports?.find((entry) => entry.port === port || entry.name === port);
  if (servicePort === undefined) {
    return unavailable(`has no port ${port}`);
  }
  const scheme = servicePort.appProtocol?.toLowerCase() === 'https' ? 'https' : 'http';
  const found = primarySlices(service, slices).flatMap((slice) => {
    const number = slice.ports?.find((entry) => (entry.name ?? '') === (servicePort.name ?? ''))?.port;
    if (number === undefined || slice.addressType === 'FQDN') {
      return [];
    }
    return (slice.endpoints ?? []).flatMap(({ addresses, conditions }) => {
      const [address] = addresses;
      if (address === undefined) {
        return [];
      }
      const origin = `${scheme}://${formatHostPort(address, number)}`;
      return [{ origin, isReady: conditions?.ready !== false, serves: conditions?.serving === true }];
    });
  });
  const ready = found.filter(({ isReady }) => isReady);
  const chosen = ready.length > 0 ? ready : found.filter(({ serves }) => serves);
  if (chosen.length === 0) {
    return unavailable('has no endpoints');
  }
  return { kind: 'endpoints', origins: [...new Set(chosen.map(({ origin }) => origin))] };
}
