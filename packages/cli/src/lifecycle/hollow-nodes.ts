// What hollow nodes need of the API, and what is left of them when there are fewer.
import { type ClusterRole, type ClusterRoleBinding, isNotFound, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';
import { waitLimitMs } from '../context/wait-limit.ts';
import { requestProbe } from '../daemons/health.ts';
import { observeDaemons } from '../daemons/records.ts';
import { lastLogMessage } from '../daemons/start.ts';
import { hollowNodeNames, hollowUser, surplusNodes } from '../specs/hollow-nodes.ts';
import type { ClusterConfig } from '../state/config.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { adminClient } from './wait.ts';

const POLL_MS = 200;
/** The time limit is this plus `READY_MS_PER_NODE` for each node. */
const READY_MS_MAX = 60_000;
const READY_MS_PER_NODE = 50;
/** The most concurrent deletions. */
const CONCURRENCY = 16;

/**
 * The process may see all nodes and pods, write events, and ask who its callers are. Everything else it does in the names of its nodes, and of
 * no others: the Node authorizer and NodeRestriction then allow it what they allow each of these nodes' kubelets.
 */
function hollowRole(config: ClusterConfig): ClusterRole {
  return {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: { name: hollowUser },
    rules: [
      { apiGroups: [''], resources: ['nodes', 'pods'], verbs: ['list', 'watch'] },
      { apiGroups: [''], resources: ['events'], verbs: ['create', 'patch', 'update'] },
      { apiGroups: ['authentication.k8s.io'], resources: ['tokenreviews'], verbs: ['create'] },
      { apiGroups: ['authorization.k8s.io'], resources: ['subjectaccessreviews'], verbs: ['create'] },
      { apiGroups: [''], resources: ['groups'], resourceNames: ['system:nodes'], verbs: ['impersonate'] },
      {
        apiGroups: [''],
        resources: ['users'],
        resourceNames: hollowNodeNames(config).map((name) => `system:node:${name}`),
        verbs: ['impersonate'],
      },
    ],
  };
}

const hollowBinding: ClusterRoleBinding = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRoleBinding',
  metadata: { name: hollowUser },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: hollowUser },
  subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: hollowUser }],
};

/** Gives the process its rights, for as many nodes as it has now; without hollow nodes nobody has them. */
export async function ensureHollowRights(client: ApiClient, config: ClusterConfig, signal: AbortSignal): Promise<void> {
  if (config.hollowNodes === undefined) {
    await ignoreMissing(client.delete(resources.clusterrolebindings, hollowUser, { signal }));
    await ignoreMissing(client.delete(resources.clusterroles, hollowUser, { signal }));
    return;
  }
  const role = hollowRole(config);
  const patch = { rules: role.rules };
  try {
    await client.patch(resources.clusterroles, hollowUser, patch, { signal });
  } catch (error) {
    if (!isNotFound(error)) throw error;
    await client.create(resources.clusterroles, role, { signal });
    await client.create(resources.clusterrolebindings, hollowBinding, { signal });
  }
}

async function ignoreMissing(work: Promise<unknown>): Promise<boolean> {
  try {
    await work;
    return true;
  } catch (error) {
    if (!isNotFound(error)) throw error;
    return false;
  }
}

/**
 * Deletes the Node objects of hollow nodes that are no longer simulated, so that their pods are replaced. This includes
 * those left by an interrupted `up`.
 * @returns how many were deleted
 */
export async function removeSurplusNodes(
  layout: ClusterLayout,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<number> {
  const client = adminClient(layout);
  try {
    const { items } = await client.list(resources.nodes, { labelSelector: 'type=hollow', signal });
    const pending = surplusNodes(
      items.map(({ metadata }) => metadata?.name ?? ''),
      config,
    );
    let removed = 0;
    const work = async (): Promise<void> => {
      for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
        if (await ignoreMissing(client.delete(resources.nodes, name, { signal }))) removed++;
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, work));
    return removed;
  } finally {
    await client.close();
  }
}

/** Polls the daemon's /readyz, because repeatedly listing a thousand nodes would slow their registration. */
export async function waitForHollowNodes(
  context: Context,
  layout: ClusterLayout,
  report: (detail: string) => void,
): Promise<void> {
  const startMs = context.clock.monotonicMs();
  for (;;) {
    const daemon = observeDaemons(layout).find(({ record }) => record.spec.kind === 'hollow-nodes');
    if (daemon === undefined || daemon.state === 'gone') {
      throw new Failure(`hollow-nodes ended: ${await lastLogMessage(layout, 'hollow-nodes')}`);
    }
    const response = await requestProbe(daemon.record.spec.probe, '/readyz');
    if (response?.status === 200) return;
    const detail = /hollow-nodes failed: (\d+ of (\d+) .*)/.exec(response?.body ?? '');
    if (detail !== null) report(detail[1] ?? '');
    const msMax = waitLimitMs(context, READY_MS_MAX + READY_MS_PER_NODE * Number(detail?.[2] ?? 0));
    if (context.clock.monotonicMs() - startMs > msMax) {
      throw new Failure(`Waited ${Math.round(msMax / 1000)} s for hollow nodes: ${detail?.[1] ?? 'no answer'}`);
    }
    await context.clock.sleep(POLL_MS, context.signal);
  }
}
