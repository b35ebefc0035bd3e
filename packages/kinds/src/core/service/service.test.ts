import type { Service, ServicePort, ServiceSpec } from '@wherry/api';
import { describe, expect, it, test } from 'vitest';
import { created, createErrors, row, testContext, updateErrors } from '../../testing/validation-cases.ts';
import { grantService, serviceNeeds } from './allocation.ts';
import { serviceStrategy } from './strategy.ts';

const http = { name: 'http', port: 80, protocol: 'TCP', targetPort: 8080 };

function service(spec: ServiceSpec, status?: Service['status']): Service {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web', namespace: 'default' },
    spec: { ports: [http], ...spec },
    ...(status === undefined ? {} : { status }),
  };
}

describe('creating a Service', () => {
  it.each([
    ['ClusterIP', {}],
    ['NodePort', { type: 'NodePort' }],
    ['LoadBalancer', { type: 'LoadBalancer' }],
    ['ExternalName', { type: 'ExternalName', externalName: 'db.example.com', ports: [] }],
    ['headless', { clusterIP: 'None', ports: [] }],
    ['with an address', { clusterIP: '10.96.0.10' }],
    ['with affinity', { sessionAffinity: 'ClientIP' }],
  ])('accepts %s', (_name, spec: ServiceSpec) => {
    expect(createErrors(serviceStrategy, service(spec))).toEqual([]);
  });

  const cases: readonly (readonly [string, ServiceSpec, readonly string[]])[] = [
    ['no ports', { ports: [] }, ['spec.ports: Required value']],
    [
      'a bad port',
      { ports: [{ port: 0 }] },
      [
        'spec.ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive',
        'spec.ports[0].targetPort: Invalid value: 0: must be between 1 and 65535, inclusive',
      ],
    ],
    [
      'two ports without names',
      { ports: [{ port: 1 }, { port: 2 }] },
      ['spec.ports[0].name: Required value', 'spec.ports[1].name: Required value'],
    ],
    [
      'an unknown protocol',
      { ports: [{ ...http, protocol: 'ICMP' }] },
      ['spec.ports[0].protocol: Unsupported value: "ICMP": supported values: "SCTP", "TCP", "UDP"'],
    ],
    [
      'one port twice',
      { ports: [http, { ...http, name: 'b' }] },
      ['spec.ports[1]: Duplicate value: {"protocol":"TCP","port":80}'],
    ],
    [
      'a node port for ClusterIP',
      { ports: [{ ...http, nodePort: 30080 }] },
      ["spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'"],
    ],
    [
      'an unknown type',
      { type: 'Magic' },
      [
        'spec.type: Unsupported value: "Magic": supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"',
      ],
    ],
    ['no external name', { type: 'ExternalName' }, ['spec.externalName: Required value']],
    [
      'a headless NodePort',
      { type: 'NodePort', clusterIP: 'None' },
      ['spec.clusterIPs[0]: Invalid value: "None": may not be set to \'None\' for NodePort services'],
    ],
    [
      'a bad address',
      { clusterIP: '10.96' },
      ['spec.clusterIPs[0]: Invalid value: "10.96": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'],
    ],
    [
      'dual stack',
      { ipFamilyPolicy: 'RequireDualStack' },
      [
        'spec.ipFamilyPolicy: Invalid value: "RequireDualStack": this cluster is not configured for dual-stack services',
      ],
    ],
    [
      'a loopback external IP',
      { externalIPs: ['127.0.0.1'] },
      ['spec.externalIPs[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)'],
    ],
    [
      'source ranges without a balancer',
      { loadBalancerSourceRanges: ['10.0.0.0/8'] },
      ["spec.LoadBalancerSourceRanges: Forbidden: may only be used when `type` is 'LoadBalancer'"],
    ],
    [
      'a policy for traffic that never comes',
      { externalTrafficPolicy: 'Local' },
      ['spec.externalTrafficPolicy: Invalid value: "Local": may only be set for externally-accessible services'],
    ],
    [
      'a bad affinity',
      { sessionAffinity: 'Cookie' },
      ['spec.sessionAffinity: Unsupported value: "Cookie": supported values: "ClientIP", "None"'],
    ],
  ];
  test.each(cases)('rejects %s', (_name, spec, expected) => {
    expect(createErrors(serviceStrategy, service(spec))).toEqual(expected);
  });

  it('needs a DNS label as its name', () => {
    expect(serviceStrategy.validateName?.('a.b', false)).toEqual(['must not contain dots']);
    expect(serviceStrategy.validateName?.('web-', true)).toEqual([]);
  });

  it('defaults ipFamilies, to both if headless without a selector', () => {
    expect(created(serviceStrategy, service({})).spec).toMatchObject({
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
    });
    const headless = created(serviceStrategy, service({ clusterIP: 'None' })).spec;
    expect(headless).toMatchObject({
      clusterIPs: ['None'],
      ipFamilies: ['IPv4', 'IPv6'],
      ipFamilyPolicy: 'RequireDualStack',
    });
    expect(created(serviceStrategy, service({ clusterIP: 'None', selector: { a: 'b' } })).spec?.ipFamilies).toEqual([
      'IPv4',
    ]);
  });
});

describe('warnings about a Service', () => {
  const cases: readonly (readonly [string, ServiceSpec, readonly string[]])[] = [
    ['nothing', { type: 'ClusterIP', ports: [http], sessionAffinity: 'None' }, []],
    [
      'what a headless one ignores',
      {
        type: 'ClusterIP',
        clusterIP: 'None',
        clusterIPs: ['None'],
        sessionAffinity: 'ClientIP',
        externalIPs: ['1.2.3.4'],
      },
      ['spec.externalIPs is ignored for headless services', 'spec.SessionAffinity is ignored for headless services'],
    ],
    [
      'a range that names one address',
      { type: 'LoadBalancer', sessionAffinity: 'None', loadBalancerSourceRanges: ['10.1.2.3/8'] },
      [
        'spec.loadBalancerSourceRanges[0]: CIDR value "10.1.2.3/8" is ambiguous in this context (should be "10.0.0.0/8" or "10.1.2.3/32"?)',
      ],
    ],
    [
      'the old word for nearness',
      { type: 'ClusterIP', sessionAffinity: 'None', trafficDistribution: 'PreferClose' },
      ['spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"'],
    ],
  ];
  it.each(cases)('name %s', (_name, spec, expected) => {
    expect(serviceStrategy.warnings?.(service(spec), undefined)).toEqual(expected);
  });
});

describe('updating a Service', () => {
  const granted = (spec: ServiceSpec): Service =>
    grantService(created(serviceStrategy, service(spec)), {
      clusterIPs: ['10.96.1.1'],
      nodePorts: new Map([[0, 30080]]),
    });
  const old = granted({ type: 'NodePort' });

  it('keeps what was allocated when the client leaves it out', () => {
    const ready = serviceStrategy.prepareForUpdate(
      created(serviceStrategy, service({ type: 'NodePort' })),
      old,
      testContext,
    );
    expect(ready.spec).toMatchObject({ clusterIP: '10.96.1.1', clusterIPs: ['10.96.1.1'] });
    expect(ready.spec?.ports?.[0]?.nodePort).toBe(30080);
    expect(serviceNeeds(ready, old)).toEqual({ clusterIPs: [{ kind: 'kept', address: '10.96.1.1' }], nodePorts: [] });
  });

  it('rejects another address, and none', () => {
    const moved = { ...old, spec: { ...old.spec, clusterIP: '10.96.9.9', clusterIPs: ['10.96.9.9'] } };
    expect(updateErrors(serviceStrategy, old, moved)).toEqual([
      'spec.clusterIPs[0]: Invalid value: ["10.96.9.9"]: may not change once set',
    ]);
    const headless = { ...old, spec: { ...old.spec, type: 'ClusterIP', clusterIP: 'None', clusterIPs: ['None'] } };
    expect(updateErrors(serviceStrategy, old, headless)[0]).toContain('may not change once set');
  });

  it('drops node ports and address with the type that needed them', () => {
    const clusterOnly = { ...old, spec: { ...old.spec, type: 'ClusterIP' } };
    expect(updateErrors(serviceStrategy, old, clusterOnly)).toEqual([]);
    const { externalTrafficPolicy: _policy, internalTrafficPolicy: _internal, ...spec } = old.spec ?? {};
    const external = { ...old, spec: { ...spec, type: 'ExternalName', externalName: 'a.b' } };
    expect(updateErrors(serviceStrategy, old, external)).toEqual([]);
  });
});

it('keeps the node ports that the client sends after allocateLoadBalancerNodePorts is turned off', () => {
  const old = grantService(created(serviceStrategy, service({ type: 'LoadBalancer' })), {
    clusterIPs: ['10.96.1.1'],
    nodePorts: new Map([[0, 30080]]),
  });
  const portsOf = (ports: readonly ServicePort[]) =>
    serviceStrategy.prepareForUpdate(
      { ...old, spec: { ...old.spec, allocateLoadBalancerNodePorts: false, ports } },
      old,
      testContext,
    ).spec?.ports;
  const ports = old.spec?.ports ?? [];
  expect(portsOf(ports)).toEqual(ports);
  const without = ports.map(({ nodePort: _nodePort, ...port }) => port);
  expect(portsOf(without)).toEqual(without);
});

describe('the allocations that a Service needs', () => {
  const needs = (spec: ServiceSpec): ReturnType<typeof serviceNeeds> =>
    serviceNeeds(created(serviceStrategy, service(spec)), undefined);

  it.each([
    [{}, { clusterIPs: [{ kind: 'auto', family: 'IPv4' }], nodePorts: [] }],
    [{ clusterIP: 'None' }, { clusterIPs: [], nodePorts: [] }],
    [{ clusterIP: '10.96.0.10' }, { clusterIPs: [{ kind: 'fixed', address: '10.96.0.10' }], nodePorts: [] }],
    [
      { type: 'ExternalName', externalName: 'a.b' },
      { clusterIPs: [], nodePorts: [] },
    ],
    [
      { type: 'NodePort' },
      {
        clusterIPs: [{ kind: 'auto', family: 'IPv4' }],
        nodePorts: [{ index: 0, protocol: 'TCP', need: { kind: 'auto' } }],
      },
    ],
    [
      { type: 'LoadBalancer', externalTrafficPolicy: 'Local' },
      {
        clusterIPs: [{ kind: 'auto', family: 'IPv4' }],
        nodePorts: [{ index: 0, protocol: 'TCP', need: { kind: 'auto' } }],
        healthCheckNodePort: { kind: 'auto' },
      },
    ],
    [
      { type: 'LoadBalancer', allocateLoadBalancerNodePorts: false },
      { clusterIPs: [{ kind: 'auto', family: 'IPv4' }], nodePorts: [] },
    ],
    [
      { type: 'LoadBalancer', allocateLoadBalancerNodePorts: false, ports: [{ port: 80, nodePort: 30080 }] },
      {
        clusterIPs: [{ kind: 'auto', family: 'IPv4' }],
        nodePorts: [{ index: 0, protocol: 'TCP', need: { kind: 'fixed', port: 30080 } }],
      },
    ],
  ])('%j', (spec: ServiceSpec, expected) => {
    expect(needs(spec)).toEqual(expected);
  });

  it('shares the node port of one service port between protocols', () => {
    const ports = [
      { name: 'dns', port: 53, protocol: 'UDP' },
      { name: 'dns-tcp', port: 53, protocol: 'TCP' },
    ];
    expect(needs({ type: 'NodePort', ports }).nodePorts).toEqual([
      { index: 0, protocol: 'UDP', need: { kind: 'auto' } },
      { index: 1, protocol: 'TCP', need: { kind: 'auto' }, sameAs: 0 },
    ]);
    const fixed = ports.map((port) => ({ ...port, nodePort: 30053 }));
    expect(needs({ type: 'NodePort', ports: fixed }).nodePorts.map(({ sameAs }) => sameAs)).toEqual([undefined, 0]);
  });
});

test('columns', () => {
  const balanced = service(
    {
      type: 'LoadBalancer',
      clusterIPs: ['10.96.0.1'],
      ports: [{ ...http, nodePort: 30080 }],
      selector: { b: 'c', a: 'b' },
    },
    { loadBalancer: { ingress: [{ ip: '1.2.3.4' }] } },
  );
  expect(row(serviceStrategy, balanced)).toMatchObject({
    Name: 'web',
    Type: 'LoadBalancer',
    'Cluster-IP': '10.96.0.1',
    'External-IP': '1.2.3.4',
    'Port(s)': '80:30080/TCP',
    Selector: 'a=b,b=c',
  });
  expect(row(serviceStrategy, service({ type: 'LoadBalancer' }))['External-IP']).toBe('<pending>');
  expect(row(serviceStrategy, service({ type: 'ClusterIP', ports: [] }))).toMatchObject({
    'Port(s)': '<none>',
    'External-IP': '<none>',
  });
});

test('a Service that is no LoadBalancer any more loses its ingress points', () => {
  const status = { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } };
  const old = { ...created(serviceStrategy, service({ type: 'LoadBalancer' })), status };
  const statusAs = (type) => serviceStrategy.prepareForUpdate(service({ type }, status), old, testContext).status;
  expect(statusAs('LoadBalancer')).toEqual(status);
  expect(statusAs('ClusterIP')).toEqual({ loadBalancer: {} });
});
