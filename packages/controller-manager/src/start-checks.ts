// What ends kube-controller-manager once it leads. Upstream: CreateControllerContext in cmd/kube-controller-manager/app,
// NewCIDRRangeAllocator in pkg/controller/nodeipam/ipam, and initOpCache in pkg/controller/namespace/deletion.
import { resources, statusErrorOf } from '@wherry/api';
import { type ApiClient, readBody } from '@wherry/client';
import { type Host, inGoWording, pause } from '@wherry/daemon';
import { describeError, messageOf } from '@wherry/formats';
import { foreignCidrProblem, parseClusterRanges } from './controllers/node-ipam/plan.ts';
import type { ManagerOptions } from './manager.ts';
import { discover } from './runtime/discovery.ts';

const HEALTHY_MS_MAX = 10_000;
const NODES_MS_MAX = 600_000;
const HEALTHY_RETRY_MS = 1_000;
const NODES_RETRY_MS = 10_000;

interface Manager extends Pick<ManagerOptions, 'clients' | 'options' | 'controllers'> {
  /** @throws Error for a damaged root CA or key of service accounts */
  checkFiles(): void;
}

/** Calls `start` unless upstream's manager would exit first, and exits where that would. */
export async function startAsUpstream(manager: Manager, host: Host, start: () => Promise<void>): Promise<void> {
  const { clients, controllers } = manager;
  const { signal } = host.scope;
  try {
    const askHealth = () =>
      clients.manager.raw({ method: 'GET', path: '/healthz', whole: true, signal }).then(readBody);
    await poll(askHealth, HEALTHY_RETRY_MS, HEALTHY_MS_MAX, 'failed to wait for apiserver being healthy', host);
    manager.checkFiles();
    if (controllers.has('node-ipam-controller')) await checkNodes(manager, host);
    signal.throwIfAborted();
    await start();
    const namespaces = controllers.get('namespace-controller');
    if (namespaces !== undefined) await checkCredentials(clients.of(namespaces), host);
  } catch (error) {
    if (!signal.aborted) host.exit(1, `Error starting controllers: ${inGoWording(describeError(error))}`);
  }
}

async function checkNodes({ clients, options }: Manager, host: Host): Promise<void> {
  if (!options.allocateNodeCidrs || options.clusterCidr === undefined) return;
  const ranges = parseClusterRanges(options.clusterCidr, options.nodeMaskSizes);
  const list = () => clients.manager.list(resources.nodes, { signal: host.scope.signal });
  const { items } = await poll(list, NODES_RETRY_MS, NODES_MS_MAX, 'failed to list all nodes', host);
  for (const node of items) {
    const problem = foreignCidrProblem(node, ranges);
    if (problem !== undefined) throw new Error(problem);
  }
}

/** A new token that gets 401 means that the API server's keys for service accounts are no pair. */
async function checkCredentials(client: ApiClient, { scope, logger }: Host): Promise<void> {
  const failure = 'Unable to get any supported resources from server';
  try {
    await discover(client, scope.signal);
  } catch (error) {
    scope.signal.throwIfAborted();
    if (statusErrorOf(error)?.code === 401)
      throw new Error(`${failure}: the server has asked for the client to provide credentials`);
    logger.warn({ err: error }, failure);
  }
}

async function poll<T>(
  attempt: () => Promise<T>,
  retryMs: number,
  timeoutMs: number,
  failure: string,
  { clock, scope }: Host,
): Promise<T> {
  const endMs = clock.monotonicMs() + timeoutMs;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (clock.monotonicMs() < endMs && (await pause(clock, retryMs, scope.signal))) continue;
      throw new Error(`${failure}: timed out waiting for the condition: ${messageOf(error)}`);
    }
  }
}
