import { existsSync } from 'node:fs';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { holdOf } from '../daemons/holds.ts';
import { hasLostNode } from '../daemons/lost-node.ts';
import { findDaemon } from '../daemons/records.ts';
import { desiredDaemon, type RestartHistory, specProgram, startDaemon } from '../daemons/start.ts';
import { stopDaemon } from '../daemons/stop.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';

/**
 * Starts a stopped daemon, or one that has lost its node.
 * @returns false if it is already running, or a fault keeps it down
 * @throws Failure if its node's anchor is not running, or the Docker engine does not respond
 */
export async function restartDaemon(
  context: Context,
  layout: ClusterLayout,
  spec: DaemonSpec,
  history?: RestartHistory,
): Promise<boolean> {
  if (holdOf(context, layout, spec)?.state === 'gone') {
    return false;
  }
  const found = findDaemon(layout, spec.name);
  const isStranded = found !== undefined && hasLostNode(found);
  if (found !== undefined && found.state !== 'gone' && !isStranded) {
    return false;
  }
  if (spec.script !== undefined && !existsSync(spec.script)) {
    throw new Failure(`Cannot start ${spec.name}: ${spec.script} is missing. ${hintFor(layout, 'up')} writes it`);
  }
  const namespace = spec.namespace === undefined ? undefined : await findAnchorPid(context, layout, spec.namespace);
  if (isStranded) {
    await stopDaemon(context, found);
  }
  const program = await specProgram(context, spec);
  await startDaemon(context, layout, await desiredDaemon(context, spec, program, namespace), history);
  return true;
}

async function findAnchorPid(context: Context, layout: ClusterLayout, node: string): Promise<number> {
  const { anchorPid } = await import('../nodes/anchors.ts');
  const { dockerAt, waitForEngineVersion } = await import('../engine/docker.ts');
  const { dockerHost } = await import('../engine/provider.ts');
  const host = dockerHost(context);
  // Check with a timeout first: a hung engine must not block this command while it holds the cluster's lock.
  if ((await waitForEngineVersion(context, host)) === undefined) {
    throw new Failure(`Cannot enter node ${node}: no Docker engine answers at ${host}. Try again when it is back`);
  }
  const pid = await anchorPid(dockerAt(host), layout.name, node);
  if (pid === undefined) {
    throw new Failure(`Node ${node} is not running: start it with ${hintFor(layout, `node start ${node}`)}`);
  }
  return pid;
}
