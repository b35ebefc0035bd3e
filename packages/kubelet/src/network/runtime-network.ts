// The kubelet's whole part in a pod network that the runtime's CNI plugins provide: it tells the runtime the node's pod
// CIDRs, and asks whether the network is ready.
// Upstream: pkg/kubelet/kubelet_network.go, updatePodCIDR, and pkg/kubelet/kubelet.go, updateRuntimeUp.
import { type Clock, type Logger, pause } from '@wherry/daemon';
import type { Runtime } from '../runtime/runtime.ts';

export interface RuntimeNetworkOptions {
  readonly runtime: Pick<Runtime, 'networkProblem' | 'checkNetwork' | 'setPodCidrs'>;
  /** This node's pod CIDRs; empty until it has one. */
  readonly podCidrs: () => readonly string[];
  /** Called when the network becomes ready or not ready. */
  readonly onReady: () => void;
  readonly clock: Clock;
  readonly logger: Logger;
}

const CHECK_MS = 5_000;
/** As upstream, a node that has just started asks more often until its network is ready. */
const STARTING_CHECK_MS = 100;
const STARTING_MS = 120_000;

export async function followRuntimeNetwork(options: RuntimeNetworkOptions, signal: AbortSignal): Promise<void> {
  const { runtime, podCidrs, onReady, clock, logger } = options;
  const startedMs = clock.monotonicMs();
  let sent = '';
  let problem = runtime.networkProblem;
  let loggedMs = Number.NEGATIVE_INFINITY;
  let isStarting = true;
  const logOncePerPeriod = (err: unknown, message: string): void => {
    if (clock.monotonicMs() - loggedMs < CHECK_MS) {
      return;
    }
    loggedMs = clock.monotonicMs();
    logger.error({ err }, message);
  };
  const sendCidrs = async (cidrs: readonly string[]): Promise<void> => {
    if (cidrs.length === 0 || cidrs.join() === sent) {
      return;
    }
    await runtime.setPodCidrs?.(cidrs);
    logger.info({ originalPodCIDR: sent, newPodCIDR: cidrs.join() }, 'Updating Pod CIDR');
    sent = cidrs.join();
  };
  do {
    await sendCidrs(podCidrs()).catch((error: unknown) => logOncePerPeriod(error, 'Error updating pod CIDR'));
    await runtime
      .checkNetwork?.()
      .catch((error: unknown) => logOncePerPeriod(error, 'Container runtime sanity check failed'));
    if (problem !== runtime.networkProblem) {
      onReady();
    }
    problem = runtime.networkProblem;
    if (problem !== undefined) {
      logOncePerPeriod(problem, 'Container runtime network not ready');
    }
    if (problem === undefined || clock.monotonicMs() - startedMs > STARTING_MS) {
      isStarting = false;
    }
  } while (await pause(clock, isStarting ? STARTING_CHECK_MS : CHECK_MS, signal));
}
