// Upstream: pkg/kubelet/kubelet_network_linux.go, initNetworkUtil.
import {
  type Clock,
  IptablesChains,
  type IptablesRules,
  KUBE_FIREWALL,
  kubeFirewall,
  type Logger,
  pause,
  type RunCommand,
} from '@wherry/daemon';

/** Images of kube-proxy and of network add-ons use the backend of iptables in which they find this empty chain. */
const HINT = 'KUBE-IPTABLES-HINT';
const CHECK_MS = 60_000;

const rules: IptablesRules = new Map([
  ['filter', kubeFirewall],
  ['mangle', { chains: new Map([[HINT, []]]), jumps: [] }],
]);

/** Writes the chains of --make-iptables-util-chains, and restores them after a flush. */
export async function keepUtilChains(
  run: RunCommand,
  clock: Clock,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  const chains = new IptablesChains(run, 'iptables', 'IPv4', [HINT, KUBE_FIREWALL]);
  do {
    try {
      if (!(await chains.isIntact())) {
        await chains.write(rules);
      }
    } catch (error) {
      logger.warn({ err: error }, 'Failed to initialize iptables rules; some functionality may be missing.');
    }
  } while (await pause(clock, CHECK_MS, signal));
}
