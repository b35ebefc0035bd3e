import { expect, it } from 'vitest';
import { podRequestSpec } from '../testing/pod-request.ts';
import { allApis, startTestServer } from '../testing/test-server.ts';

const migrations = (version: string) => `/apis/storagemigration.k8s.io/${version}/storageversionmigrations`;
const requests = (version: string) => `/apis/certificates.k8s.io/${version}/namespaces/default/podcertificaterequests`;
const metadata = { name: 'one' };

it('a StorageVersionMigration of v1beta1 names no version', async () => {
  await using api = await startTestServer(allApis);
  const spec = { resource: { group: '', resource: 'secrets' } };
  expect((await api.request('POST', migrations('v1beta1'), { body: { metadata, spec } })).json.spec).toEqual(spec);
});

it('a PodCertificateRequest of v1beta1 has annotations with a domain, and is served as v1 too', async () => {
  await using api = await startTestServer(allApis);
  const create = (unverifiedUserAnnotations: object) =>
    api.request('POST', requests('v1beta1'), {
      body: { metadata, spec: { ...podRequestSpec, unverifiedUserAnnotations } },
    });
  expect((await create({ team: 'a' })).json.message).toContain('must be a domain-prefixed key');
  expect((await create({ 'example.com/team': 'a' })).status).toBe(201);
  expect((await api.request('GET', `${requests('v1')}/one`)).json.spec.maxExpirationSeconds).toBe(86_400);
});

it('a DeviceTaintRule has a status', async () => {
  await using api = await startTestServer(allApis);
  const rules = '/apis/resource.k8s.io/v1alpha3/devicetaintrules';
  const deviceSelector = { driver: 'gpu.example.com' };
  const body = { metadata, spec: { deviceSelector, taint: { key: 'worn', effect: 'NoSchedule' } } };
  expect((await api.request('POST', rules, { body })).json).toMatchObject({ ...body, status: {} });
  const status = { conditions: [{ type: 'EvictionInProgress', status: 'Perhaps' }] };
  const { json } = await api.request('PUT', `${rules}/one/status`, { body: { ...body, status } });
  expect(json.message).toContain('status.conditions[0].status: Unsupported value');
});

it('a field whose feature gate is off passes strict validation, and is dropped', async () => {
  await using api = await startTestServer(allApis);
  const spec = { containers: [{ name: 'web', image: 'web' }], schedulingGroup: { podGroupName: 'workers' } };
  const path = '/api/v1/namespaces/default/podtemplates?fieldValidation=Strict';
  const { status, json } = await api.request('POST', path, { body: { metadata, template: { spec } } });
  expect([status, json.template.spec.schedulingGroup]).toEqual([201, undefined]);
});

it.each([
  ['resource.k8s.io/v1beta1', 'deviceclasses', 'DeviceClass'],
  ['coordination.k8s.io/v1alpha2', 'leasecandidates', 'LeaseCandidate'],
  ['admissionregistration.k8s.io/v1alpha1', 'mutatingadmissionpolicies', 'MutatingAdmissionPolicy'],
])('%s warns that v1.35 deprecates it', async (version, resource, kind) => {
  await using api = await startTestServer(allApis);
  const { headers } = await api.request('GET', `/apis/${version}/${resource}`);
  expect(String(headers.warning)).toBe(`299 - "${version} ${kind} is deprecated in v1.35+, unavailable in v1.38+"`);
});
