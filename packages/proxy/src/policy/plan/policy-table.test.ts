import type { NetworkPolicy } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { POLICY_TABLES, planPolicies } from './policy-table.ts';
import { dnsServers, type PolicyPod, type PolicyView, policyPod } from './policy-view.ts';
import { difference, NO_TABLE, replaceTable, type TableContent } from './table-content.ts';

const pod = (name: string, more: Partial<PolicyPod> = {}): PolicyPod => ({
  namespace: 'ns',
  labels: { app: name },
  ips: { IPv4: `10.0.0.${name.length}` },
  isLocal: true,
  ports: [],
  isOutsidePodNetwork: false,
  ...more,
});
const policy = (name: string, spec: NetworkPolicy['spec']): NetworkPolicy => ({
  metadata: { name, namespace: 'ns' },
  ...(spec !== undefined && { spec }),
});
const view = (more: Partial<PolicyView>): PolicyView => ({
  policies: [],
  pods: [pod('a'), pod('bb'), pod('ccc', { isLocal: false })],
  namespaceLabels: () => ({}),
  podCidrs: ['10.0.0.0/24'],
  families: new Set(['IPv4', 'IPv6']),
  ...more,
});
const planOf = (view: PolicyView): TableContent => planPolicies(view).get(POLICY_TABLES.IPv4) ?? NO_TABLE;
const rulesOf = (content: TableContent, start: string) =>
  [...content.chains].filter(([name]) => name.startsWith(start)).map(([, { rules }]) => rules);
const elementsOf = (content: TableContent, start: string) =>
  [...content.sets].filter(([name]) => name.startsWith(start)).map(([, { elements }]) => [...elements.keys()]);

describe('planPolicies', () => {
  it('blocks nothing without policies, and leaves an empty table as a marker', () => {
    const { sets, chains } = planOf(view({}));
    expect([sets.size, [...chains.values()]]).toEqual([0, [{ rules: [] }]]);
  });

  it('isolates only selected pods on this node, and shares chains and sets', () => {
    const from = [{ podSelector: { matchLabels: { app: 'ccc' } } }];
    const policies = [
      policy('x', { podSelector: {}, policyTypes: ['Ingress'], ingress: [{ from }] }),
      policy('y', { podSelector: {}, policyTypes: ['Ingress'], ingress: [{ from, ports: [{ port: 80 }] }] }),
    ];
    const content = planOf(view({ policies }));
    expect([...(content.sets.get('ingress')?.elements.keys() ?? [])]).toEqual(['10.0.0.1', '10.0.0.2']);
    expect(content.sets.get('egress')?.elements.size).toBe(0);
    expect(rulesOf(content, 'pods-')).toEqual([[expect.any(String), expect.any(String), 'drop']]);
    expect(elementsOf(content, 'pods-')).toEqual([['10.0.0.3']]);
  });

  it('isolates pods in both IP families, with a second table only for dual-stack pods', () => {
    const both = pod('a', { ips: { IPv4: '10.0.0.1', IPv6: 'fd00::1' } });
    const blocks = ['fd00:1::/32', '10.1.0.0/16'].map((cidr) => ({ ipBlock: { cidr } }));
    const policies = [policy('x', { podSelector: {}, ingress: [{ from: blocks }] })];
    const tables = (more: Partial<PolicyView>) => [...planPolicies(view({ pods: [both], policies, ...more })).keys()];
    expect(tables({})).toEqual(['ip wherry-policy', 'ip6 wherry-policy']);
    expect(tables({ families: new Set(['IPv4']) })).toEqual(['ip wherry-policy']);
    expect(tables({ policies: [] })).toEqual(['ip wherry-policy']);
    expect(tables({ pods: [pod('a')] })).toEqual(['ip wherry-policy']);
    expect(tables({ pods: [], podCidrs: ['fd00::/64'] })).toEqual(['ip wherry-policy', 'ip6 wherry-policy']);
    const second = planPolicies(view({ pods: [both], policies })).get(POLICY_TABLES.IPv6) ?? NO_TABLE;
    expect(elementsOf(second, 'ingress')).toEqual([['fd00::1']]);
    expect(elementsOf(second, 'block-').flat()).toEqual(['fd00:1::-fd00:1:ffff:ffff:ffff:ffff:ffff:ffff']);
  });

  it('lets pods reach cluster DNS outside the pod network if a policy allows port 53 or its labels', () => {
    const service = {
      metadata: { name: 'kube-dns', namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } },
      spec: { ports: [{ name: 'dns', port: 53, protocol: 'UDP' }] },
    };
    const ports = [{ name: 'dns', port: 10053, protocol: 'UDP' }];
    const slice = { addressType: 'IPv4', ports, endpoints: [{ addresses: ['172.30.0.1'] }] };
    const pods = [pod('a'), ...dnsServers(service, [slice])];
    const allows = (rule: object) => {
      const policies = [policy('x', { podSelector: {}, policyTypes: ['Egress'], egress: [rule] })];
      return elementsOf(planOf(view({ pods, policies })), 'places-').flat();
    };
    const dns = ['172.30.0.1 . udp . 10053'];
    const toDns = { namespaceSelector: {}, podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } } };
    expect(allows({ ports: [{ port: 53, protocol: 'UDP' }] })).toEqual(dns);
    expect(allows({ to: [toDns] })).toEqual(dns);
    expect(allows({ to: [toDns], ports: [{ port: 53, protocol: 'TCP' }] })).toEqual([]);
    expect(allows({ to: [{ podSelector: {} }] })).toEqual([]);
  });

  it('blocks unknown addresses, unless the pods are known to be selected by no policy', () => {
    const policies = [policy('x', { podSelector: { matchLabels: { app: 'new' } } })];
    const closes = (pods: readonly PolicyPod[]) =>
      rulesOf(planOf(view({ policies, pods })), 'forward-ingress')[0]?.at(-1);
    const closed = 'iifname != "lo" ct state new ip daddr 10.0.0.0/24 ip daddr != @own-pods drop';
    expect(closes([pod('new', { ips: {} })])).toBe(closed);
    expect(closes([])).toBe(closed);
    expect(closes([pod('other', { ips: {} })])).toBe('ip daddr vmap @ingress');
    expect(closes([pod('other', { ips: {} }), pod('new', { ips: {} })])).toBe(closed);
  });
});

it('policyPod omits hostNetwork and terminated pods', () => {
  const of = (spec: object, status: object) =>
    policyPod({ metadata: { name: 'p' }, spec: { containers: [], nodeName: 'n', ...spec }, status }, 'n');
  expect(of({}, { podIP: '10.0.0.1' })).toMatchObject({ ips: { IPv4: '10.0.0.1' }, isLocal: true });
  const ips = { IPv4: '10.0.0.1', IPv6: 'fd00::1' };
  expect(of({}, { podIP: 'fd00::1', podIPs: [{ ip: 'fd00::1' }, { ip: '10.0.0.1' }] })).toMatchObject({ ips });
  expect(of({ hostNetwork: true }, {})).toBeUndefined();
  expect(of({}, { phase: 'Succeeded' })).toBeUndefined();
});

describe('table content', () => {
  const content = (chain: readonly string[], ...elements: readonly string[]): TableContent => ({
    sets: new Map([
      ['s', { kind: 'set', declaration: '{ type ipv4_addr; }', elements: new Map(elements.map((one) => [one, ''])) }],
    ]),
    chains: new Map([['c', { rules: chain }]]),
  });
  it('changes only what differs', () => {
    expect(difference('ip t', content(['drop'], '1', '2'), content(['drop'], '2', '3'))).toEqual([
      'delete element ip t s { 1 }',
      'add element ip t s { 3 }',
    ]);
    expect(difference('ip t', content(['drop'], '1'), content(['accept'], '1'))).toEqual([
      'flush chain ip t c',
      'add rule ip t c accept',
    ]);
  });
  it('removes the table when it would be empty', () => {
    expect(replaceTable('ip t', { sets: new Map(), chains: new Map() })).toEqual([
      'add table ip t',
      'delete table ip t',
    ]);
  });
});
