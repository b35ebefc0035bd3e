import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startTestServer, type TestServer } from '../testing/test-server.ts';
import { forResource } from './authorizer.ts';
import { NodeAuthorizer } from './node-authorizer.ts';

let api: TestServer;

/** A pod on n1 with a claim whose volume needs a secret of another namespace; n2 has nothing. */
beforeAll(async () => {
  api = await startTestServer();
  const create = async (target: string, name: string, rest: object) => {
    const { status, json } = await api.request('POST', target, { body: { metadata: { name }, ...rest } });
    expect([status, json.message]).toEqual([201, undefined]);
  };
  const core = '/api/v1/namespaces/default';
  await create(`${core}/serviceaccounts`, 'default', {});
  const accessModes = ['ReadWriteOnce'];
  const csi = { driver: 'd', volumeHandle: 'h', nodeStageSecretRef: { namespace: 'kube-system', name: 'staging' } };
  const claimRef = { namespace: 'default', name: 'claim' };
  await create('/api/v1/persistentvolumes', 'volume', {
    spec: { accessModes, csi, claimRef, capacity: { storage: '1Gi' }, storageClassName: '' },
  });
  await create(`${core}/persistentvolumeclaims`, 'claim', {
    spec: { accessModes, volumeName: 'volume', storageClassName: '', resources: { requests: { storage: '1Gi' } } },
  });
  const volumes = [
    { name: 'v', persistentVolumeClaim: { claimName: 'claim' } },
    { name: 's', secret: { secretName: 'used' } },
  ];
  await create(`${core}/pods`, 'pod', { spec: { nodeName: 'n1', volumes, containers: [{ name: 'c', image: 'i' }] } });
  const source = { persistentVolumeName: 'volume' };
  await create('/apis/storage.k8s.io/v1/volumeattachments', 'attached', {
    spec: { attacher: 'd', nodeName: 'n1', source },
  });
  await create('/apis/resource.k8s.io/v1/resourceslices', 'slice', {
    spec: { driver: 'd.example.com', nodeName: 'n1', pool: { name: 'n1', generation: 1, resourceSliceCount: 1 } },
  });
});
afterAll(() => api[Symbol.asyncDispose]());

async function ask(node: string, verb: string, target: string, selector = ''): Promise<string> {
  const [path = '', name = ''] = target.split(' ');
  const [group = '', rest = ''] = path.split(':');
  const [resource = '', subresource = ''] = rest.split('/');
  const namespaced = /^(secrets|configmaps|pods|persistentvolumeclaims|serviceaccounts)$/.test(resource);
  const [namespace, own = ''] = name.includes('/') ? name.split('/') : [namespaced ? 'default' : '', name];
  const about = { verb, group, resource, subresource, name: own, ...(namespace === '' ? {} : { namespace }) };
  const fieldSelector = selector === '' ? {} : { fieldSelector: { rawSelector: selector } };
  const spec = {
    user: `system:node:${node}`,
    groups: ['system:nodes'],
    resourceAttributes: { ...about, ...fieldSelector },
  };
  const { json } = await api.request('POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', { body: { spec } });
  const status = json.status as { readonly allowed: boolean; readonly reason?: string };
  return status.allowed ? 'yes' : (status.reason?.replace(/^node: /, '') ?? 'no');
}

const unrelated = (node: string) => `no relationship found between node '${node}' and this object`;

describe('a kubelet may', () => {
  it.each([
    ['get', ':secrets used'],
    ['watch', ':secrets used'],
    ['get', ':secrets kube-system/staging'],
    ['get', ':persistentvolumeclaims claim'],
    ['update', ':persistentvolumeclaims/status claim'],
    ['get', ':persistentvolumes volume'],
    ['get', 'storage.k8s.io:volumeattachments attached'],
    ['get', ':serviceaccounts default'],
    ['create', ':serviceaccounts/token default'],
    ['get', ':pods pod'],
    ['update', 'resource.k8s.io:resourceslices slice'],
  ])('%s %s where its pods need it, and only there', async (verb, target) => {
    expect(await ask('n1', verb, target)).toBe('yes');
    expect(await ask('n2', verb, target)).toBe(unrelated('n2'));
  });

  it.each([
    ['get', ':nodes n1', '', 'yes'],
    ['get', ':nodes n2', '', "node 'n1' cannot read 'n2', only its own Node object"],
    ['list', ':nodes', '', "node 'n1' cannot read all nodes, only its own Node object"],
    ['delete', ':nodes n1', '', 'no'],
    ['list', ':pods', 'spec.nodeName=n1', 'yes'],
    ['list', ':pods', 'spec.nodeName=n2', 'can only list/watch pods with spec.nodeName field selector'],
    ['update', ':pods pod', '', 'no'],
    ['create', ':pods/eviction pod', '', 'yes'],
    ['create', ':pods/exec pod', '', 'no'],
    ['update', ':secrets used', '', 'can only read resources of this type'],
    ['list', ':secrets', '', 'No Object name found'],
    ['list', ':persistentvolumes', '', 'can only get individual resources of this type'],
    ['update', ':serviceaccounts default', '', 'can only create tokens for individual service accounts'],
    ['get', 'coordination.k8s.io:leases kube-node-lease/n1', '', 'yes'],
    [
      'get',
      'coordination.k8s.io:leases kube-system/n1',
      '',
      'can only access leases in the "kube-node-lease" system namespace',
    ],
    [
      'list',
      'coordination.k8s.io:leases kube-node-lease/',
      '',
      'can only get, create, update, patch, or delete a node lease',
    ],
    ['get', 'storage.k8s.io:csinodes n2', '', 'can only access CSINode with the same name as the requesting node'],
    ['list', 'resource.k8s.io:resourceslices', 'spec.nodeName=n1', 'yes'],
    [
      'list',
      'resource.k8s.io:resourceslices',
      '',
      'can only list/watch/deletecollection resourceslices with nodeName field selector',
    ],
    ['watch', ':services', '', 'yes'],
    ['delete', ':services', '', 'no'],
    ['create', ':nodes', '', 'yes'],
    ['patch', ':nodes n1', '', 'yes'],
    ['update', ':nodes/status n1', '', 'yes'],
    ['get', ':nodes/proxy n1', '', 'no'],
    ['get', ':secrets/other used', '', 'cannot read subresource'],
    ['get', ':secrets kube-system/other', '', unrelated('n1')],
    ['create', 'coordination.k8s.io:leases kube-node-lease/', '', 'yes'],
    [
      'get',
      'coordination.k8s.io:leases kube-node-lease/n2',
      '',
      'can only access node lease with the same name as the requesting node',
    ],
    ['get', 'storage.k8s.io:csinodes n1', '', 'yes'],
    ['get', 'storage.k8s.io:csinodes/status n1', '', 'cannot authorize CSINode subresources'],
    ['watch', 'storage.k8s.io:csinodes n1', '', 'can only get, create, update, patch, or delete a CSINode'],
    ['get', 'resource.k8s.io:resourceslices/status slice', '', 'cannot authorize ResourceSlice subresources'],
    ['create', 'events.k8s.io:events', '', 'yes'],
  ])('%s %s %s: %s', async (verb, target, selector, answer) => {
    expect(await ask('n1', verb, target, selector)).toBe(answer);
  });
});

describe('the pods of a node', () => {
  function setUp() {
    const roleDelay = { isWaiting: false };
    let onPod = (_event) => {};
    const onChange = (_resource, handler) => {
      onPod = handler;
    };
    const authorizer = new NodeAuthorizer({ onChange }, roleDelay);
    const on = (node) => node && { attributes: { fields: { 'spec.nodeName': node } } };
    const kubelet = { name: 'system:node:n1', groups: ['system:nodes'] };
    return {
      authorizer,
      roleDelay,
      kubelet,
      move: (name, from, to) => onPod({ entry: { namespace: 'default', name }, previous: on(from), current: on(to) }),
      get: (name, user = kubelet) =>
        authorizer.authorize(forResource(user, 'get', { resource: 'pods', namespace: 'default', name })),
    };
  }

  it('are its own until they are deleted, and not before the server has read them', () => {
    const { roleDelay, move, get } = setUp();
    move('a', undefined, 'n1');
    move('b', undefined, 'n1');
    move('a', 'n1', undefined);
    expect([get('a').kind, get('b').kind]).toEqual(['noOpinion', 'allow']);
    roleDelay.isWaiting = true;
    expect(get('b').kind).toBe('noOpinion');
  });

  it.each([
    [{ name: 'system:node:n1', groups: [] }, ''],
    [{ name: 'system:node:', groups: ['system:nodes'] }, 'unknown node for user "system:node:"'],
  ])('are not those of %j', (user, reason) => {
    const { move, get } = setUp();
    move('a', undefined, 'n1');
    expect(get('a', user)).toEqual({ kind: 'noOpinion', reason });
  });

  it("make a kubelet's list of rules incomplete", () => {
    const { authorizer, kubelet } = setUp();
    expect([kubelet, { name: 'ann', groups: [] }].map((user) => authorizer.rulesFor(user).incomplete)).toEqual([
      true,
      false,
    ]);
  });
});
