// What both clusters hold: a node with a pod, a bootstrap token, and a user who may use one Secret and one pod by name.
import { eventually } from '../../harness/eventually.ts';

export const BOOTSTRAP_TOKEN = 'abcdef.0123456789abcdef';
export const core = '/api/v1/namespaces/default';
const rbac = '/apis/rbac.authorization.k8s.io/v1/namespaces/default';

const pod = (name, nodeName, secretName) => ({
  metadata: { name },
  spec: { nodeName, containers: [{ name: 'c', image: 'i' }], volumes: [{ name: 'v', secret: { secretName } }] },
});

export async function createObjects(side) {
  // `up` makes it beside the official API server, in case the controllers are Wherry's.
  await side.send(
    undefined,
    'DELETE',
    '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/wherry:controllers-on-kube-apiserver',
  );
  await side.must('POST', '/api/v1/namespaces/kube-system/secrets', {
    metadata: { name: 'bootstrap-token-abcdef' },
    type: 'bootstrap.kubernetes.io/token',
    stringData: {
      'token-id': 'abcdef',
      'token-secret': BOOTSTRAP_TOKEN.slice(7),
      'usage-bootstrap-authentication': 'true',
      'auth-extra-groups': 'system:bootstrappers:kubeadm:default-node-token',
    },
  });
  await eventually('the default service account exists', () => side.must('GET', `${core}/serviceaccounts/default`));
  for (const [name, node] of [
    ['own', 'node-1'],
    ['other', 'node-2'],
  ]) {
    await side.must('POST', '/api/v1/nodes', { metadata: { name: node } });
    await side.must('POST', `${core}/secrets`, { metadata: { name } });
    await side.must('POST', `${core}/pods`, pod(name, node, name));
  }
  const rules = [
    { apiGroups: [''], resources: ['secrets'], resourceNames: ['own'], verbs: ['*'] },
    {
      apiGroups: [''],
      resources: ['pods/eviction', 'pods/proxy', 'pods/binding'],
      resourceNames: ['own', 'own:80'],
      verbs: ['get', 'create'],
    },
    { apiGroups: [''], resources: ['pods/exec', 'pods/log', 'pods/proxy'], verbs: ['watch', 'proxy'] },
    { apiGroups: [''], resources: ['serviceaccounts'], resourceNames: ['default'], verbs: ['impersonate'] },
  ];
  await side.must('POST', `${rbac}/roles`, { metadata: { name: 'ann' }, rules });
  await side.must('POST', `${rbac}/rolebindings`, {
    metadata: { name: 'ann' },
    roleRef: { kind: 'Role', name: 'ann' },
    subjects: [{ kind: 'User', name: 'ann' }],
  });
  await side.must('PATCH', `${core}/pods/own/status`, {
    status: { podIP: '127.0.0.1', podIPs: [{ ip: '127.0.0.1' }] },
  });
  const { status } = await side.must('POST', `${core}/serviceaccounts/default/token`, { spec: {} });
  const bearer = (token) => ({ headers: { authorization: `Bearer ${token}` } });
  const identities = {
    ann: side.issue([[['CN', 'ann']]]),
    node: side.issue([[['O', 'system:nodes']], [['CN', 'system:node:node-1']]]),
    'bootstrap token': bearer(BOOTSTRAP_TOKEN),
    'default service account': bearer(status.token),
  };
  // The authorizers follow the objects through watches.
  await eventually('the new permissions hold', async () => {
    const reads = [
      [identities.ann, `${core}/secrets/own`],
      [identities.node, `${core}/secrets/own`],
      [identities['bootstrap token'], '/api/v1/nodes/node-1'],
    ];
    for (const [who, path] of reads) {
      if ((await side.send(who, 'GET', path)).code !== 200) {
        throw new Error(`cannot read ${path}`);
      }
    }
  });
  return identities;
}
