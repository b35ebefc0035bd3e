import type { Condition, Service } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { matchRequest } from '../../routing/match.ts';
import { planRoutes } from '../../routing/routing-table.ts';
import { type GatewayFacts, planGateways } from './plan-gateways.ts';
import type { Gateway, GatewayClass, HttpRoute, Listener, ListenerStatus, ReferenceGrant, RouteRule } from './types.ts';

const now = '2026-01-01T00:00:00Z';
const ours: GatewayClass = { metadata: { name: 'ours' }, spec: { controllerName: 'wherry/ingress' } };
const listener = (name: string, more: Partial<Listener> = {}): Listener => ({
  name,
  port: 80,
  protocol: 'HTTP',
  ...more,
});
const secure = (name: string, more: Partial<Listener> = {}): Listener =>
  listener(name, { port: 443, protocol: 'HTTPS', tls: { certificateRefs: [{ name: 'good' }] }, ...more });
const gateway = (name: string, listeners: readonly Listener[], more: Partial<Gateway['spec']> = {}): Gateway => ({
  metadata: { name, namespace: 'ns', creationTimestamp: `2025-01-0${name.length}T00:00:00Z`, generation: 3 },
  spec: { gatewayClassName: 'ours', listeners, ...more },
});
const to = (name: string): RouteRule => ({ backendRefs: [{ name, port: 80 }] });
const route = (name: string, spec: Partial<HttpRoute['spec']> = {}, namespace = 'ns'): HttpRoute => ({
  metadata: { name, namespace, creationTimestamp: `2025-01-0${name.length}T00:00:00Z`, generation: 5 },
  spec: { parentRefs: [{ name: 'gw', namespace: 'ns' }], rules: [to(name)], ...spec },
});
const service = (spec: Service['spec'] = {}): Service => ({ spec: { ports: [{ port: 80 }], ...spec } });

const plan = (facts: Partial<GatewayFacts>) =>
  planGateways({
    frontend: { ports: { http: 80, https: 443 }, addresses: ['192.0.2.1', '2001:db8::1'] },
    classes: [ours],
    gateways: [gateway('gw', [listener('http')])],
    routes: [],
    grants: [],
    labelsOf: (name) => ({ name }),
    serviceOf: (key) => (key.endsWith('/gone') ? undefined : service()),
    hasCertificate: (key) => key.endsWith('/good'),
    ...facts,
  });
type Planned = ReturnType<typeof plan>;

const said = (conditions: readonly Condition[]) =>
  Object.fromEntries(conditions.map(({ type, status, reason }) => [type, `${status} ${reason}`]));
const gatewayStatus = (planned: Planned, key = 'ns/gw', object = gateway('gw', [])) =>
  planned.statuses.gateways.get(key)?.status(object, now) as {
    conditions: Condition[];
    addresses: object[];
    listeners: ListenerStatus[];
  };
const routeStatus = (planned: Planned, key: string) => {
  const told = planned.statuses.routes.get(key)?.status(route('r'), now) as { parents: { conditions: Condition[] }[] };
  return told.parents.map(({ conditions }) => said(conditions));
};
/** The Service that a request is routed to. */
const leads = ({ claims }: Planned, scheme: 'http' | 'https', host: string, path = '/', head: object = {}) =>
  matchRequest(planRoutes([], claims[scheme]), host, path, { headers: {}, ...head })?.shares[0]?.backend?.service;

describe('listeners', () => {
  const fine = { Accepted: 'True Accepted', Programmed: 'True Programmed', ResolvedRefs: 'True ResolvedRefs' };
  it.each<[string, Listener, Record<string, string>]>([
    ['HTTP', listener('a'), { ...fine, Conflicted: 'False NoConflicts' }],
    ['HTTPS', secure('a'), fine],
    ['another port', listener('a', { port: 8080 }), { Accepted: 'False PortUnavailable', Programmed: 'False Invalid' }],
    ['another protocol', listener('a', { protocol: 'TLS' }), { Accepted: 'False UnsupportedProtocol' }],
    ['TLS passed through', secure('a', { tls: { mode: 'Passthrough' } }), { Accepted: 'False UnsupportedValue' }],
    [
      'clients with certificates',
      secure('a', { tls: { certificateRefs: [{ name: 'good' }], frontendValidation: {} } }),
      { Accepted: 'False UnsupportedValue' },
    ],
    [
      'no certificate',
      secure('a', { tls: { certificateRefs: [{ name: 'bad' }] } }),
      { Accepted: 'True Accepted', Programmed: 'False Invalid', ResolvedRefs: 'False InvalidCertificateRef' },
    ],
    [
      'a certificate of another namespace',
      secure('a', { tls: { certificateRefs: [{ name: 'good', namespace: 'other' }] } }),
      { Programmed: 'False Invalid', ResolvedRefs: 'False RefNotPermitted' },
    ],
    [
      'other kinds of routes',
      listener('a', { allowedRoutes: { kinds: [{ kind: 'GRPCRoute' }] } }),
      { ResolvedRefs: 'False InvalidRouteKinds' },
    ],
  ])('%s', (_, one, expected) => {
    const [status] = gatewayStatus(plan({ gateways: [gateway('gw', [one])] })).listeners;
    expect(said(status?.conditions ?? [])).toMatchObject(expected);
  });

  it('that conflict are all refused within a Gateway; across Gateways the oldest is served', () => {
    const http = [
      listener('a'),
      listener('b', { protocol: 'HTTPS' }),
      listener('c'),
      listener('d', { hostname: 'd.test' }),
    ];
    const planned = plan({
      gateways: [gateway('late', [listener('a'), listener('b', { hostname: 'b.test' })]), gateway('gw', http)],
    });
    const conflicts = (key: string) =>
      gatewayStatus(planned, key).listeners.map(({ conditions }) => said(conditions)['Conflicted']);
    expect(conflicts('ns/gw')).toEqual(Array(4).fill('True ProtocolConflict'));
    expect(conflicts('ns/late')).toEqual(['False NoConflicts', 'False NoConflicts']);
    const both = plan({ gateways: [gateway('late', [listener('a')]), gateway('gw', [listener('a')])] });
    expect(said(gatewayStatus(both, 'ns/late').listeners[0]?.conditions ?? [])['Conflicted']).toBe(
      'True HostnameConflict',
    );
    expect(said(gatewayStatus(both).conditions)).toEqual({ Accepted: 'True Accepted', Programmed: 'True Programmed' });
  });
});

it.each<[string, Partial<Gateway['spec']>, Record<string, string>, number]>([
  ['nothing', {}, { Accepted: 'True Accepted', Programmed: 'True Programmed' }, 2],
  ['one of ours', { addresses: [{ value: '192.0.2.1' }] }, { Programmed: 'True Programmed' }, 1],
  ['another', { addresses: [{ value: '192.0.2.9' }] }, { Programmed: 'False AddressNotUsable' }, 0],
  ['a name', { addresses: [{ type: 'Hostname', value: 'a.test' }] }, { Accepted: 'False UnsupportedAddress' }, 0],
  ['parameters', { infrastructure: { parametersRef: {} } }, { Accepted: 'False InvalidParameters' }, 0],
])('a Gateway that requests the address: %s', (_, spec, expected, addresses) => {
  const planned = plan({ gateways: [gateway('gw', [listener('a')], spec)], routes: [route('r')] });
  expect(said(gatewayStatus(planned).conditions)).toMatchObject(expected);
  expect(gatewayStatus(planned).addresses).toHaveLength(addresses);
  expect(leads(planned, 'http', 'a.test')).toBe(addresses === 0 ? undefined : 'r');
});

describe('routes', () => {
  const listeners = [
    listener('any'),
    listener('wild', { hostname: '*.x.test', allowedRoutes: { namespaces: { from: 'All' } } }),
    listener('one', {
      hostname: 'one.x.test',
      allowedRoutes: { namespaces: { from: 'Selector', selector: { matchLabels: { name: 'friend' } } } },
    }),
  ];
  const gateways = [gateway('gw', listeners)];
  const parent = (sectionName: string) => [{ name: 'gw', namespace: 'ns', sectionName }];
  it.each<[string, HttpRoute, string]>([
    ['of the namespace', route('r'), 'True Accepted'],
    ['of another', route('r', {}, 'other'), 'True Accepted'],
    ['of another, for one listener', route('r', { parentRefs: parent('any') }, 'other'), 'False NotAllowedByListeners'],
    ['of a selected one', route('r', { parentRefs: parent('one') }, 'friend'), 'True Accepted'],
    ['of one not selected', route('r', { parentRefs: parent('one') }, 'other'), 'False NotAllowedByListeners'],
    ['for no listener', route('r', { parentRefs: parent('none') }), 'False NoMatchingParent'],
    ['for no port', route('r', { parentRefs: [{ name: 'gw', port: 81 }] }), 'False NoMatchingParent'],
    [
      'for other hosts',
      route('r', { parentRefs: parent('wild'), hostnames: ['x.test', 'y.test'] }),
      'False NoMatchingListenerHostname',
    ],
  ])('%s', (_, one, accepted) => {
    const planned = plan({ gateways, routes: [one] });
    expect(routeStatus(planned, `${one.metadata?.namespace}/r`)[0]?.['Accepted']).toBe(accepted);
    const attached = gatewayStatus(planned).listeners.reduce((sum, { attachedRoutes }) => sum + attachedRoutes, 0);
    expect(attached > 0).toBe(accepted === 'True Accepted');
  });

  it('get requests only for their listener’s hostnames', () => {
    const planned = plan({
      gateways,
      routes: [
        route('any', { parentRefs: parent('any') }),
        route('wild', { parentRefs: parent('wild'), hostnames: ['*.test', 'one.x.test', 'two.x.test'] }),
        route('named', { parentRefs: parent('any'), hostnames: ['y.test', 'z.x.test'] }),
      ],
    });
    const found = ['w.test', 'a.b.x.test', 'two.x.test', 'one.x.test', 'y.test', 'z.x.test'];
    expect(found.map((host) => leads(planned, 'http', host))).toEqual([
      'any',
      'wild',
      'wild',
      undefined,
      'named',
      'wild',
    ]);
    expect(leads(planned, 'https', 'w.test')).toBeUndefined();
  });

  it('an exact hostname wins over a wildcard of equal length', () => {
    const wild = listener('wild', { hostname: '*.x.test' });
    const planned = plan({
      gateways: [gateway('gw', [wild, listener('a', { hostname: 'a.x.test' })])],
      routes: [route('wild', { parentRefs: parent('wild'), hostnames: ['a.x.test', 'b.x.test'] })],
    });
    expect(['a.x.test', 'b.x.test'].map((host) => leads(planned, 'http', host))).toEqual([undefined, 'wild']);
  });

  it.each<[string, RouteRule, Record<string, string>]>([
    ['a Service', to('s'), { Accepted: 'True Accepted', ResolvedRefs: 'True ResolvedRefs' }],
    ['none', to('gone'), { Accepted: 'True Accepted', ResolvedRefs: 'False BackendNotFound' }],
    ['no port of it', { backendRefs: [{ name: 's', port: 81 }] }, { ResolvedRefs: 'False BackendNotFound' }],
    ['something else', { backendRefs: [{ kind: 'Other', name: 's' }] }, { ResolvedRefs: 'False InvalidKind' }],
    [
      'another namespace',
      { backendRefs: [{ name: 's', namespace: 'b', port: 80 }] },
      { ResolvedRefs: 'False RefNotPermitted' },
    ],
    ['a filter we lack', { filters: [{ type: 'RequestMirror' }] }, { Accepted: 'False UnsupportedValue' }],
    [
      'a filter of others',
      { ...to('s'), filters: [{ type: 'ExtensionRef' }] },
      { Accepted: 'True Accepted', ResolvedRefs: 'False InvalidKind' },
    ],
    [
      'a header that is none',
      {
        filters: [{ type: 'ResponseHeaderModifier', responseHeaderModifier: { set: [{ name: 'a', value: 'b\nc' }] } }],
      },
      { Accepted: 'False UnsupportedValue' },
    ],
    ['retries', { retry: {} }, { Accepted: 'False UnsupportedValue' }],
    [
      'a pattern that is none',
      { matches: [{ path: { type: 'RegularExpression', value: '(' } }] },
      { Accepted: 'False UnsupportedValue' },
    ],
  ])('that refer to %s', (_, rule, expected) => {
    const [told] = routeStatus(plan({ routes: [route('r', { rules: [rule] })] }), 'ns/r');
    expect(told).toMatchObject(expected);
  });

  it('keep their valid rules, and a missing backend fails only its share of requests', () => {
    const rules = [
      { filters: [{ type: 'CORS' }] },
      {
        backendRefs: [
          { name: 'gone', port: 80 },
          { name: 's', port: 80, weight: 0 },
        ],
      },
    ];
    const planned = plan({ routes: [route('r', { rules })] });
    expect(routeStatus(planned, 'ns/r')[0]).toMatchObject({
      Accepted: 'True Accepted',
      PartiallyInvalid: 'True UnsupportedValue',
    });
    const found = matchRequest(planRoutes([], planned.claims.http), 'a.test', '/', { headers: {} });
    expect(found?.shares).toEqual([{ weight: 1, backend: undefined }]);
  });

  it('get no status from us under another controller’s Gateway, and lose ours when they detach', () => {
    const others = { parentRef: { name: 'x' }, controllerName: 'example.com/other', conditions: [] };
    const own = { ...others, controllerName: 'wherry/ingress' };
    const stranger = route('r', { parentRefs: [{ name: 'x' }] });
    const desiredStatus = plan({ routes: [stranger] }).statuses.routes.get('ns/r');
    expect(desiredStatus?.status(stranger, now)).toEqual({});
    expect(desiredStatus?.status({ ...stranger, status: { parents: [others, own] } }, now)).toEqual({
      parents: [others],
    });
  });
});

describe('precedence', () => {
  const rule = (name: string, match: NonNullable<RouteRule['matches']>[number]): RouteRule => ({
    ...to(name),
    matches: [match],
  });
  const planned = plan({
    routes: [
      route('younger', { rules: [rule('younger', { path: { value: '/a' } })] }),
      route('old', {
        rules: [
          rule('root', {}),
          rule('prefix', { path: { value: '/a' } }),
          rule('second', { path: { value: '/a/' } }),
          rule('header', { path: { value: '/a' }, headers: [{ name: 'X-One', value: '1' }] }),
          rule('headers', {
            path: { value: '/a' },
            headers: [
              { name: 'X-One', value: '1' },
              { name: 'two', value: '2' },
            ],
          }),
          rule('method', { path: { value: '/a' }, method: 'POST' }),
          rule('query', {
            path: { value: '/a' },
            queryParams: [{ name: 'q', value: 'v+', type: 'RegularExpression' }],
          }),
          rule('pattern', { path: { type: 'RegularExpression', value: '/a/[0-9]+' } }),
          rule('exact', { path: { type: 'Exact', value: '/a/1' } }),
        ],
      }),
    ],
  });
  const one = { headers: { 'x-one': '1' } };
  it.each<[string, string, object]>([
    ['root', '/b', {}],
    ['prefix', '/a/b', {}],
    ['header', '/a', one],
    ['headers', '/a', { headers: { 'x-one': '1', two: '2' } }],
    ['method', '/a', { ...one, method: 'POST' }],
    ['query', '/a', { url: '/a?b=1&q=vv' }],
    ['prefix', '/a', { url: '/a?q=w' }],
    ['pattern', '/a/22', one],
    ['prefix', '/a/22/x', {}],
    ['exact', '/a/1', one],
  ])('%s: %s %j', (name, path, head) => expect(leads(planned, 'http', 'a.test', path, head)).toBe(name));
});

it('a reference to another namespace needs a ReferenceGrant in that namespace', () => {
  const from = [{ group: 'gateway.networking.k8s.io', kind: 'HTTPRoute', namespace: 'ns' }];
  const grant = (name?: string): ReferenceGrant => ({
    metadata: { namespace: 'b' },
    spec: { from, to: [{ group: '', kind: 'Service', ...(name !== undefined && { name }) }] },
  });
  const rules = [{ backendRefs: [{ name: 's', namespace: 'b', port: 80 }] }];
  const told = (grants: ReferenceGrant[]) =>
    routeStatus(plan({ grants, routes: [route('r', { rules })] }), 'ns/r')[0]?.['ResolvedRefs'];
  expect([grant(), grant('s'), grant('t')].map((one) => told([one]))).toEqual([
    'True ResolvedRefs',
    'True ResolvedRefs',
    'False RefNotPermitted',
  ]);
});

it('conditions keep their lastTransitionTime', () => {
  const before = {
    type: 'Accepted',
    status: 'True',
    reason: 'Old',
    message: '',
    lastTransitionTime: '2025-01-01T00:00:00Z',
  };
  const theirs = { ...before, type: 'example.com/Theirs' };
  const known = { ...gateway('gw', [listener('a')]), status: { conditions: [theirs, before] } };
  expect(gatewayStatus(plan({ gateways: [known] }), 'ns/gw', known).conditions).toEqual([
    theirs,
    { ...before, reason: 'Accepted', observedGeneration: 3 },
    {
      type: 'Programmed',
      status: 'True',
      reason: 'Programmed',
      message: '',
      observedGeneration: 3,
      lastTransitionTime: now,
    },
  ]);
});

it('matches and sets header values as UTF-8', () => {
  const set = [{ name: 'x-city', value: 'Łódź' }];
  const filters = [{ type: 'RequestHeaderModifier', requestHeaderModifier: { set } }];
  const matches = [{ headers: [...set, { name: 'x-sign', type: 'RegularExpression', value: '.' }] }];
  const { claims } = plan({ routes: [route('r', { rules: [{ ...to('r'), matches, filters }] })] });
  const [city, sign] = ['Łódź', '好'].map((text) => Buffer.from(text).toString('latin1'));
  const found = matchRequest(planRoutes([], claims.http), 'a.test', '/', {
    headers: { 'x-city': city, 'x-sign': sign },
  });
  expect(found?.handling?.requestHeaders?.set).toEqual([['x-city', city]]);
});
