import { flags as apiserverFlags } from '@wherry/apiserver';
import { flags as managerFlags } from '@wherry/controller-manager';
import { FlagError, type FlagSpec, parseFlags } from '@wherry/daemon';
import { ownValue } from '@wherry/formats';
import { hollowFlags, kubeletFlags } from '@wherry/kubelet';
import type { Experiment } from '@wherry/lab';
import { proxyFlags } from '@wherry/proxy';
import { flags as schedulerFlags } from '@wherry/scheduler';
import { flags as storeFlags } from '@wherry/store/member';

const specs = {
  etcdArg: storeFlags,
  kubeApiserverArg: apiserverFlags,
  kubeSchedulerArg: schedulerFlags,
  kubeControllerManagerArg: managerFlags,
  kubeletArg: kubeletFlags,
  kubeProxyArg: proxyFlags,
  hollowNodesArg: hollowFlags,
} satisfies Record<string, FlagSpec>;

/**
 * The first value in an experiment's flags that its daemon would refuse. An unknown flag is left to the daemon, since a
 * real one also takes flags that it ignores.
 */
export function flagProblem(cluster: Experiment['cluster']): string | undefined {
  for (const key of Object.keys(specs) as (keyof typeof specs)[]) {
    for (const given of cluster[key] ?? []) {
      const [, name = '', value] = /^(?:--)?([^=]*)=(.*)$/s.exec(given) ?? [];
      const flag = ownValue<FlagSpec[string]>(specs[key], name);
      try {
        if (flag !== undefined) {
          parseFlags({ [name]: flag }, [`--${name}=${value}`]);
        }
      } catch (error) {
        if (!(error instanceof FlagError)) {
          throw error;
        }
        return `in "${key}", ${error.message}`;
      }
    }
  }
  return undefined;
}
