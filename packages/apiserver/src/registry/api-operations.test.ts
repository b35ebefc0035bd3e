import { resourceTable } from '@wherry/api';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ProtobufClient } from '../testing/protobuf-client.ts';
import { startTestServer, type TestServer } from '../testing/test-server.ts';

/**
 * The steps of upstream's conformance tests "should support … API operations", in protobuf as client-go sends them:
 * discovery, three creates, get, lists, a watch, patch and update of the object and of its status, delete and
 * deletecollection.
 */
const labels = { app: 'x' };
const containers = [{ name: 'c', image: 'i' }];
const template = { metadata: { labels }, spec: { containers } };
const jobTemplate = { ...template, spec: { containers, restartPolicy: 'Never' } };
const selector = { matchLabels: labels };
const example = 'example.com/e2e';
const target = { kind: 'Deployment', name: 'x', apiVersion: 'apps/v1' };
const rules = [{ verbs: ['get'], apiGroups: [''], resources: ['pods'] }];
const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' };
const quota = { hard: { pods: '1' } };
const attachment = { attacher: 'example.com', nodeName: 'n', source: { persistentVolumeName: 'v' } };
const flow = {
  matchingPrecedence: 10_000,
  priorityLevelConfiguration: { name: 'global-default' },
  distinguisherMethod: { type: 'ByUser' },
  rules: [
    {
      subjects: [{ kind: 'User', user: { name: 'nobody' } }],
      nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
    },
  ],
};
const objects: Readonly<Record<string, object>> = {
  configmaps: { data: { a: 'b' } },
  secrets: { stringData: { a: 'b' } },
  services: { spec: { ports: [{ port: 80 }] } },
  endpoints: {},
  serviceaccounts: {},
  podtemplates: { template },
  replicationcontrollers: { spec: { replicas: 0, selector: labels, template } },
  resourcequotas: { spec: quota },
  limitranges: { spec: { limits: [{ type: 'Container', default: { cpu: '1' } }] } },
  persistentvolumes: {
    spec: { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/tmp/x' } },
  },
  deployments: { spec: { replicas: 0, selector, template } },
  replicasets: { spec: { replicas: 0, selector, template } },
  statefulsets: { spec: { replicas: 0, selector, template, serviceName: 's' } },
  daemonsets: { spec: { selector, template } },
  controllerrevisions: { revision: 1, data: { spec: {} } },
  jobs: { spec: { template: jobTemplate } },
  cronjobs: { spec: { schedule: '* * * * *', jobTemplate: { spec: { template: jobTemplate } } } },
  horizontalpodautoscalers: { spec: { maxReplicas: 2, scaleTargetRef: target } },
  leases: { spec: { holderIdentity: 'x' } },
  endpointslices: { addressType: 'IPv4', endpoints: [] },
  ingresses: { spec: { defaultBackend: { service: { name: 's', port: { number: 80 } } } } },
  ingressclasses: { spec: { controller: example } },
  networkpolicies: { spec: { podSelector: {} } },
  runtimeclasses: { handler: 'x' },
  poddisruptionbudgets: { spec: { minAvailable: 1, selector } },
  priorityclasses: { value: 1 },
  storageclasses: { provisioner: example },
  volumeattachments: { spec: attachment },
  csidrivers: { spec: {} },
  csinodes: { spec: { drivers: [] } },
  clusterroles: { rules },
  roles: { rules },
  clusterrolebindings: { roleRef, subjects: [] },
  rolebindings: { roleRef, subjects: [] },
  flowschemas: { spec: flow },
  prioritylevelconfigurations: {
    spec: { type: 'Limited', limited: { nominalConcurrencyShares: 2, limitResponse: { type: 'Reject' } } },
  },
};
/** Resources whose status writes ignore metadata, with a sample status. */
const statusAlone: Readonly<Record<string, object>> = {
  flowschemas: { conditions: [{ type: 'E2E', status: 'False', reason: 'e2e' }] },
  prioritylevelconfigurations: { conditions: [{ type: 'E2E', status: 'False', reason: 'e2e' }] },
  volumeattachments: { attached: true },
  csinodes: {},
};
const tested = resourceTable.filter(({ resource, preferred }) => preferred && Object.hasOwn(objects, resource));

let api: TestServer;
let client: ProtobufClient;
beforeAll(async () => {
  api = await startTestServer();
  client = new ProtobufClient(api);
});
afterAll(async () => {
  await api[Symbol.asyncDispose]();
});

it.each(tested)('$resource', async (served) => {
  const { group, version, resource, kind, namespaced, subresources } = served;
  const apiVersion = group === '' ? version : `${group}/${version}`;
  const root = group === '' ? '/api/v1' : `/apis/${apiVersion}`;
  const found = JSON.parse((await api.request('GET', root)).text) as { resources: { name: string }[] };
  expect(found.resources.map(({ name }) => name)).toContain(resource);

  const base = `${root}${namespaced ? '/namespaces/default' : ''}/${resource}`;
  const selected = `${base}?labelSelector=e2e%3D${resource}`;
  const metadata = { generateName: 'e2e-', labels: { e2e: resource } };
  const names: string[] = [];
  for (let index = 0; index < 3; index += 1) {
    const { status, object } = await client.request('POST', base, { kind, apiVersion, metadata, ...objects[resource] });
    expect([status, object.message]).toEqual([201, undefined]);
    names.push(object.metadata?.name ?? '');
  }
  const one = `${base}/${names[0]}`;
  expect((await client.request('GET', one)).object).toMatchObject({ kind, apiVersion, metadata: { name: names[0] } });
  const list = (await client.request('GET', selected)).object;
  expect(list.items).toHaveLength(3);
  expect(
    (await client.request('GET', `${root}/${resource}?labelSelector=e2e%3D${resource}`)).object.items,
  ).toHaveLength(3);

  const watch = await client.watch(`${selected}&watch=true&resourceVersion=${list.metadata?.resourceVersion}`);
  const annotate = async (path: string, name: string) => {
    const body = { metadata: { annotations: { [name]: 'true' } } };
    const { status } = await api.request('PATCH', path, { body, contentType: 'application/merge-patch+json' });
    expect(status).toBe(200);
    const next = await watch.next();
    expect([next.type, next.object.metadata?.annotations?.[name]]).toEqual(['MODIFIED', 'true']);
  };
  const replace = async (path: string, name: string) => {
    const { object } = await client.request('GET', path);
    const annotations = { ...object.metadata?.annotations, [name]: 'true' };
    const answer = await client.request('PUT', path, { ...object, metadata: { ...object.metadata, annotations } });
    expect([answer.status, answer.object.metadata?.annotations]).toEqual([200, annotations]);
    expect((await watch.next()).type).toBe('MODIFIED');
  };
  const hasStatus = subresources.some(({ name }) => name === 'status');
  for (const path of hasStatus && statusAlone[resource] === undefined ? [one, `${one}/status`] : [one]) {
    await annotate(path, `patched${path.length}`);
    await replace(path, `updated${path.length}`);
  }
  const status = statusAlone[resource];
  if (status !== undefined) {
    const options = { body: { status }, contentType: 'application/merge-patch+json' };
    expect((await api.request('PATCH', `${one}/status`, options)).json.status).toMatchObject(status);
  }
  expect((await client.request('DELETE', one)).status).toBe(200);
  expect((await client.request('DELETE', selected)).status).toBe(200);
  const left = (await client.request('GET', selected)).object.items ?? [];
  expect(left.filter((item) => item.metadata?.deletionTimestamp === undefined)).toEqual([]);
  expect(['DELETED', 'MODIFIED']).toContain((await watch.next()).type);
  watch.close();
});
