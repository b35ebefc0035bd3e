// ServiceAccounts, Endpoints, Events, ReplicationControllers and PodTemplates.
import type { EndpointSubset, Endpoints, Event, PodTemplate, ReplicationController, ServiceAccount } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { created, createErrors, received, row, updateErrors } from '../testing/validation-cases.ts';
import { componentStatusStrategy } from './component-status.ts';
import { endpointsStrategy } from './endpoints.ts';
import { eventStrategy, strictEventStrategy } from './event.ts';
import { podTemplateStrategy, replicationControllerStrategy } from './replication-controller.ts';
import { serviceAccountStrategy } from './service-account.ts';

const metadata = { name: 'x', namespace: 'default' };

it('of a ServiceAccount’s secrets only the names are kept', () => {
  const account: ServiceAccount = {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata,
    secrets: [{ name: 's', namespace: 'elsewhere', uid: 'u' }],
  };
  const result = created(serviceAccountStrategy, account);
  expect(result.secrets).toEqual([{ name: 's' }]);
  expect(Object.keys(row(serviceAccountStrategy, result))).toEqual(['Name', 'Age']);
});

it('a ServiceAccount gets a warning when enforce-mountable-secrets is added', () => {
  const plain: ServiceAccount = { apiVersion: 'v1', kind: 'ServiceAccount', metadata };
  const annotations = { 'kubernetes.io/enforce-mountable-secrets': 'true' };
  const account: ServiceAccount = { ...plain, metadata: { ...metadata, annotations } };
  expect(serviceAccountStrategy.warnings?.(account, plain)).toEqual([
    'metadata.annotations[kubernetes.io/enforce-mountable-secrets]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets',
  ]);
  expect(serviceAccountStrategy.warnings?.(account, account)).toEqual([]);
});

describe('Endpoints', () => {
  const cases: readonly (readonly [string, EndpointSubset, readonly string[]])[] = [
    ['an address and a port', { addresses: [{ ip: '10.0.0.1' }], ports: [{ port: 80 }] }, []],
    [
      'no address',
      { ports: [{ port: 80 }] },
      ['subsets[0]: Required value: must specify `addresses` or `notReadyAddresses`'],
    ],
    [
      'no address at all',
      { addresses: [{ ip: 'x' }] },
      [
        'subsets[0].addresses[0].ip: Invalid value: "x": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
        'subsets[0].addresses[0].ip: Invalid value: "x": must be a valid IP address',
      ],
    ],
    [
      'its own machine',
      { addresses: [{ ip: '127.0.0.1' }] },
      [
        'subsets[0].addresses[0].ip: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)',
      ],
    ],
    [
      'two nameless ports',
      { addresses: [{ ip: '10.0.0.1' }], ports: [{ port: 80 }, { port: 81 }] },
      ['subsets[0].ports[0].name: Required value', 'subsets[0].ports[1].name: Required value'],
    ],
  ];
  const endpoints = (...subsets: readonly EndpointSubset[]): Endpoints => ({
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata,
    subsets,
  });
  it.each(cases)('with %s', (_name, subset, expectedErrors) => {
    expect(createErrors(endpointsStrategy, endpoints(subset))).toEqual(expectedErrors);
  });

  it('print at most three addresses', () => {
    const ips = [1, 2, 3, 4, 5].map((n) => ({ ip: `10.0.0.${n}` }));
    expect(row(endpointsStrategy, endpoints({ addresses: ips, ports: [{ port: 80 }] }))).toMatchObject({
      Endpoints: '10.0.0.1:80,10.0.0.2:80,10.0.0.3:80 + 2 more...',
    });
    expect(row(endpointsStrategy, endpoints())).toMatchObject({ Endpoints: '<none>' });
  });
});

describe('an Event', () => {
  const event: Event = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata,
    involvedObject: { kind: 'Pod', namespace: 'default', name: 'web', fieldPath: 'spec.containers{app}' },
    reason: 'Pulled',
    message: ' done\n',
    type: 'Normal',
    firstTimestamp: '2026-01-02T02:04:05Z',
    lastTimestamp: '2026-01-02T03:03:05Z',
    count: 4,
    source: { component: 'kubelet', host: 'node-1' },
  };

  it('is in the namespace of its object', () => {
    expect(createErrors(eventStrategy, event)).toEqual([]);
    expect(createErrors(eventStrategy, { ...event, involvedObject: { kind: 'Node', name: 'n' } })).toEqual([]);
    expect(createErrors(eventStrategy, { ...event, involvedObject: { namespace: 'other' } })).toEqual([
      'involvedObject.namespace: Invalid value: "other": does not match event.namespace',
    ]);
  });

  const reported: Event = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata,
    involvedObject: { kind: 'Pod', namespace: 'default', name: 'web' },
    reason: 'Pulled',
    action: 'Pulling',
    type: 'Normal',
    eventTime: '2026-01-02T02:04:05.000000Z',
    reportingComponent: 'example.com/controller',
    reportingInstance: 'controller-1',
  };

  it('with an eventTime needs the reporting fields', () => {
    expect(createErrors(eventStrategy, reported)).toEqual([]);
    const { action: _action, reportingComponent: _component, ...rest } = reported;
    expect(createErrors(eventStrategy, { ...rest, reportingInstance: 'x'.repeat(129) })).toEqual([
      'reportingComponent: Required value',
      expect.stringMatching(/^reportingComponent: Invalid value: "": name part must be non-empty/),
      expect.stringMatching(/^reportingComponent: Invalid value: "": name part must consist of/),
      'reportingInstance: Invalid value: "": can have at most 128 characters',
      'action: Required value',
    ]);
  });

  it('of events.k8s.io has no deprecated fields and is mostly immutable', () => {
    expect(createErrors(strictEventStrategy, reported)).toEqual([]);
    expect(createErrors(strictEventStrategy, { ...event, type: 'Odd', series: { count: 1 } })).toEqual([
      'series.count: Invalid value: "": should be at least 2',
      'series.lastObservedTime: Required value',
      'eventTime: Required value',
      'type: Invalid value: "": has invalid value: Odd',
      'firstTimestamp: Invalid value: "": needs to be unset',
      'lastTimestamp: Invalid value: "": needs to be unset',
      'count: Invalid value: "": needs to be unset',
      'source: Invalid value: "": needs to be unset',
    ]);
    const series = { count: 2, lastObservedTime: '2026-01-02T02:05:05.000000Z' };
    expect(updateErrors(strictEventStrategy, received(reported), { ...reported, series })).toEqual([]);
    expect(updateErrors(strictEventStrategy, received(reported), { ...reported, action: 'Other' })).toEqual([
      'action: Invalid value: "Other": field is immutable',
    ]);
    expect(updateErrors(eventStrategy, received(reported), { ...reported, action: 'Other' })).toEqual([]);
  });

  it('can be selected by its object under both names', () => {
    const select = (field: string): string | undefined => eventStrategy.fieldSelectors?.[field]?.(event);
    expect(select('involvedObject.name')).toBe('web');
    expect(select('regarding.kind')).toBe('Pod');
    expect(select('source')).toBe('kubelet');
    expect(select('type')).toBe('Normal');
  });

  it('prints its ages', () => {
    expect(row(eventStrategy, event)).toEqual({
      'Last Seen': '60s',
      Type: 'Normal',
      Reason: 'Pulled',
      Object: 'pod/web',
      Subobject: 'spec.containers{app}',
      Source: 'kubelet, node-1',
      Message: 'done',
      'First Seen': '60m',
      Count: 4,
      Name: 'x',
    });
  });
});

describe('a ReplicationController', () => {
  const template = {
    metadata: { labels: { app: 'a' } },
    spec: { containers: [{ name: 'c', image: 'i' }] },
  };
  const controller = (spec: ReplicationController['spec']): ReplicationController => ({
    apiVersion: 'v1',
    kind: 'ReplicationController',
    metadata,
    ...(spec === undefined ? {} : { spec }),
  });

  it('defaults its selector to the labels of its template', () => {
    expect(createErrors(replicationControllerStrategy, controller({ template }))).toEqual([]);
  });

  const cases: readonly (readonly [string, NonNullable<ReplicationController['spec']>, readonly string[]])[] = [
    ['no template', { selector: { a: 'b' } }, ['spec.template: Required value']],
    [
      'a selector of its own',
      { selector: { app: 'b' }, template },
      ['spec.template.metadata.labels: Invalid value: {"app":"a"}: `selector` does not match template `labels`'],
    ],
    [
      'less than nothing',
      { replicas: -1, template },
      ['spec.replicas: Invalid value: -1: must be greater than or equal to 0'],
    ],
    [
      'pods that end',
      { template: { ...template, spec: { ...template.spec, restartPolicy: 'Never' } } },
      ['spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"'],
    ],
  ];
  it.each(cases)('with %s', (_name, spec, expectedErrors) => {
    expect(createErrors(replicationControllerStrategy, controller(spec))).toEqual(expectedErrors);
  });

  it('prints its Table row', () => {
    const object = { ...controller({ replicas: 3, selector: { a: 'b' }, template }), status: { replicas: 2 } };
    expect(row(replicationControllerStrategy, object)).toMatchObject({
      Desired: 3,
      Current: 2,
      Ready: 0,
      Containers: 'c',
      Images: 'i',
      Selector: 'a=b',
    });
  });

  it('validates a PodTemplate too', () => {
    const object: PodTemplate = { apiVersion: 'v1', kind: 'PodTemplate', metadata, template };
    expect(createErrors(podTemplateStrategy, object)).toEqual([]);
    expect(row(podTemplateStrategy, object)).toMatchObject({ Containers: 'c', 'Pod Labels': 'app=a' });
  });
});

it('a ComponentStatus prints its health', () => {
  const conditions = [{ type: 'Healthy', status: 'True', message: 'ok' }];
  const component = { apiVersion: 'v1', kind: 'ComponentStatus', metadata: { name: 'scheduler' }, conditions };
  expect(row(componentStatusStrategy, component)).toMatchObject({ Status: 'Healthy', Message: 'ok' });
});
