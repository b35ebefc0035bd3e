import type { Service, ServiceSpec } from '@wherry/api';
import { expect, it } from 'vitest';
import { startTestServer, type TestServer } from '../../testing/test-server.ts';

const services = '/api/v1/namespaces/default/services';
const ranges = '/apis/networking.k8s.io/v1/servicecidrs';
const serviceRange = '10.96.0.0/16,fd00:10:96::/112';

const create = async (api: TestServer, name: string, spec: ServiceSpec) => {
  const { json, status } = await api.request('POST', services, {
    body: { metadata: { name }, spec: { ports: [{ port: 80 }], ...spec } },
  });
  if (status !== 201) {
    throw new Error(json.message);
  }
  return (json as Service).spec;
};
const change = async (api: TestServer, name: string, spec: object) => {
  const { json, status } = await api.request('PATCH', `${services}/${name}`, {
    body: { spec },
    contentType: 'application/merge-patch+json',
  });
  if (status !== 200) {
    throw new Error(json.message);
  }
  return (json as Service).spec;
};
/** The cluster IPs of one Service, by IP family. */
const taken = async (api: TestServer, name: string) => {
  const { json } = await api.request('GET', '/apis/networking.k8s.io/v1/ipaddresses');
  const own = (json.items ?? []).filter(({ spec }) => (spec['parentRef'] as { name: string }).name === name);
  return Object.fromEntries(
    own.map(({ metadata }) => [metadata?.labels?.['ipaddress.kubernetes.io/ip-family'], metadata?.name]),
  );
};

it('a Service allocates its second address and releases it', async () => {
  await using api = await startTestServer({ serviceRange });
  const single = await create(api, 'web', {});
  expect(single).toMatchObject({ ipFamilies: ['IPv4'], ipFamilyPolicy: 'SingleStack' });
  const dual = await change(api, 'web', { ipFamilyPolicy: 'PreferDualStack' });
  expect(dual).toMatchObject({ ipFamilies: ['IPv4', 'IPv6'], clusterIP: single?.clusterIP });
  const [first, second] = dual?.clusterIPs ?? [];
  expect(first).toBe(single?.clusterIP);
  expect(second).toMatch(/^fd00:10:96::/);
  expect(await taken(api, 'web')).toEqual({ IPv4: first, IPv6: second });
  expect(await change(api, 'web', { ipFamilyPolicy: 'SingleStack' })).toMatchObject({ clusterIPs: [first] });
  expect(await taken(api, 'web')).toEqual({ IPv4: first });
  await change(api, 'web', { ipFamilyPolicy: 'RequireDualStack', clusterIPs: [first, 'FD00:10:96::00AB'] });
  expect(await taken(api, 'web')).toEqual({ IPv4: first, IPv6: 'fd00:10:96::ab' });
  await api.request('DELETE', `${services}/web`);
  expect(await taken(api, 'web')).toEqual({});
});

it('a repair covers addresses of both families', async () => {
  await using api = await startTestServer({ serviceRange });
  const spec = await create(api, 'web', { ipFamilyPolicy: 'RequireDualStack', ipFamilies: ['IPv6'] });
  const [first = '', second = ''] = spec?.clusterIPs ?? [];
  await api.request('DELETE', `/apis/networking.k8s.io/v1/ipaddresses/${first}`);
  await api.server.registry.allocation.repair();
  expect(await taken(api, 'web')).toEqual({ IPv6: first, IPv4: second });
});

it('Services default to the first family', async () => {
  await using api = await startTestServer({ serviceRange: 'fd00:10:96::/112,10.96.0.0/16' });
  expect(await create(api, 'web', {})).toMatchObject({ ipFamilies: ['IPv6'] });
  const { json } = await api.request('GET', `${services}/kubernetes`);
  expect(json.spec).toMatchObject({ clusterIPs: ['fd00:10:96::1'], ipFamilyPolicy: 'SingleStack' });
});

it('a cluster can add a second family, which leaves existing Services unchanged', async () => {
  await using before = await startTestServer({ serviceRange: '10.96.0.0/16' });
  await create(before, 'old', { ipFamilyPolicy: 'PreferDualStack' });
  await using api = await startTestServer({ serviceRange, storage: before.storage });
  const { json } = await api.request('GET', `${ranges}/kubernetes`);
  expect(json.spec).toEqual({ cidrs: serviceRange.split(',') });
  expect(await change(api, 'old', { sessionAffinity: 'ClientIP' })).toMatchObject({ ipFamilies: ['IPv4'] });
  expect(await change(api, 'old', { ipFamilyPolicy: 'RequireDualStack' })).toMatchObject({
    ipFamilies: ['IPv4', 'IPv6'],
  });
});
