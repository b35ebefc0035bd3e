// Keeps routes and rules equal to what the nodes say; one change of the network at a time, the latest state only.
import type { Node } from '@wherry/api';
import type { Informer } from '@wherry/client';
import { type Clock, type Logger, pause, type Scope } from '@wherry/daemon';
import { isNowhere } from './plan/node-routes.ts';
import type { PodNetwork } from './pod-network.ts';

export interface FollowNodesOptions {
  readonly nodeName: string;
  readonly network: PodNetwork;
  readonly nodes: Informer<Node>;
  /** The pod CIDRs of this node; none until it has one. */
  readonly podCidrs: () => readonly string[];
  /** The network has become ready, or has ceased to be. */
  readonly onReady: () => void;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

const retryMsMin = 1_000;
const retryMsMax = 4_000;
/** How often the kernel is checked for rules and routes that were flushed. */
const checkMs = 10_000;

export function followNodes(options: FollowNodesOptions): void {
  const { nodeName, network, nodes, podCidrs, onReady, clock, logger, scope } = options;
  let dirty = false;
  let isCheckDue = false;
  let working = false;
  let problem = network.problem;
  const apply = async (): Promise<void> => {
    const cidrs = podCidrs();
    if (isCheckDue) network.requestCheck();
    isCheckDue = false;
    try {
      if (cidrs.length > 0) await network.setPodCidrs(cidrs);
      await network.setNodes(nodes.list().filter((node) => !isNowhere(node)));
    } finally {
      if (problem !== network.problem) onReady();
      problem = network.problem;
    }
  };
  const onChange = () => {
    dirty = true;
    // Before the first list all other nodes would seem to be gone, and with them the routes that a former kubelet made.
    if (working || !nodes.hasSynced) return;
    working = true;
    scope.run('node network', async (signal) => {
      let retryMs = retryMsMin;
      while (dirty) {
        dirty = false;
        try {
          await apply();
        } catch (error) {
          logger.warn({ err: error, retryMs }, 'cannot bring routes and rules up to date, trying again');
          dirty = await pause(clock, retryMs, signal);
          retryMs = Math.min(retryMs * 2, retryMsMax);
          isCheckDue = true;
        }
      }
      working = false;
    });
  };
  // Thousands of hollow nodes may come and go; each look at the routes starts a program.
  nodes.onChange(({ key, object }) => {
    if (key === nodeName || !isNowhere(object)) onChange();
  });
  scope.run('check the node network', async (signal) => {
    await nodes.synced(signal);
    onChange();
    while (await pause(clock, checkMs, signal)) {
      isCheckDue = true;
      onChange();
    }
  });
}
