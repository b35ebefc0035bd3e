import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { dockerAt } from '../engine/docker.ts';
import { dockerHost } from '../engine/provider.ts';
import { runProgram } from '../host/run-program.ts';
import { anchorPid } from './anchors.ts';

/**
 * Disconnects or reconnects a virtual node by setting the bridge side of its veth pair down or up. Inside the node no
 * address or route is lost, and its processes and containers keep running.
 */
export async function plugNode(context: Context, cluster: string, node: string, connected: boolean): Promise<void> {
  const pid = await anchorPid(dockerAt(dockerHost(context)), cluster, node);
  // A node that has died gets a new veth pair when it starts.
  if (pid === undefined && connected) {
    return;
  }
  if (pid === undefined) {
    throw new Failure(`Node ${node} is not running: start it with ${hintFor({ name: cluster }, `node start ${node}`)}`);
  }
  const run = (command: string, ...args: string[]) => runProgram(command, args, context);
  const inside = await run('nsenter', `--net=/proc/${pid}/ns/net`, '--', 'ip', '-o', 'link', 'show', 'eth0');
  const index = /eth0@if(\d+)/.exec(inside)?.[1] ?? '';
  const outside = new RegExp(`^${index}: ([^@:]+)`, 'm').exec(await run('ip', '-o', 'link'))?.[1];
  if (outside === undefined) {
    throw new Failure(`Cannot find the veth device of node ${node} on this machine: ${inside}`);
  }
  await run('ip', 'link', 'set', outside, connected ? 'up' : 'down');
}
