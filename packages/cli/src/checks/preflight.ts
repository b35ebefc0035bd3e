// The part of `wherry doctor` that `up` runs.

import type { Context } from '@wherry/clusters/home';
import { commandRunner } from '@wherry/daemon';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { readOuterRanges } from '../nodes/taken-ranges.ts';
import { type ClusterConfig, clusterCidrFlag, nodeNetwork } from '../state/config.ts';
import { type Check, describeCheck, fail, ok } from './check.ts';
import { connectArguments } from './connect-script.ts';
import { checkCgroups, checkDisk, checkResolver, firewallFix } from './machine-checks.ts';
import { hasUfw, readCgroups, readDisk, readResolver } from './machine-facts.ts';

/**
 * The checks that only read files. `up` checks engine, kernel and ports where it chooses them.
 * @throws Failure
 */
export function preflight(context: Context, config: ClusterConfig, progress: Progress): void {
  const nodeChecks =
    nodeNetwork(config) === undefined ? [] : [checkCgroups(readCgroups()), checkResolver(readResolver())];
  for (const check of [checkDisk(readDisk(context.home)), ...nodeChecks]) {
    if (check.verdict === 'fail') {
      throw new Failure(`${check.name}: ${describeCheck(check)}`);
    }
    if (check.verdict === 'warn') {
      progress.note(`${check.name}: ${describeCheck(check)}`);
    }
  }
}

/** The kernel completes the TCP handshake, so a busy API server does not cause a timeout. */
const CONNECT_MS_MAX = 5000;

/**
 * Connects from inside a node to the API server.
 * @param anchor PID of the node's anchor
 */
export async function checkApiReachable(context: Context, config: ClusterConfig, anchor: number): Promise<Check> {
  const { gateway = '', cidr = '' } = nodeNetwork(config) ?? {};
  const connect = connectArguments(context.root, gateway, config.ports.apiserver, CONNECT_MS_MAX);
  const { code, stdout, stderr } = await commandRunner(['nsenter', `--net=/proc/${anchor}/ns/net`, '--'])([
    context.node,
    ...connect,
  ]);
  if (code !== 0 && stdout === '') {
    throw new Failure(`Cannot enter a node's network namespace: ${stderr.trim()}`);
  }
  const api = `the API server at ${gateway}:${config.ports.apiserver}`;
  if (code === 0) {
    return ok('firewall', `nodes reach ${api}`);
  }
  const cure = firewallFix(hasUfw(), [cidr, ...clusterCidrFlag(config).split(',', 1)], await readOuterRanges(context));
  return fail('firewall', `nodes cannot reach ${api} (${stdout}): this host's firewall blocks it`, cure);
}
