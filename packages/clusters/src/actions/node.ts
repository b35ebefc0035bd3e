import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '@wherry/kubectl/portable';
import type { Cluster } from '@wherry/lab';
import { heldMessage, holdOnNode, isHindered } from '@wherry/presets';
import { faultsInForce, warnOfFaults } from './active-faults.ts';
import { untilStarted } from './daemon.ts';
import { daemonsOnNode } from './find.ts';

export async function killNode({ terminal }: Context, cluster: Cluster, node: string): Promise<void> {
  if (cluster.killNode === undefined) {
    throw noPowerSwitch(cluster);
  }
  daemonsOnNode(await cluster.daemons(), node, cluster);
  const ended = await cluster.killNode(node);
  terminal.out(`node ${node} killed${ended === undefined ? '' : ` (${ended})`}`);
}

export async function startNode(context: Context, cluster: Cluster, node: string): Promise<void> {
  if (cluster.startNode === undefined) {
    throw noPowerSwitch(cluster);
  }
  const daemons = daemonsOnNode(await cluster.daemons(), node, cluster);
  const faults = faultsInForce(cluster);
  const hold = holdOnNode(faults, node);
  if (hold !== undefined) {
    throw new Failure(heldMessage(hold, cluster));
  }
  await cluster.startNode(node);
  warnOfFaults(context, cluster);
  const awaited = daemons.filter((daemon) => !isHindered(faults, daemon)).map(({ name }) => name);
  await untilStarted(context, cluster, awaited);
  context.terminal.out(`node ${node} started`);
}

function noPowerSwitch({ name }: Cluster): Failure {
  return new Failure(`Cannot switch the nodes of cluster "${name}" off or on`);
}
