import { type ClusterLayout, type Context, withLockInTurn } from '@wherry/clusters/home';
import { counted } from '@wherry/formats';
import { isBackingOff, observeDaemons } from '../daemons/records.ts';
import { killOnRequest } from '../daemons/stop.ts';
import { dockerAt } from '../engine/docker.ts';
import { dockerHost } from '../engine/provider.ts';
import { powerOff, prepareContainerd } from '../lifecycle/containerd.ts';
import { restartDaemon } from '../lifecycle/restart-daemon.ts';
import { bootNode, clearKernelState, filterNeighbours } from '../lifecycle/start-nodes.ts';
import { killContainers } from '../nodes/containers.ts';
import { readHostInfo } from '../specs/host-info.ts';
import { daemonSpecs } from '../specs/specs.ts';
import { nodeAddresses, nodeNames } from '../state/config.ts';
import { requireConfig } from '../state/stored-config.ts';

/** Simulates a power failure. The daemons are killed first, so that they cannot react to their containers' deaths. */
export async function killNode(context: Context, layout: ClusterLayout, node: string): Promise<string> {
  const config = requireConfig(layout);
  const daemons = observeDaemons(layout).filter(
    (daemon) => daemon.record.spec.node === node && (daemon.state !== 'gone' || isBackingOff(daemon)),
  );
  await Promise.all(daemons.map((daemon) => killOnRequest(context, layout, daemon, '"wherry node kill"')));
  let containers = config.runtime === 'containerd' ? await powerOff(context, layout, node, 0) : 0;
  if (config.runtime !== 'hollow') {
    containers += await killContainers(dockerAt(dockerHost(context)), layout.name, node);
    await clearKernelState(context, layout, node);
  }
  return `${counted(daemons.length, 'daemon')}, ${counted(containers, 'container')}`;
}

export async function startNode(context: Context, layout: ClusterLayout, node: string): Promise<void> {
  const host = dockerHost(context);
  await withLockInTurn(context, layout, async () => {
    // The command that held the lock may have changed the nodes or their flags.
    const config = requireConfig(layout);
    const addresses = nodeAddresses(config, nodeNames(config).indexOf(node));
    if (addresses.length > 0) {
      await filterNeighbours(context, dockerAt(host), config, layout);
    }
    const anchor = addresses.length > 0 ? await bootNode(context, dockerAt(host), layout, node, addresses) : 0;
    const specs = daemonSpecs(config, layout, readHostInfo(context)).filter((spec) => spec.node === node);
    for (const spec of specs.filter(({ kind }) => kind === 'containerd')) {
      if (await restartDaemon(context, layout, spec)) {
        await prepareContainerd(context, layout, config, node, anchor);
      }
    }
    await Promise.all(specs.map((spec) => restartDaemon(context, layout, spec)));
  });
}
