import type { EndpointSlice, Service } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { ruleChanges } from './difference.ts';
import { endpointKey, placeEndpoints } from './endpoints.ts';
import { planService, type Target } from './service-rules.ts';

const node = { nodeName: 'node-1' };

function service(spec: Service['spec'], labels?: Record<string, string>): Service {
  return {
    metadata: { namespace: 'shop', name: 'web', ...(labels === undefined ? {} : { labels }) },
    spec: { clusterIP: '10.96.0.5', ports: [{ name: 'http', port: 80, protocol: 'TCP' }], ...spec },
  };
}

interface Ep {
  ip: string;
  node?: string;
  ready?: boolean;
  serving?: boolean;
  terminating?: boolean;
}
function slice(endpoints: readonly Ep[], port = 8080, name = 'http'): EndpointSlice {
  return {
    addressType: 'IPv4',
    ports: [{ name, port, protocol: 'TCP' }],
    endpoints: endpoints.map(({ ip, node: nodeName, ...conditions }) => ({
      addresses: [ip],
      conditions,
      ...(nodeName === undefined ? {} : { nodeName }),
    })),
  };
}

const ips = (target: Target | undefined): string =>
  target?.kind === 'forward' ? target.endpoints.map(endpointKey).join(' ') : (target?.kind ?? 'none');

describe('planService', () => {
  it('tracks the serving endpoints of a UDP port, and treats a change of them as a rule change', () => {
    const ports = [{ name: 'dns', port: 53, protocol: 'UDP' }];
    const plan = (serving: boolean) => {
      const endpoints = [{ ip: '10.0.0.1' }, { ip: '10.0.0.2', ready: false, serving, terminating: true }];
      return planService(service({ ports }), [{ ...slice(endpoints), ports }], node);
    };
    expect(ips(plan(true)[0]?.internal)).toBe('10.0.0.1:53');
    expect(plan(true)[0]?.serving?.map(endpointKey)).toEqual(['10.0.0.1:53', '10.0.0.2:53']);
    expect(ruleChanges(plan(true), plan(false))).toMatchObject([{ why: 'serving endpoints changed' }]);
  });

  it.each<[string, Service['spec'], readonly Ep[], string, string]>([
    [
      'ready endpoints of the whole cluster',
      {},
      [{ ip: '10.0.0.1' }, { ip: '10.0.0.2', ready: false }],
      '10.0.0.1:8080',
      '10.0.0.1:8080',
    ],
    ['nothing ready: rejects', {}, [{ ip: '10.0.0.2', ready: false }], 'reject', 'reject'],
    [
      'terminating ones that serve, only when none is ready',
      {},
      [
        { ip: '10.0.0.1', ready: false, serving: true, terminating: true },
        { ip: '10.0.0.2', ready: false, serving: false, terminating: true },
      ],
      '10.0.0.1:8080',
      '10.0.0.1:8080',
    ],
    [
      'a ready one beats those that terminate',
      {},
      [{ ip: '10.0.0.1', ready: false, serving: true, terminating: true }, { ip: '10.0.0.3' }],
      '10.0.0.3:8080',
      '10.0.0.3:8080',
    ],
    [
      'internalTrafficPolicy Local',
      { internalTrafficPolicy: 'Local' },
      [
        { ip: '10.0.0.1', node: 'node-1' },
        { ip: '10.0.0.2', node: 'node-2' },
      ],
      '10.0.0.1:8080',
      '10.0.0.1:8080 10.0.0.2:8080',
    ],
    [
      'internalTrafficPolicy Local without a local one: drops',
      { internalTrafficPolicy: 'Local' },
      [{ ip: '10.0.0.2', node: 'node-2' }],
      'drop',
      '10.0.0.2:8080',
    ],
    [
      'externalTrafficPolicy Local without a local one: drops',
      { externalTrafficPolicy: 'Local' },
      [{ ip: '10.0.0.2', node: 'node-2' }],
      '10.0.0.2:8080',
      'drop',
    ],
    [
      'externalTrafficPolicy Local with a local one that terminates',
      { externalTrafficPolicy: 'Local' },
      [
        { ip: '10.0.0.1', node: 'node-1', ready: false, serving: true, terminating: true },
        { ip: '10.0.0.2', node: 'node-2' },
      ],
      '10.0.0.2:8080',
      '10.0.0.1:8080',
    ],
  ])('%s', (_, spec, endpoints, internal, external) => {
    const [rule] = planService(service(spec), [slice(endpoints)], node);
    expect([ips(rule?.internal), ips(rule?.external)]).toEqual([internal, external]);
  });

  it.each<[string, Service | undefined]>([
    ['a service that is gone', undefined],
    ['headless', service({ clusterIP: 'None' })],
    ['ExternalName', service({ type: 'ExternalName' })],
    ['another proxy’s', service({}, { 'service.kubernetes.io/service-proxy-name': 'other' })],
    ['one that is to have no proxy', service({}, { 'service.kubernetes.io/headless': '' })],
  ])('has no rule for %s', (_, subject) =>
    expect(planService(subject, [slice([{ ip: '10.0.0.1' }])], node)).toEqual([]),
  );

  it('has a rule for each family and port, with that family’s endpoints and addresses', () => {
    const spec = { clusterIPs: ['fd00:0::5', '10.96.0.5'], externalIPs: ['2001:DB8::1', '192.0.2.1'] };
    const ipv6: EndpointSlice = { ...slice([{ ip: 'fd00::0:9' }]), addressType: 'IPv6' };
    const rules = planService(service(spec), [ipv6, slice([{ ip: '10.0.0.1' }])], node);
    expect(rules.map((rule) => [rule.key, rule.clusterIp, ips(rule.internal), ...rule.externalIps])).toEqual([
      ['shop/web:http/tcp', '10.96.0.5', '10.0.0.1:8080', '192.0.2.1'],
      ['shop/web:http/tcp6', 'fd00::5', '[fd00::9]:8080', '2001:db8::1'],
    ]);
    const [only, ...others] = planService(service({ clusterIP: 'fd00::5' }), [ipv6], node);
    expect([only?.key, others]).toEqual(['shop/web:http/tcp6', []]);
  });

  describe('hints', () => {
    const hinted = (ip: string, zone?: string, nodeName?: string) => ({
      addresses: [`10.0.0.${ip}`],
      hints: {
        ...(zone === undefined ? {} : { forZones: [{ name: zone }] }),
        ...(nodeName === undefined ? {} : { forNodes: [{ name: nodeName }] }),
      },
    });
    const here = { nodeName: 'node-1', zone: 'a' };
    it.each<[string, readonly ReturnType<typeof hinted>[], typeof here | typeof node, string]>([
      ['for this zone', [hinted('1', 'a'), hinted('2', 'b')], here, '10.0.0.1:8080'],
      ['for no zone that is here', [hinted('1', 'b'), hinted('2', 'c')], here, '10.0.0.1:8080 10.0.0.2:8080'],
      ['one without any: ignored', [hinted('1', 'a'), hinted('2')], here, '10.0.0.1:8080 10.0.0.2:8080'],
      ['on a node without zone: ignored', [hinted('1', 'a'), hinted('2', 'b')], node, '10.0.0.1:8080 10.0.0.2:8080'],
      ['for this node', [hinted('1', 'a', 'node-1'), hinted('2', 'a', 'node-2')], here, '10.0.0.1:8080'],
      ['for other nodes: the zone', [hinted('1', 'a', 'node-3'), hinted('2', 'b', 'node-2')], here, '10.0.0.1:8080'],
    ])('%s', (_, endpoints, where, expected) => {
      const [rule] = planService(service({}), [{ ...slice([]), endpoints }], where);
      expect(ips(rule?.internal)).toBe(expected);
    });
  });

  it('includes a load balancer’s addresses and source ranges', () => {
    const balanced = (spec: Service['spec'], ingress: object[]): Service => ({
      ...service({ type: 'LoadBalancer', ...spec }),
      status: { loadBalancer: { ingress } },
    });
    const addresses = [{ ip: '192.0.2.1', ipMode: 'VIP' }, { ip: '192.0.2.2', ipMode: 'Proxy' }, { hostname: 'a.b' }];
    const of = (spec: Service['spec']) => planService(balanced(spec, addresses), [], node)[0];
    expect(of({})).toMatchObject({ loadBalancerIps: ['192.0.2.1'], sourceRanges: [] });
    expect(of({ type: 'NodePort' })).toMatchObject({ loadBalancerIps: [] });
    expect(of({ loadBalancerSourceRanges: ['10.0.0.0/8 ', 'fd00::/8'] })?.sourceRanges).toEqual(['10.0.0.0/8']);
    expect(of({ loadBalancerSourceRanges: ['0.0.0.0/0'] })?.sourceRanges).toEqual([]);
    expect(of({ loadBalancerSourceRanges: ['fd00::/8'] })?.sourceRanges).toHaveLength(1);
    const ranges = (...loadBalancerSourceRanges: string[]) =>
      planService(
        balanced({ clusterIPs: ['10.96.0.5', 'fd00::5'], loadBalancerSourceRanges }, [{ ip: 'fd00::1' }]),
        [],
        node,
      ).map(({ sourceRanges, loadBalancerIps }) => [...loadBalancerIps, ...sourceRanges]);
    expect(ranges('fd01::/16', '10.0.0.0/8')).toEqual([['10.0.0.0/8'], ['fd00::1', 'fd01::/16']]);
    expect(ranges('10.0.0.0/8')).toEqual([['10.0.0.0/8'], ['fd00::1', 'ff00::/128']]);
    expect(ranges('0.0.0.0/0')).toEqual([[], ['fd00::1']]);
    const byAnnotation = (text: string) => {
      const made = balanced({ loadBalancerSourceRanges: [] }, addresses);
      const annotations = { 'service.beta.kubernetes.io/load-balancer-source-ranges': text };
      return planService({ ...made, metadata: { ...made.metadata, annotations } }, [], node)[0]?.sourceRanges;
    };
    expect(byAnnotation('10.0.0.0/8, 10.0.0.0/8 } accept; x')).toEqual(['10.0.0.0/8']);
    expect(byAnnotation('10.0.0.0/8 } accept; x')).toEqual(['255.255.255.255/32']);
  });

  it('normalizes addresses and omits invalid ones, which would make nft reject all rules', () => {
    const spec = { externalIPs: ['008.010.1.2', '1.2.3.4.5', '1.2.3.999'] };
    const [rule] = planService(service(spec), [slice([{ ip: '010.0.0.009' }, { ip: 'x' }])], node);
    expect([rule?.externalIps, ips(rule?.internal)]).toEqual([['8.10.1.2'], '10.0.0.9:8080']);
  });

  it('matches ports by name, and takes an address that is in two slices once', () => {
    const slices = [
      slice([{ ip: '10.0.0.1', ready: false }]),
      slice([{ ip: '10.0.0.1' }]),
      slice([{ ip: '10.0.0.9' }], 9, 'other'),
    ];
    const [rule] = planService(service({}), slices, node);
    expect(ips(rule?.internal)).toBe('10.0.0.1:8080');
  });

  it('supports ClientIP affinity with upstream’s default timeout', () => {
    expect(planService(service({ sessionAffinity: 'ClientIP' }), [], node)[0]?.affinitySeconds).toBe(10_800);
    const short = { sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP: { timeoutSeconds: 5 } } };
    expect(planService(service(short), [], node)[0]?.affinitySeconds).toBe(5);
  });
});

describe('placeEndpoints', () => {
  const at = (...names: string[]) => names.map((ip) => ({ ip, port: 1 }));
  it.each([
    ['from nothing', '', 'a b c', 'a b c'],
    ['one leaves: the last fills its place', 'a b c', 'b c', 'c b'],
    ['one comes: the others stay', 'c b', 'a b c', 'c b a'],
    ['one is replaced in place', 'a b c', 'a c d', 'a d c'],
    ['all leave', 'a b', '', ''],
  ])('%s', (_, previous, wanted, expected) => {
    const split = (text: string) => at(...text.split(' ').filter((part) => part !== ''));
    expect(placeEndpoints(split(previous), split(wanted))).toEqual(split(expected));
  });
});
