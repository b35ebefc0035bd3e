import type { EndpointSlice } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { createErrors, row, testContext, updateErrors } from '../testing/validation-cases.ts';
import { endpointSliceStrategy } from './endpoint-slice.ts';

function slice(change: Partial<EndpointSlice> = {}): EndpointSlice {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: 'web-abc', namespace: 'default' },
    addressType: 'IPv4',
    endpoints: [{ addresses: ['10.0.0.1'], nodeName: 'node-1', conditions: { ready: true } }],
    ports: [{ name: 'http', port: 80, protocol: 'TCP' }],
    ...change,
  };
}

describe('an EndpointSlice', () => {
  const cases: readonly (readonly [string, Partial<EndpointSlice>, readonly string[]])[] = [
    ['an address', {}, []],
    ['names', { addressType: 'FQDN', endpoints: [{ addresses: ['a.example'] }] }, []],
    [
      'an unknown type',
      { addressType: 'IPv5' },
      ['addressType: Unsupported value: "IPv5": supported values: "FQDN", "IPv4", "IPv6"'],
    ],
    ['no address', { endpoints: [{ addresses: [] }] }, ['endpoints[0].addresses: Required value']],
    [
      'no address at all',
      { endpoints: [{ addresses: ['x'] }] },
      ['endpoints[0].addresses[0]: Invalid value: "x": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'],
    ],
    [
      'too many hints',
      {
        endpoints: [{ addresses: ['10.0.0.1'], hints: { forNodes: Array.from({ length: 9 }, () => ({ name: 'a' })) } }],
      },
      ['endpoints[0].hints.forNodes: Too many: 9: must have at most 8 items'],
    ],
    [
      'an address of the other family',
      { endpoints: [{ addresses: ['fd00::1'] }] },
      ['endpoints[0].addresses: Invalid value: "fd00::1": must be an IPv4 address'],
    ],
    ['one port twice', { ports: [{ port: 80 }, { port: 81 }] }, ['ports[1].name: Duplicate value: ""']],
    [
      'an unknown protocol',
      { ports: [{ port: 80, protocol: 'ICMP' }] },
      ['ports[0].protocol: Unsupported value: "ICMP": supported values: "SCTP", "TCP", "UDP"'],
    ],
    [
      'one zone twice',
      { endpoints: [{ addresses: ['10.0.0.1'], hints: { forZones: [{ name: 'a' }, { name: 'a' }] } }] },
      ['endpoints[0].hints.forZones[1].name: Duplicate value: "a"'],
    ],
  ];
  it.each(cases)('with %s', (_name, change, expectedErrors) => {
    expect(createErrors(endpointSliceStrategy, slice(change))).toEqual(expectedErrors);
  });

  it('has an immutable address type', () => {
    expect(updateErrors(endpointSliceStrategy, slice(), slice({ addressType: 'FQDN', endpoints: [] }))).toEqual([
      'addressType: Invalid value: null: field is immutable',
    ]);
  });

  it('increments its generation when its labels change', () => {
    const old = slice();
    const next = { ...old, metadata: { ...old.metadata, labels: { 'kubernetes.io/service-name': 'web' } } };
    const generationOf = (object: EndpointSlice) =>
      endpointSliceStrategy.prepareForUpdate(object, old, testContext).metadata?.generation;
    expect(generationOf(next)).toBe(1);
    expect(generationOf(old)).toBeUndefined();
  });

  it('shows up to three addresses', () => {
    const endpoints = [1, 2, 3, 4].map((n) => ({ addresses: [`10.0.0.${n}`] }));
    expect(row(endpointSliceStrategy, slice({ endpoints, ports: [] }))).toMatchObject({
      AddressType: 'IPv4',
      Ports: '<unset>',
      Endpoints: '10.0.0.1,10.0.0.2,10.0.0.3 + 1 more...',
    });
  });
});
