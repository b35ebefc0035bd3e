import { stallFreeClock } from '@wherry/daemon/testing';
import { createMemoryStore } from '@wherry/store/client';
import { expect, test } from 'vitest';
import { ClientStorage } from '../storage/client-storage.ts';
import { bootstrap, startTestServer } from '../testing/test-server.ts';

const target = '/api/v1/namespaces/default/services/kubernetes';
const setUp = {
  serviceRange: '10.96.0.0/12',
  securePort: 6443,
  clientAuthority: 'PEM',
  frontProxy: undefined,
  authorizationModes: ['Node', 'RBAC'],
};

test('started on another port, the server updates the kubernetes Service and keeps its annotations', async () => {
  await using api = await startTestServer();
  await api.request('PATCH', target, {
    body: { metadata: { annotations: { note: 'kept' } } },
    contentType: 'application/merge-patch+json',
  });
  await bootstrap(api.server, { ...setUp, securePort: 7443 });
  const { json } = await api.request('GET', target);
  expect(json.spec).toMatchObject({
    clusterIP: '10.96.0.1',
    ports: [{ name: 'https', protocol: 'TCP', port: 443, targetPort: 7443 }],
  });
  expect(json.metadata?.annotations).toEqual({ note: 'kept' });
});

test('restarted with unchanged settings, the server writes nothing', async () => {
  await using api = await startTestServer();
  const before = await api.storage.currentRevision();
  await bootstrap(api.server, setUp);
  expect(await api.storage.currentRevision()).toBe(before);
});

test('upstream’s priority levels exist, and are restored at start unless they opt out of auto-update', async () => {
  await using api = await startTestServer();
  const levels = '/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations';
  const { json } = await api.request('GET', levels);
  const names = ['catch-all', 'exempt', 'global-default', 'leader-election', 'node-high', 'system'];
  expect(json.items?.map(({ metadata }) => metadata?.name)).toEqual([...names, 'workload-high', 'workload-low']);
  const change = async (name: string, annotations: object) => {
    const body = { metadata: { annotations }, spec: { limited: { nominalConcurrencyShares: 7 } } };
    await api.request('PATCH', `${levels}/${name}`, { body, contentType: 'application/merge-patch+json' });
  };
  await change('system', {});
  await change('node-high', { 'apf.kubernetes.io/autoupdate-spec': 'false' });
  await bootstrap(api.server, setUp);
  const shares = async (name: string) => (await api.request('GET', `${levels}/${name}`)).json.spec?.['limited'];
  expect(await shares('system')).toMatchObject({ nominalConcurrencyShares: 30 });
  expect(await shares('node-high')).toMatchObject({ nominalConcurrencyShares: 7 });
});

test('servers that bootstrap a cluster concurrently do not fail on each other’s writes', async () => {
  const store = () => new ClientStorage(createMemoryStore({ clock: stallFreeClock }), stallFreeClock);
  for (let round = 0; round < 5; round += 1) {
    const storage = store();
    const servers = await Promise.all([1, 2, 3].map(() => startTestServer({ storage })));
    const [first] = servers;
    expect((await first?.request('GET', target))?.json.spec?.['clusterIP']).toBe('10.96.0.1');
    for (const server of servers) {
      await server[Symbol.asyncDispose]();
    }
    await storage.close();
  }
});

test.each([
  ['takes over the address of a kubernetes Service that was never written', 'kubernetes', 200],
  ['leaves the address of another Service alone', 'other', 404],
])('the server %s', async (_, name, status) => {
  await using api = await startTestServer();
  const addresses = '/apis/networking.k8s.io/v1/ipaddresses';
  await api.request('DELETE', target);
  const parentRef = { resource: 'services', namespace: 'default', name };
  await api.request('POST', addresses, { body: { metadata: { name: '10.96.0.1' }, spec: { parentRef } } });
  await expect(bootstrap(api.server, setUp)).rejects.toThrow('provided IP is already allocated');
  await Promise.allSettled([bootstrap(api.server, setUp)]);
  expect((await api.request('GET', target)).status).toBe(status);
  expect((await api.request('GET', `${addresses}/10.96.0.1`)).json.spec).toMatchObject({ parentRef });
});

test('a deleted binding for public information returns with the subjects of a protected system:discovery', async () => {
  await using api = await startTestServer();
  const bindings = '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings';
  const subjects = [{ kind: 'Group', name: 'staff' }];
  const body = { metadata: { annotations: { 'rbac.authorization.kubernetes.io/autoupdate': 'false' } }, subjects };
  await api.request('PATCH', `${bindings}/system:discovery`, { body, contentType: 'application/merge-patch+json' });
  await api.request('DELETE', `${bindings}/system:public-info-viewer`);
  await api.server.registry.objects.fresh();
  await bootstrap(api.server, setUp);
  expect((await api.request('GET', `${bindings}/system:public-info-viewer`)).json).toMatchObject(body);
});
