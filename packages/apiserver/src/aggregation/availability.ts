// The Available condition of an APIService, as far as its Service and EndpointSlices determine it.
// Upstream: k8s.io/kube-aggregator/pkg/controllers/status, AvailableConditionController.

import { type APIService, quote } from '@wherry/api';
import { DEFAULT_SERVICE_PORT, readyAddresses, type ServiceEndpoints } from '../proxying/service-endpoints.ts';

export interface Availability {
  readonly status: 'True' | 'False';
  readonly reason: string;
  readonly message: string;
}

export const locallyAvailable: Availability = {
  status: 'True',
  reason: 'Local',
  message: 'Local APIServices are always available',
};
export const passed: Availability = { status: 'True', reason: 'Passed', message: 'all checks passed' };

export function failedCheck(message: string): Availability {
  return { status: 'False', reason: 'FailedDiscoveryCheck', message };
}

/** @returns the failure; undefined when the Service looks fine and the discovery check decides */
export function checkService({ spec }: APIService, { service, slices }: ServiceEndpoints): Availability | undefined {
  const { namespace = '', name = '', port = DEFAULT_SERVICE_PORT } = spec?.service ?? {};
  const serviceText = `service/${name} in ${quote(namespace)}`;
  const unavailable = (reason: string, message: string): Availability => ({ status: 'False', reason, message });
  if (service === undefined) {
    return unavailable('ServiceNotFound', `${serviceText} is not present`);
  }
  if ((service.spec?.type ?? 'ClusterIP') !== 'ClusterIP') {
    return undefined;
  }
  const served = service.spec?.ports?.find((servicePort) => servicePort.port === port);
  if (served === undefined) {
    return unavailable('ServicePortError', `${serviceText} is not listening on port ${port}`);
  }
  if (slices.length === 0) {
    return unavailable('EndpointsNotFound', `cannot find endpointslices for ${serviceText}`);
  }
  const portName = served.name ?? '';
  if (readyAddresses(slices, portName).length > 0) {
    return undefined;
  }
  const slicesText = `endpointslices for ${serviceText}`;
  return unavailable('MissingEndpoints', `${slicesText} have no addresses with port name ${quote(portName)}`);
}
