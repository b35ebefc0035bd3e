import type { HTTPIngressPath, Ingress } from '@wherry/api';
import { expect, it } from 'vitest';
import { matchRequest } from './match.ts';
import { restrictionOf } from './restrictions.ts';
import { planRoutes } from './routing-table.ts';

const NGINX = 'nginx.ingress.kubernetes.io';

function ingress(path: string, pathType: HTTPIngressPath['pathType'], annotations = {}): Ingress {
  const backend = { service: { name: 'web', port: { number: 80 } } };
  return {
    metadata: { name: path, namespace: 'ns', annotations },
    spec: { rules: [{ host: 'shop', http: { paths: [{ path, pathType, backend }] } }] },
  };
}

/** Whether a request is refused, while another Ingress serves all paths of the host. */
function isRefused(restricted: Ingress, path: string): boolean {
  const table = planRoutes([ingress('/', 'Prefix'), restricted], [], restrictionOf);
  return matchRequest(table, 'shop', path, { headers: {} })?.refusal !== undefined;
}

it.each([
  [`${NGINX}/auth-type`, 'basic', true, false],
  [`${NGINX}/auth-url`, 'https://login.example', true, false],
  [`${NGINX}/whitelist-source-range`, '192.0.2.0/24', true, false],
  [`${NGINX}/denylist-source-range`, '192.0.2.0/24', true, false],
  [`${NGINX}/configuration-snippet`, 'deny all;', true, false],
  [`${NGINX}/auth-tls-secret`, 'ns/ca', true, true],
  [`${NGINX}/server-snippet`, 'location /x { return 403; }', true, true],
  ['traefik.ingress.kubernetes.io/router.middlewares', 'ns-basic-auth@kubernetescrd', true, false],
  [`${NGINX}/configuration-snippet`, 'add_header A b;', false, false],
  [`${NGINX}/enable-modsecurity`, 'false', false, false],
  [`${NGINX}/rewrite-target`, '/', false, false],
  ['example.com/auth-type', 'basic', false, false],
])('%s: %s refuses its path: %s, and the rest of its host: %s', (name, value, own, others) => {
  const restricted = ingress('/admin', 'Prefix', { [name]: value });
  expect([isRefused(restricted, '/admin'), isRefused(restricted, '/')]).toEqual([own, others]);
});

it.each<[string, HTTPIngressPath['pathType'], string, boolean]>([
  ['/admin', 'Prefix', '/admin/users', true],
  ['/admin', 'Prefix', '//admin', true],
  ['/admin', 'Prefix', '/%61dmin', true],
  ['/admin', 'Prefix', '/shop/../admin', true],
  ['/admin', 'Prefix', '/administrator', false],
  ['/admin', 'Prefix', '/a%20b', false],
  ['/admin', 'Exact', '/admin/users', false],
  ['/admin(/|$)(.*)', 'ImplementationSpecific', '/Admin/users', true],
  ['/api/v[0-9]+', 'ImplementationSpecific', '/api/v2', true],
  ['/admin.*', 'ImplementationSpecific', '/admin', true],
  ['/admin.*', 'ImplementationSpecific', '/shop', false],
])('a restricted path %s of type %s refuses %s: %s', (path, type, requested, expected) => {
  expect(isRefused(ingress(path, type, { [`${NGINX}/auth-type`]: 'basic' }), requested)).toBe(expected);
});
