import { mandatorySchemas, suggestedSchemas } from '@wherry/kinds';
import { describe, expect, it } from 'vitest';
import type { UserInfo } from '../../auth/user.ts';
import { parseRequestInfo } from '../../request/request-info.ts';
import { distinguisherOf, inOrder, schemaFor } from './flow-schemas.ts';

const schemas = inOrder([...mandatorySchemas, ...suggestedSchemas]);
const user = (name: string, ...groups: string[]): UserInfo => ({
  name,
  uid: '',
  groups: [...groups, 'system:authenticated'],
  extra: {},
});
const admin = user('kubernetes-admin', 'system:masters');
const node = user('system:node:n1', 'system:nodes');
const scheduler = user('system:kube-scheduler');
const dns = user('system:serviceaccount:kube-system:dns', 'system:serviceaccounts');
const app = user('system:serviceaccount:shop:web', 'system:serviceaccounts');
const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/x';

describe('the FlowSchema of a request', () => {
  it.each<[UserInfo, string, string, string, string]>([
    [admin, 'GET', '/api/v1/pods', 'exempt', ''],
    [node, 'GET', '/healthz', 'probes', ''],
    [scheduler, 'PUT', leases, 'system-leader-election', 'system:kube-scheduler'],
    [dns, 'PUT', leases, 'system-leader-election', dns.name],
    [scheduler, 'DELETE', leases, 'kube-scheduler', 'kube-system'],
    [node, 'PUT', leases, 'system-node-high', node.name],
    [node, 'PATCH', '/api/v1/nodes/n1/status', 'system-node-high', node.name],
    [node, 'GET', '/api/v1/pods', 'system-nodes', node.name],
    [scheduler, 'POST', '/api/v1/namespaces/shop/pods/a/binding', 'kube-scheduler', 'shop'],
    [dns, 'GET', '/api/v1/services', 'kube-system-service-accounts', ''],
    [app, 'GET', '/api/v1/services', 'service-accounts', app.name],
    [user('jane'), 'GET', '/version', 'global-default', 'jane'],
  ])('%o %s %s: %s', (who, method, path, schema, flow) => {
    const info = parseRequestInfo(method, path, new URLSearchParams());
    const found = schemaFor(schemas, who, info);
    expect(found?.metadata?.name).toBe(schema);
    expect(found === undefined ? undefined : distinguisherOf(found, who, info)).toBe(flow);
  });

  it('none if it is cluster-scoped and the rule has only namespaces', () => {
    const [lease] = suggestedSchemas.filter(({ metadata }) => metadata?.name === 'system-leader-election');
    const info = parseRequestInfo('GET', '/apis/coordination.k8s.io/v1/leases', new URLSearchParams());
    expect(schemaFor(lease === undefined ? [] : [lease], scheduler, info)).toBeUndefined();
  });
});
