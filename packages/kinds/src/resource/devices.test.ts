import type {
  DeviceClass,
  DeviceRequest,
  DeviceTaintRule,
  ResourceClaim,
  ResourceClaimStatus,
  ResourceSliceSpec,
} from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { created, createErrors, received, row, subresourceErrors, updateErrors } from '../testing/validation-cases.ts';
import {
  deviceClassStrategy,
  deviceTaintRuleStrategy,
  resourceClaimStrategy,
  resourceSliceStrategy,
} from './strategy.ts';

const apiVersion = 'resource.k8s.io/v1';
const metadata = { name: 'x', namespace: 'default' };
const exactly = { deviceClassName: 'gpu.example.com' };
const gpu: DeviceRequest = { name: 'gpu', exactly };

const claim = (devices: ResourceClaim['spec']['devices'], status?: ResourceClaimStatus): ResourceClaim => ({
  apiVersion,
  kind: 'ResourceClaim',
  metadata,
  spec: devices === undefined ? {} : { devices },
  ...(status === undefined ? {} : { status }),
});

describe('a ResourceClaim', () => {
  const request = 'spec.devices.requests[0]';
  const reference =
    "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'";
  const cases: readonly (readonly [string, ResourceClaim['spec']['devices'], readonly string[]])[] = [
    ['nothing', undefined, []],
    ['a device', { requests: [gpu] }, []],
    [
      'no way to ask',
      { requests: [{ name: 'gpu' }] },
      [`${request}: Required value: exactly one of \`exactly\` or \`firstAvailable\` is required`],
    ],
    [
      'a name twice',
      { requests: [gpu, gpu] },
      [
        'spec.devices.requests[1]: Duplicate value: {"name":"gpu","exactly":{"deviceClassName":"gpu.example.com","allocationMode":"ExactCount","count":1}}',
      ],
    ],
    [
      'a bad count',
      { requests: [{ name: 'gpu', exactly: { ...exactly, allocationMode: 'All', count: 2 } }] },
      [`${request}.exactly.count: Invalid value: 2: must not be specified when allocationMode is 'All'`],
    ],
    [
      'an unknown mode and no class',
      { requests: [{ name: 'gpu', exactly: { deviceClassName: '', allocationMode: 'Some' } }] },
      [
        `${request}.exactly.deviceClassName: Required value`,
        `${request}.exactly.allocationMode: Unsupported value: "Some": supported values: "All", "ExactCount"`,
      ],
    ],
    [
      'alternatives',
      {
        requests: [
          {
            name: 'gpu',
            firstAvailable: [
              { name: 'big', ...exactly },
              { name: 'small', ...exactly },
            ],
          },
        ],
        constraints: [{ requests: ['gpu/big', 'gpu/huge', 'a/b/c'], matchAttribute: 'example.com/numa' }],
      },
      [
        `spec.devices.constraints[0].requests[1]: Invalid value: "gpu/huge": ${reference}`,
        `spec.devices.constraints[0].requests[2]: Invalid value: "a/b/c": ${reference}`,
      ],
    ],
    [
      'a constraint on a name without a domain',
      { requests: [gpu], constraints: [{ matchAttribute: 'numa' }] },
      [
        'spec.devices.constraints[0].matchAttribute: Invalid value: "numa": a fully qualified name must be a domain and a name separated by a slash',
      ],
    ],
    [
      'a configuration without opaque',
      { requests: [gpu], config: [{}] },
      ['spec.devices.config[0].opaque: Required value'],
    ],
    [
      'a toleration with a value for any value',
      { requests: [{ name: 'gpu', exactly: { ...exactly, tolerations: [{ operator: 'Exists', value: 'a' }] } }] },
      [`${request}.exactly.tolerations[0].value: Invalid value: "a": must be empty for operator \`Exists\``],
    ],
    [
      'too many requests',
      { requests: Array.from({ length: 33 }, () => gpu) },
      ['spec.devices.requests: Too many: 33: must have at most 32 items'],
    ],
  ];
  it.each(cases)('for %s', (_name, devices, expectedErrors) => {
    expect(createErrors(resourceClaimStrategy, claim(devices))).toEqual(expectedErrors);
  });

  it('has an immutable spec', () => {
    const old = received(claim({ requests: [gpu] }));
    expect(updateErrors(resourceClaimStrategy, old, claim({ requests: [gpu] }))).toEqual([]);
    expect(updateErrors(resourceClaimStrategy, old, claim(undefined))[0]).toMatch(/^spec: .*field is immutable$/);
  });

  const device = { driver: 'gpu.example.com', pool: 'node-1', device: 'gpu-0' };
  const allocation = { devices: { results: [{ request: 'gpu', ...device }] } };
  const user = { resource: 'pods', name: 'p', uid: 'u-1' };
  const statuses: readonly (readonly [string, ResourceClaimStatus, readonly string[]])[] = [
    ['a device and a user', { allocation, reservedFor: [user], devices: [{ ...device }] }, []],
    [
      'a user of nothing',
      { reservedFor: [user, user] },
      [
        'status.reservedFor[1]: Duplicate value: "u-1"',
        'status.reservedFor: Forbidden: may not be specified when `allocated` is not set',
      ],
    ],
    [
      'news of a device that it does not have',
      { allocation, devices: [{ ...device, device: 'gpu-1' }] },
      ['status.devices[0]: Invalid value: "gpu.example.com/node-1/gpu-1": must be an allocated device in the claim'],
    ],
    [
      'a device for another request',
      { allocation: { devices: { results: [{ request: 'cpu', ...device }] } } },
      [`status.allocation.devices.results[0].request: Invalid value: "cpu": ${reference}`],
    ],
  ];
  it.each(statuses)('has %s', (_name, status, expectedErrors) => {
    const old = received(claim({ requests: [gpu] }));
    expect(subresourceErrors(resourceClaimStrategy, 'status', old, { ...old, status })).toEqual(expectedErrors);
  });

  it('loses the status of its devices when it is deallocated', () => {
    const old = received(claim({ requests: [gpu] }, { allocation, devices: [device] }));
    expect(subresourceErrors(resourceClaimStrategy, 'status', old, { ...old, status: { devices: [device] } })).toEqual(
      [],
    );
  });

  it('keeps its allocation, and gets no new consumers while it is being deleted', () => {
    const old = received(claim({ requests: [gpu] }, { allocation, reservedFor: [user] }));
    const moved = { devices: { results: [{ request: 'gpu', ...device, device: 'gpu-2' }] } };
    expect(subresourceErrors(resourceClaimStrategy, 'status', old, { ...old, status: { allocation: moved } })).toEqual([
      expect.stringMatching(/^status.allocation: .*field is immutable$/),
    ]);
    const going = { ...old, metadata: { ...old.metadata, deletionTimestamp: '2026-01-02T03:04:05Z' } };
    const status = { allocation, reservedFor: [user, { ...user, uid: 'u-2' }] };
    expect(subresourceErrors(resourceClaimStrategy, 'status', going, { ...going, status })).toEqual([
      'status.reservedFor: Forbidden: new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set',
    ]);
    expect(row(resourceClaimStrategy, going)).toMatchObject({ State: 'deleted,allocated,reserved' });
  });
});

describe('a ResourceSlice', () => {
  const pool = { name: 'node-1', generation: 1, resourceSliceCount: 1 };
  const good: ResourceSliceSpec = { driver: 'gpu.example.com', nodeName: 'node-1', pool };
  const rule = 'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required';
  const at = 'spec.devices[0]';
  const counters = { lanes: { value: '4' } };
  const numbered = <T>(length: number, rest: T) =>
    Array.from({ length }, (_, index) => ({ name: `n${index}`, ...rest }));
  const cases: readonly (readonly [string, Partial<ResourceSliceSpec>, readonly string[]])[] = [
    ['nothing', {}, []],
    [
      'a device',
      { devices: [{ name: 'gpu-0', attributes: { model: { string: 'a' }, 'b.c/d': { version: '1.0.0' } } }] },
      [],
    ],
    [
      'counters beside devices',
      { sharedCounters: numbered(1, { counters }), devices: numbered(1, {}) },
      ['spec: Invalid value: "": only one of `sharedCounters` or `devices` is allowed'],
    ],
    [
      'nine sets of counters',
      { sharedCounters: numbered(9, { counters }) },
      ['spec.sharedCounters: Too many: 9: must have at most 8 items'],
    ],
    [
      '70 devices that consume counters',
      { devices: numbered(70, { consumesCounters: [{ counterSet: 'bus', counters }] }) },
      ['spec.devices: Too many: 70: must have at most 64 items'],
    ],
    [
      'two places',
      { allNodes: true },
      [`spec: Invalid value: "{\`nodeName\`, \`allNodes\`}": ${rule}, but multiple fields are set`],
    ],
    [
      'a bad pool',
      { pool: { name: '', generation: -1, resourceSliceCount: 0 } },
      [
        'spec.pool.name: Required value',
        'spec.pool.resourceSliceCount: Invalid value: 0: must be greater than zero',
        'spec.pool.generation: Invalid value: -1: must be greater than or equal to zero',
      ],
    ],
    [
      'odd attributes',
      { devices: [{ name: 'gpu-0', attributes: { a: {}, b: { version: '1' }, '/c': { bool: true } } }] },
      [
        `${at}.attributes[b].version: Invalid value: "1": must be a string compatible with semver.org spec 2.0.0`,
        `${at}.attributes: Invalid value: "": the domain must not be empty`,
        expect.stringContaining(`${at}.attributes[a]: Invalid value: "": must specify one of: `),
      ],
    ],
    [
      'a device with a place of its own',
      { devices: [{ name: 'gpu-0', nodeName: 'node-1' }] },
      [
        `${at}: Invalid value: null: \`nodeName\`, \`nodeSelector\` and \`allNodes\` can only be set if \`perDeviceNodeSelection\` is set to true in the ResourceSlice spec`,
      ],
    ],
    [
      'half of the binding conditions',
      { devices: [{ name: 'gpu-0', bindingConditions: ['Ready'] }] },
      [
        `${at}.bindingFailureConditions: Invalid value: []: bindingFailureConditions are required to use bindingConditions`,
      ],
    ],
    [
      'shares that do not add up',
      {
        devices: [
          {
            name: 'gpu-0',
            allowMultipleAllocations: true,
            capacity: {
              memory: {
                value: '10Gi',
                requestPolicy: { default: '3Gi', validRange: { min: '2Gi', max: '12Gi', step: '2Gi' } },
              },
            },
          },
        ],
      },
      [
        `${at}.capacity[memory].requestPolicy.validRange.max: Invalid value: "12Gi": max is larger than capacity value: 10Gi`,
        `${at}.capacity[memory].requestPolicy.validRange.step: Invalid value: "3Gi": value is not a multiple of a given step (2Gi) from (2Gi)`,
      ],
    ],
  ];
  it.each(cases)('with %s', (_name, change, expectedErrors) => {
    const slice = { apiVersion, kind: 'ResourceSlice', metadata: { name: 'x' }, spec: { ...good, ...change } };
    expect(createErrors(resourceSliceStrategy, slice)).toEqual(expectedErrors);
  });
});

it('a DeviceClass needs a valid extended resource name', () => {
  const deviceClass = (extendedResourceName: string): DeviceClass => ({
    apiVersion,
    kind: 'DeviceClass',
    metadata: { name: 'gpu' },
    spec: { selectors: [{ cel: { expression: 'true' } }], extendedResourceName },
  });
  expect(createErrors(deviceClassStrategy, deviceClass('example.com/gpu'))).toEqual([]);
  expect(createErrors(deviceClassStrategy, deviceClass('cpu'))).toEqual([
    `spec.extendedResourceName: Invalid value: "cpu": a name must be a domain-prefixed path, such as 'example.com/my-prop'`,
  ]);
});

it('a taint of devices has a key, an effect and the time when it was added', () => {
  const rule = (taint: DeviceTaintRule['spec']['taint'], device = 'gpu-0'): DeviceTaintRule => ({
    apiVersion: 'resource.k8s.io/v1alpha3',
    kind: 'DeviceTaintRule',
    metadata,
    spec: { deviceSelector: { driver: 'gpu.example.com', device }, taint },
  });
  expect(createErrors(deviceTaintRuleStrategy, rule({ key: 'worn', effect: 'NoSchedule' }))).toEqual([]);
  expect(created(deviceTaintRuleStrategy, rule({ key: 'worn', effect: 'NoExecute' })).spec.taint).toHaveProperty(
    'timeAdded',
    '2026-01-02T03:04:05Z',
  );
  expect(createErrors(deviceTaintRuleStrategy, rule({ key: 'worn', effect: 'Never' }, 'a.b'))).toEqual([
    expect.stringContaining('spec.deviceSelector.device: Invalid value: "a.b": '),
    'spec.taint.effect: Unsupported value: "Never": supported values: "NoExecute", "NoSchedule", "None"',
  ]);
});
