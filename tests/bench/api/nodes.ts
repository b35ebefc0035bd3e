import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';

/** Upstream's node-default.yaml: 4 CPUs, 32 GiB, 110 pods; three zones. An object only, as in scheduler_perf. */
export async function createNode(client: ApiClient, name: string, index: number): Promise<void> {
  const amounts = { cpu: '4', memory: '32Gi', pods: '110' };
  const labels = { 'kubernetes.io/hostname': name, 'topology.kubernetes.io/zone': `zone-${index % 3}` };
  const status = { capacity: amounts, allocatable: amounts, conditions: [{ type: 'Ready', status: 'True' }] };
  await client.create(resources.nodes, { metadata: { name, labels }, status });
  // Admission taints a new node as not ready, and no controller runs here to remove the taint.
  await client.patch(resources.nodes, name, { spec: { taints: null } }, { type: 'merge' });
}
