// A client that impersonates a node. The process's own identity may do little more than impersonate its nodes, so each
// request is authorized exactly as that node's kubelet would be.
import { ApiClient, type Transport } from '@wherry/client';

export function impersonateNode(transport: Transport, nodeName: string): ApiClient {
  const names = { 'impersonate-user': `system:node:${nodeName}`, 'impersonate-group': 'system:nodes' };
  return new ApiClient({
    request: (request) => transport.request({ ...request, headers: Object.assign({}, request.headers, names) }),
    close: () => Promise.resolve(),
  });
}
