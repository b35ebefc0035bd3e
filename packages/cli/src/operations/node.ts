import { counted, didYouMean } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { heldMessage, holdOnNode, isHindered } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import { isBackingOff, observeDaemons } from '../daemons/records.ts';
import { killOnRequest } from '../daemons/stop.ts';
import { dockerAt } from '../engine/docker.ts';
import { dockerHost } from '../engine/provider.ts';
import { powerOff, prepareContainerd } from '../lifecycle/containerd.ts';
import { restartDaemon } from '../lifecycle/restart-daemon.ts';
import { bootNode, clearKernelState } from '../lifecycle/start-nodes.ts';
import { waitForStarted } from '../lifecycle/wait-for-started.ts';
import { killContainers } from '../nodes/containers.ts';
import { readHostInfo } from '../specs/host-info.ts';
import { daemonSpecs } from '../specs/specs.ts';
import { type ClusterConfig, nodeAddresses, nodeNames } from '../state/config.ts';
import { faultsInForce } from '../state/fault-records.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { withLockInTurn } from '../state/lock.ts';
import { requireConfig } from '../state/stored-config.ts';
import { warnOfFaults } from './active-faults.ts';

/** Simulates a power failure. The daemons are killed first, so that they cannot react to their containers' deaths. */
export async function killNode(context: Context, cluster: string, node: string): Promise<void> {
  const { config, layout } = requireNode(context, cluster, node);
  const daemons = observeDaemons(layout).filter(
    (daemon) => daemon.record.spec.node === node && (daemon.state !== 'gone' || isBackingOff(daemon)),
  );
  await Promise.all(daemons.map((daemon) => killOnRequest(context, layout, daemon, '"wherry node kill"')));
  let containers = config.runtime === 'containerd' ? await powerOff(context, layout, node, 0) : 0;
  if (config.runtime !== 'hollow') {
    containers += await killContainers(dockerAt(dockerHost(context)), layout.name, node);
    await clearKernelState(context, layout, node);
  }
  context.terminal.out(
    `node ${node} killed (${counted(daemons.length, 'daemon')}, ${counted(containers, 'container')})`,
  );
}

/** `wherry node start`. */
export async function startNodeAndWait(context: Context, cluster: string, node: string): Promise<void> {
  const layout = clusterLayout(context.home, cluster);
  const faults = faultsInForce(layout, context.clock.now());
  const hold = holdOnNode(faults, node);
  if (hold !== undefined) throw new Failure(heldMessage(hold, layout));
  await startNode(context, cluster, node);
  await warnOfFaults(context, layout);
  const own = observeDaemons(layout).filter(
    ({ record }) => record.spec.node === node && !isHindered(faults, record.spec),
  );
  const names = own.map(({ record }) => record.spec.name);
  await waitForStarted(context, layout, names);
  context.terminal.out(`node ${node} started`);
}

export async function startNode(context: Context, cluster: string, node: string): Promise<void> {
  const { layout } = requireNode(context, cluster, node);
  const host = dockerHost(context);
  await withLockInTurn(context, layout, async () => {
    // The command that held the lock may have changed the nodes or their flags.
    const { config } = requireNode(context, cluster, node);
    const addresses = nodeAddresses(config, nodeNames(config).indexOf(node));
    const anchor = addresses.length > 0 ? await bootNode(context, dockerAt(host), layout, node, addresses) : 0;
    const specs = daemonSpecs(config, layout, readHostInfo(context)).filter((spec) => spec.node === node);
    for (const spec of specs.filter(({ kind }) => kind === 'containerd')) {
      if (await restartDaemon(context, layout, spec)) await prepareContainerd(context, layout, config, node, anchor);
    }
    await Promise.all(specs.map((spec) => restartDaemon(context, layout, spec)));
  });
}

function requireNode(
  context: Context,
  cluster: string,
  node: string,
): { readonly config: ClusterConfig; readonly layout: ClusterLayout } {
  const layout = clusterLayout(context.home, cluster);
  const config = requireConfig(layout);
  const names = nodeNames(config);
  if (!names.includes(node)) {
    const advice = didYouMean(node, names) ?? (names.length === 0 ? '' : `: it has ${names.join(', ')}`);
    throw new Failure(`Cluster "${cluster}" has no node "${node}"${advice}`);
  }
  return { config, layout };
}
