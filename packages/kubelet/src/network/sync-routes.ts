// Keeps routes and firewall rules in sync with the Node objects. One sync runs at a time, always with the latest state.
import { type Node, resources } from '@wherry/api';
import type { ApiClient, Informer } from '@wherry/client';
import { type Clock, type Logger, pause, routineClock, type Scope } from '@wherry/daemon';
import { isLoopbackNode } from './plan/node-routes.ts';
import { asksForOverlay, POD_NETWORK_ANNOTATION } from './plan/overlay.ts';
import type { PodNetwork } from './pod-network.ts';

export interface SyncRoutesOptions {
  readonly nodeName: string;
  readonly network: PodNetwork;
  readonly nodes: Informer<Node>;
  readonly client: ApiClient;
  /** Whether this node asks for VXLAN among all nodes. Its Node tells the others. */
  readonly asksForOverlay?: boolean | undefined;
  /** This node's pod CIDRs; empty until it has one. */
  readonly podCidrs: () => readonly string[];
  /** Called when the network becomes ready or not ready. */
  readonly onReady: () => void;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

const RETRY_MS_MIN = 1_000;
const RETRY_MS_MAX = 4_000;
/** How often the kernel is checked for rules and routes that were flushed. */
const CHECK_MS = 10_000;

export function syncRoutes(options: SyncRoutesOptions): void {
  const { nodeName, network, nodes, podCidrs, onReady, clock, logger, scope } = options;
  let dirty = false;
  let isCheckDue = false;
  let working = false;
  let problem = network.problem;
  const apply = async (): Promise<void> => {
    const cidrs = podCidrs();
    if (isCheckDue) {
      network.requestCheck();
    }
    isCheckDue = false;
    try {
      if (cidrs.length > 0) {
        await network.setPodCidrs(cidrs);
      }
      await network.setNodes(nodes.list().filter((node) => !isLoopbackNode(node)));
    } finally {
      if (problem !== network.problem) {
        onReady();
      }
      problem = network.problem;
    }
  };
  const announce = async (signal: AbortSignal): Promise<void> => {
    const own = nodes.get(nodeName);
    const isAsked = options.asksForOverlay === true;
    if (own === undefined || asksForOverlay(own) === isAsked) {
      return;
    }
    const annotations = { [POD_NETWORK_ANNOTATION]: isAsked ? 'vxlan' : null };
    await options.client.patch(resources.nodes, nodeName, { metadata: { annotations } }, { signal });
  };
  const onChange = () => {
    dirty = true;
    // Before the first list all other nodes would look deleted, and the previous kubelet's routes would be removed.
    if (working || !nodes.hasSynced) {
      return;
    }
    working = true;
    scope.run('node network', async (signal) => {
      let retryMs = RETRY_MS_MIN;
      while (dirty) {
        dirty = false;
        try {
          // A route that cannot be set must not keep the choice from the other nodes, nor the reverse.
          await apply().finally(() => announce(signal));
        } catch (error) {
          logger.warn({ err: error, retryMs }, 'cannot bring routes and rules up to date, trying again');
          dirty = await pause(clock, retryMs, signal);
          retryMs = Math.min(retryMs * 2, RETRY_MS_MAX);
          isCheckDue = true;
        }
      }
      working = false;
    });
  };
  // Hollow nodes are ignored: thousands may come and go, and each sync spawns a process.
  nodes.onChange(({ key, object }) => {
    if (key === nodeName || !isLoopbackNode(object)) {
      onChange();
    }
  });
  scope.run('check the node network', async (signal) => {
    await nodes.synced(signal);
    onChange();
    while (await pause(routineClock(clock), CHECK_MS, signal)) {
      isCheckDue = true;
      onChange();
    }
  });
}
