import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { omit, withoutUndefined } from '@wherry/formats';
import { LOOPBACK } from '../specs/addresses.ts';
import type { WantedCluster } from '../specs/wanted-cluster.ts';
import { chosenComponents } from '../state/official.ts';
import { runUp } from './up.ts';

/** Starts a cluster of `wherry up` for a run of the lab. */
export async function upForExperiment(context: Context, layout: ClusterLayout, wanted: WantedCluster): Promise<void> {
  const { shape, bugs, ...flags } = wanted;
  const hasOfficialKubelet = chosenComponents(flags.official).includes('kubelet');
  const kubeletArg = shape.kubeletArg?.filter((flag) => !(hasOfficialKubelet && /^(cpu|memory)=/.test(flag)));
  if (kubeletArg?.length !== shape.kubeletArg?.length) {
    context.terminal.err("Warning: The official kubelet reports this host's CPU and memory, and not the experiment's.");
  }
  await runUp(context, layout.name, {
    ...omit(shape, 'kubeletArg'),
    ...flags,
    ...withoutUndefined({ kubeletArg }),
    ...(hasOfficialKubelet && { runtime: 'containerd' }),
    mitigation: shape.mitigations,
    bug: bugs,
    enableFaultInjection: true,
    bindAddress: LOOPBACK,
  });
}
