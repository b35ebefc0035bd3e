import { expect, it } from 'vitest';
import { startTestServer } from '../testing/test-server.ts';

const user = { name: 'deputy', groups: [] };
const asAnyUser = {
  apiGroups: ['authentication.k8s.io'],
  resources: ['users', 'groups'],
  verbs: ['impersonate:user-info'],
};
const onConfigMaps = { apiGroups: [''], resources: ['configmaps'], verbs: ['impersonate-on:user-info:list'] };

it('a constrained mode permits only the requests that it names, and never system:masters', async () => {
  await using api = await startTestServer();
  const create = (resource: string, name: string, rest: object) =>
    api.request('POST', `/apis/rbac.authorization.k8s.io/v1/${resource}`, { body: { metadata: { name }, ...rest } });
  const lister = { apiGroups: [''], resources: ['configmaps', 'secrets'], verbs: ['list'] };
  for (const [name, rules] of Object.entries({ deputy: [asAnyUser, onConfigMaps], ann: [lister] })) {
    await create('clusterroles', name, { rules });
    await create('clusterrolebindings', name, {
      roleRef: { kind: 'ClusterRole', name },
      subjects: [{ kind: 'User', name }],
    });
  }
  const list = async (resource: string, more = {}) => {
    const headers = { 'impersonate-user': 'ann', ...more };
    return (await api.request('GET', `/api/v1/${resource}`, { user, headers })).json.message;
  };
  expect(await list('configmaps')).toBeUndefined();
  expect(await list('secrets')).toContain('User "deputy" cannot impersonate-on:user-info:list resource "secrets"');
  expect(await list('configmaps', { 'impersonate-group': 'system:masters' })).toContain('group is not allowed');
});
