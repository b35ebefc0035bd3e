import type { APIService, EndpointSlice, Service } from '@wherry/api';
import { expect, it } from 'vitest';
import { serverAddresses } from '../proxying/service-endpoints.ts';
import { checkService } from './availability.ts';

const apiService: APIService = {
  spec: { groupPriorityMinimum: 1, versionPriority: 1, service: { namespace: 'n', name: 's' } },
};
const service: Service = { spec: { ports: [{ name: 'https', port: 443 }] } };
const slice = (name: string, ready?: boolean): EndpointSlice => ({
  addressType: 'IPv4',
  endpoints: [{ addresses: ['10.0.0.1'], ...(ready !== undefined && { conditions: { ready } }) }],
  ports: [{ name, port: 8443 }],
});

it.each([
  ['ServiceNotFound', 'service/s in "n" is not present', { service: undefined, slices: [] }],
  ['ServicePortError', 'service/s in "n" is not listening on port 443', { service: { spec: {} }, slices: [] }],
  ['EndpointsNotFound', 'cannot find endpointslices for service/s in "n"', { service, slices: [] }],
  [
    'MissingEndpoints',
    'endpointslices for service/s in "n" have no addresses with port name "https"',
    { service, slices: [slice('https', false), slice('other')] },
  ],
])('%s', (reason, message, facts) => {
  expect(checkService(apiService, facts)).toEqual({ status: 'False', reason, message });
  expect(serverAddresses(443, facts)).toEqual([]);
});

it('resolves to ready endpoints, at the target port of the Service’s port', () => {
  const facts = { service, slices: [slice('https', false), slice('https')] };
  expect(checkService(apiService, facts)).toBeUndefined();
  expect(serverAddresses(443, facts)).toEqual([{ host: '10.0.0.1', port: 8443 }]);
});

it.each([
  ['10.96.0.7', [{ host: '10.96.0.7', port: 443 }]],
  ['None', []],
])('without aggregator routing, resolves to the cluster IP %s whatever the endpoints', (clusterIP, addresses) => {
  const facts = { service: { spec: { ...service.spec, clusterIP } }, slices: [slice('https')] };
  expect(serverAddresses(443, facts, true)).toEqual(addresses);
});

it('resolves to the name of an ExternalName Service', () => {
  const facts = { service: { spec: { type: 'ExternalName', externalName: 'api.example.com' } }, slices: [] };
  expect(checkService(apiService, facts)).toBeUndefined();
  expect(serverAddresses(443, facts)).toEqual([{ host: 'api.example.com', port: 443 }]);
});
