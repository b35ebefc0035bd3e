import type { EndpointSlice, Ingress, IngressClass, Service } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { CONTROLLER, isOurs } from './classes.ts';
import { destinationOf } from './endpoints.ts';
import { hostOf, matchRequest, pathOf } from './match.ts';
import { planRoutes, type RoutingTable } from './routing-table.ts';

/** The Service that gets a plain request. */
const serviceFor = (table: RoutingTable, host: string, path: string) =>
  matchRequest(table, host, path, { headers: {} })?.shares[0]?.backend?.service;
const to = (name: string) => ({ service: { name, port: { number: 80 } } });
/** `paths`: `/path` for a prefix, `=/path` for an exact one → service. */
const ingress = (
  name: string,
  host: string | undefined,
  paths: Record<string, string>,
  more: Ingress['spec'] = {},
): Ingress => ({
  metadata: { name, namespace: 'ns', creationTimestamp: `2025-01-0${name.length}T00:00:00Z` },
  spec: {
    rules: [
      {
        ...(host !== undefined && { host }),
        http: {
          paths: Object.entries(paths).map(([path, service]) => ({
            path: path.replace(/^=/, ''),
            pathType: path.startsWith('=') ? 'Exact' : 'Prefix',
            backend: to(service),
          })),
        },
      },
    ],
    ...more,
  },
});

describe('paths, by the table of upstream’s documentation', () => {
  it.each<[string, string, boolean]>([
    ['/', '/any/path', true],
    ['=/foo', '/foo', true],
    ['=/foo', '/bar', false],
    ['=/foo', '/foo/', false],
    ['=/foo/', '/foo', false],
    ['/foo', '/foo', true],
    ['/foo', '/foo/', true],
    ['/foo/', '/foo', true],
    ['/foo/', '/foo/', true],
    ['/aaa/bb', '/aaa/bbb', false],
    ['/aaa/bbb', '/aaa/bbb', true],
    ['/aaa/bbb/', '/aaa/bbb', true],
    ['/aaa/bbb', '/aaa/bbb/', true],
    ['/aaa/bbb', '/aaa/bbb/ccc', true],
    ['/aaa/bbb', '/aaa/bbbxyz', false],
    ['/foo', '/FOO', false],
  ])('%s and %s: %s', (path, requested, expected) => {
    const table = planRoutes([ingress('a', undefined, { [path]: 'yes' })]);
    expect(serviceFor(table, 'example.com', requested) === 'yes').toBe(expected);
  });
});

describe('matchRequest', () => {
  const table = planRoutes([
    ingress('a', 'foo.example.com', { '/': 'root', '/aaa': 'aaa', '/aaa/bbb': 'bbb', '=/aaa': 'exact' }),
    ingress('bb', '*.example.com', { '/wild': 'wild' }, { defaultBackend: to('wild-default') }),
    ingress('ccc', 'foo.example.com', { '/aaa': 'younger', '/new': 'new' }),
    ingress('dddd', 'bar.example.com', { '/only': 'only' }),
    ingress('eeeee', undefined, { '/any': 'any' }),
    { metadata: { name: 'f', namespace: 'ns' }, spec: { defaultBackend: to('default') } },
  ]);
  it.each<[string, string, string]>([
    ['foo.example.com', '/aaa/bbb/c', 'bbb'],
    ['foo.example.com', '/aaa', 'exact'],
    ['foo.example.com', '/aaa/c', 'aaa'],
    ['foo.example.com', '/new', 'new'],
    ['foo.example.com', '/', 'root'],
    ['x.example.com', '/wild/a', 'wild'],
    ['x.example.com', '/other', 'wild-default'],
    ['x.y.example.com', '/wild', 'default'],
    ['example.com', '/wild', 'default'],
    ['bar.example.com', '/wild', 'default'],
    ['other.org', '/any', 'any'],
    ['other.org', '/', 'default'],
  ])('%s%s → %s', (host, path, service) => expect(serviceFor(table, host, path)).toBe(service));

  it('matches nothing without a default backend', () => {
    expect(serviceFor(planRoutes([]), 'a.b', '/')).toBeUndefined();
  });
});

it.each([
  ['Example.com:8080', 'example.com'],
  ['example.com.', 'example.com'],
  ['[::1]:80', '[::1]'],
  [undefined, ''],
])('hostOf %s', (header, expected) => expect(hostOf(header)).toBe(expected));

it('pathOf leaves out the query', () => expect([pathOf('/a?b=/c'), pathOf(undefined)]).toEqual(['/a', '/']));

describe('isOurs', () => {
  const classOf = (name: string): IngressClass | undefined =>
    name === 'gone'
      ? undefined
      : { metadata: { name }, spec: { controller: name === 'ours' ? CONTROLLER : 'example.com/other' } };
  const annotated = { 'kubernetes.io/ingress.class': 'ours' };
  it.each<[string, Ingress, boolean, boolean]>([
    ['our class', { spec: { ingressClassName: 'ours' } }, false, true],
    ['another’s', { spec: { ingressClassName: 'nginx' } }, true, false],
    ['a class that is gone', { spec: { ingressClassName: 'gone' } }, true, false],
    ['our class by annotation', { metadata: { annotations: annotated }, spec: {} }, false, true],
    ['none', { spec: {} }, true, true],
    ['none, and those are not wanted', { spec: {} }, false, false],
  ])('%s', (_, subject, withoutClass, expected) => expect(isOurs(subject, { classOf, withoutClass })).toBe(expected));

  it('a listed class is ours only until another controller defines it', () => {
    const choice = { classOf, withoutClass: false, undefinedClasses: ['gone', 'nginx'] };
    const served = ['gone', 'nginx'].map((ingressClassName) => isOurs({ spec: { ingressClassName } }, choice));
    expect(served).toEqual([true, false]);
  });
});

describe('destinationOf', () => {
  const backend = { namespace: 'ns', service: 'web', port: 'http', ingress: 'ns/a' };
  const service: Service = { spec: { ports: [{ name: 'http', port: 80 }] } };
  const slice = (...endpoints: [string, boolean, boolean][]): EndpointSlice => ({
    addressType: 'IPv4',
    ports: [{ name: 'http', port: 8080 }],
    endpoints: endpoints.map(([ip, ready, serving]) => ({ addresses: [ip], conditions: { ready, serving } })),
  });
  it('uses ready endpoints, or else serving ones', () => {
    const of = (...endpoints: [string, boolean, boolean][]) => destinationOf(backend, service, [slice(...endpoints)]);
    expect(of(['10.0.0.1', true, true], ['10.0.0.2', false, true])).toEqual({
      kind: 'endpoints',
      origins: ['http://10.0.0.1:8080'],
    });
    expect(of(['10.0.0.2', false, true])).toMatchObject({ origins: ['http://10.0.0.2:8080'] });
    expect(of(['10.0.0.2', false, false])).toMatchObject({ why: 'service ns/web has no endpoints' });
  });
  it('reports why a backend is unusable', () => {
    expect(destinationOf(backend, undefined, [])).toMatchObject({ why: 'service ns/web does not exist' });
    expect(destinationOf({ ...backend, port: 81 }, service, [])).toMatchObject({
      why: 'service ns/web has no port 81',
    });
  });
});
