// Whether an APIService can be reached, as far as the cluster's objects tell; in upstream's words.

import type { APIService } from '@wherry/api';
import type { ServiceFacts } from '../proxying/service-endpoints.ts';
import { defaultServicePort, readyAddresses } from '../proxying/service-endpoints.ts';

export interface Verdict {
  readonly status: 'True' | 'False';
  readonly reason: string;
  readonly message: string;
}

export const localVerdict: Verdict = {
  status: 'True',
  reason: 'Local',
  message: 'Local APIServices are always available',
};
export const passed: Verdict = { status: 'True', reason: 'Passed', message: 'all checks passed' };

export function failedCheck(message: string): Verdict {
  return { status: 'False', reason: 'FailedDiscoveryCheck', message };
}

/** @returns what is wrong; undefined when the server itself has to be asked */
export function missingParts({ spec }: APIService, { service, slices }: ServiceFacts): Verdict | undefined {
  const { namespace = '', name = '', port = defaultServicePort } = spec?.service ?? {};
  const called = `service/${name} in ${JSON.stringify(namespace)}`;
  const no = (reason: string, message: string): Verdict => ({ status: 'False', reason, message });
  if (service === undefined) return no('ServiceNotFound', `${called} is not present`);
  if ((service.spec?.type ?? 'ClusterIP') !== 'ClusterIP') return undefined;
  const served = service.spec?.ports?.find((one) => one.port === port);
  if (served === undefined) return no('ServicePortError', `${called} is not listening on port ${port}`);
  if (slices.length === 0) return no('EndpointsNotFound', `cannot find endpointslices for ${called}`);
  const portName = served.name ?? '';
  if (readyAddresses(slices, portName).length > 0) return undefined;
  const about = `endpointslices for ${called}`;
  return no('MissingEndpoints', `${about} have no addresses with port name ${JSON.stringify(portName)}`);
}
