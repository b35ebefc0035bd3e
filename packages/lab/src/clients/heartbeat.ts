// What a kubelet sends to show that its node is alive, with upstream's intervals.
import { ignoreErrors, isConditionTrue, type Node, StatusError } from '@wherry/api';
import { type ApiRequest, readBody } from '@wherry/client';
import { jitter } from '@wherry/daemon';
import { exponentialBackoffMs, rfc3339 } from '@wherry/formats';
import type { CrowdClient, Identity } from './client.ts';

const RENEW_EVERY_MS = 10_000;
const RENEW_JITTER = 0.04;
const LEASE_SECONDS = 40;
const TIMEOUT_MS = 10_000;
const BACKOFF_MS_MIN = 200;
const BACKOFF_MS_MAX = 7_000;
const NOT_FOUND = 404;
const CONFLICT = 409;
const LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';

/** Has the name of the step, so that an experiment can find and delete these nodes. */
const STEP_LABEL = 'lab';

const nodeName = (step: string, index: number): string => `${step}-${index + 1}`;

export const nodeIdentity = (step: string, index: number): Identity => ({
  user: `system:node:${nodeName(step, index)}`,
  groups: ['system:nodes'],
});

/** Registers a node without capacity, renews its Lease, and reports it Ready whenever it is not. */
export async function runHeartbeat(client: CrowdClient): Promise<void> {
  const { random, signal, request } = client.crowd;
  let failures = 0;
  let isRegistered = false;
  while (!signal.aborted) {
    try {
      const node: Node | undefined = isRegistered ? await getNode(client) : await register(client);
      isRegistered = node !== undefined;
      if (node !== undefined) {
        await beat(client, node);
      }
      failures = 0;
    } catch {
      // The tally has the request that failed.
      failures++;
    }
    client.noteAttempt(failures === 0);
    const retryMs = request.retryMs ?? exponentialBackoffMs(BACKOFF_MS_MIN, BACKOFF_MS_MAX, failures - 1);
    if (failures === 0) {
      await client.rest(jitter(random, RENEW_EVERY_MS, RENEW_JITTER));
    } else {
      await client.backOff(retryMs);
    }
  }
}

async function beat(client: CrowdClient, node: Node): Promise<void> {
  const { name: step, clock } = client.crowd;
  const name = nodeName(step, client.index);
  const now = rfc3339(clock.now());
  const owner = { apiVersion: 'v1', kind: 'Node', name, uid: node.metadata?.uid };
  const spec = { holderIdentity: name, leaseDurationSeconds: LEASE_SECONDS, renewTime: now.replace('Z', '.000000Z') };
  const lease = {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { name, ownerReferences: [owner] },
    spec,
  };
  await send(client, 'PATCH', `${LEASES}/${name}?fieldManager=kubelet&force=true`, lease, 'apply-patch+yaml');
  if (isConditionTrue(node.status?.conditions, 'Ready')) {
    return;
  }
  const ready = {
    type: 'Ready',
    status: 'True',
    reason: 'KubeletReady',
    lastHeartbeatTime: now,
    lastTransitionTime: now,
  };
  await send(client, 'PATCH', `/api/v1/nodes/${name}/status`, { status: { conditions: [ready] } }, 'merge-patch+json');
}

async function register(client: CrowdClient): Promise<Node | undefined> {
  const metadata = { name: nodeName(client.crowd.name, client.index), labels: { [STEP_LABEL]: client.crowd.name } };
  const created = await unlessStatus(CONFLICT, send<Node>(client, 'POST', '/api/v1/nodes', { metadata }));
  return created ?? getNode(client);
}

/** A kubelet reads its own node from the watch cache. */
function getNode(client: CrowdClient): Promise<Node | undefined> {
  const path = `/api/v1/nodes/${nodeName(client.crowd.name, client.index)}?resourceVersion=0`;
  return unlessStatus(NOT_FOUND, send<Node>(client, 'GET', path));
}

const unlessStatus = <T>(code: number, request: Promise<T>): Promise<T | undefined> =>
  request.catch(ignoreErrors((error) => error instanceof StatusError && error.code === code));

function send<T>(
  client: CrowdClient,
  method: ApiRequest['method'],
  path: string,
  body?: object,
  type = 'json',
): Promise<T> {
  const content = body && { body: JSON.stringify(body), headers: { 'content-type': `application/${type}` } };
  return client.call({ method, path, ...content }, client.crowd.request.timeoutMs ?? TIMEOUT_MS, async (response) =>
    JSON.parse(String(await readBody(response))),
  );
}
