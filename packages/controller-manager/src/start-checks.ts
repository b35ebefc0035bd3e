// What ends kube-controller-manager once it leads. Upstream: CreateControllerContext in cmd/kube-controller-manager/app,
// NewCIDRRangeAllocator in pkg/controller/nodeipam/ipam, and initOpCache in pkg/controller/namespace/deletion.
import { resources, statusErrorOf } from '@wherry/api';
import { type ApiClient, readBody } from '@wherry/client';
import { declareWait, type Host, inGoWording, logWaitFromNow, type WaitName } from '@wherry/daemon';
import { describeError, messageOf } from '@wherry/formats';
import { foreignCidrProblem, parseClusterRanges } from './controllers/node-ipam/plan.ts';
import type { ManagerOptions } from './manager.ts';
import { discover } from './runtime/discovery.ts';

const HEALTHY_MS_MAX = 10_000;
const NODES_MS_MAX = 600_000;

const HEALTH_RETRY = declareWait({
  id: 'manager-waits-for-health',
  kind: 'retry',
  awaits: 'api',
  reason: 'the manager waited for a healthy API server',
  ms: 1_000,
  upstream: {
    source: 'staging/src/k8s.io/controller-manager/app/helper.go, WaitForAPIServer',
    length: 'every second, for up to 10 s',
  },
  standing: {
    kind: 'unchecked',
    why: 'The API server would have to grant a Lease while its /healthz fails.',
  },
});

const NODES_RETRY = declareWait({
  id: 'node-cidr-list',
  kind: 'retry',
  awaits: 'api',
  reason: 'the manager waited to list the nodes again',
  ms: 10_000,
  upstream: {
    source: 'pkg/controller/nodeipam/ipam/cidr_allocator.go, nodePollInterval',
    length: 'every 10 s, for up to 10 min',
  },
  standing: {
    kind: 'unchecked',
    why: 'The API server would have to fail just after a manager has found it healthy.',
  },
});

interface Manager extends Pick<ManagerOptions, 'clients' | 'options' | 'controllers'> {
  /** @throws Error for a damaged root CA or key of service accounts */
  checkFiles(): void;
}

/** Calls `start` unless upstream's manager would exit first, and exits where that would. */
export async function startChecked(manager: Manager, host: Host, start: () => Promise<void>): Promise<void> {
  const { clients, controllers } = manager;
  const { signal } = host.scope;
  try {
    const askHealth = () =>
      clients.informers().raw({ method: 'GET', path: '/healthz', whole: true, signal }).then(readBody);
    await poll(askHealth, HEALTH_RETRY, HEALTHY_MS_MAX, 'failed to wait for apiserver being healthy', host);
    manager.checkFiles();
    if (controllers.has('node-ipam-controller')) {
      await checkNodes(manager, host);
    }
    signal.throwIfAborted();
    await start();
    const namespaces = controllers.get('namespace-controller');
    if (namespaces !== undefined) {
      await checkCredentials(clients.of(namespaces), host);
    }
  } catch (error) {
    if (!signal.aborted) {
      host.exit(1, `Error building controllers: ${inGoWording(describeError(error))}`);
    }
  }
}

async function checkNodes({ clients, options }: Manager, host: Host): Promise<void> {
  if (!options.allocateNodeCidrs || options.clusterCidr === undefined) {
    return;
  }
  const ranges = parseClusterRanges(options.clusterCidr, options.nodeMaskSizes);
  const list = () => clients.informers().list(resources.nodes, { signal: host.scope.signal });
  const { items } = await poll(list, NODES_RETRY, NODES_MS_MAX, 'failed to list all nodes', host);
  for (const node of items) {
    const problem = foreignCidrProblem(node, ranges);
    if (problem !== undefined) {
      throw new Error(problem);
    }
  }
}

/** A new token that gets 401 means that the API server's keys for service accounts are no pair. */
async function checkCredentials(client: ApiClient, { scope, logger }: Host): Promise<void> {
  const failure = 'Unable to get any supported resources from server';
  try {
    await discover(client, scope.signal);
  } catch (error) {
    scope.signal.throwIfAborted();
    if (statusErrorOf(error)?.code === 401) {
      throw new Error(`${failure}: the server has asked for the client to provide credentials`);
    }
    logger.warn({ err: error }, failure);
  }
}

async function poll<T>(
  attempt: () => Promise<T>,
  retry: WaitName & { readonly ms: number },
  timeoutMs: number,
  failure: string,
  { clock, logger, scope }: Host,
): Promise<T> {
  const endMs = clock.monotonicMs() + timeoutMs;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      scope.signal.throwIfAborted();
      if (clock.monotonicMs() >= endMs) {
        throw new Error(`${failure}: timed out waiting for the condition: ${messageOf(error)}`);
      }
    }
    logWaitFromNow(logger, retry);
    await clock.sleep(retry.ms, scope.signal);
  }
}
