// The part of `wherry doctor` that `up` runs.
import { type ClusterConfig, clusterCidrsOf, nodeNetwork } from '../cluster/config.ts';
import type { Context } from '../context.ts';
import { runProgram } from '../daemons/run-program.ts';
import { Failure } from '../failure.ts';
import type { Progress } from '../terminal/progress.ts';
import { waitLimitMs } from '../wait-limit.ts';
import { type Check, describeCheck, fail, ok } from './check.ts';
import { checkCgroups, checkDisk, checkResolver, firewallCure } from './machine-checks.ts';
import { hasUfw, readCgroups, readDisk, readResolver } from './machine-facts.ts';

/** Checks that only read files. Engine, kernel and ports are checked where `up` chooses them. @throws Failure */
export function preflight(context: Context, config: ClusterConfig, progress: Progress): void {
  const ofNodes = nodeNetwork(config) === undefined ? [] : [checkCgroups(readCgroups()), checkResolver(readResolver())];
  for (const check of [checkDisk(readDisk(context.home)), ...ofNodes]) {
    if (check.verdict === 'fail') throw new Failure(`${check.name}: ${describeCheck(check)}`);
    if (check.verdict === 'warn') progress.note(`${check.name}: ${describeCheck(check)}`);
  }
}

const CONNECT_MS_MAX = 5000;

/** The kernel completes a connection without the server, so load does not decide this. Prints why it failed, if it did. */
const connectScript = `
const [, host, port, limitMs] = process.argv;
const end = (problem) => { console.log(problem); process.exit(); };
require('node:net').connect({ host, port }, () => end('')).on('error', ({ code }) => end(code));
setTimeout(() => setImmediate(end, 'no answer'), Number(limitMs));`;

/** Connects from inside a node to the running API server. @param anchor process id of the node's anchor */
export async function checkWayToApi(context: Context, config: ClusterConfig, anchor: number): Promise<Check> {
  const { gateway = '', cidr = '' } = nodeNetwork(config) ?? {};
  const words = [gateway, config.ports.apiserver, waitLimitMs(context, CONNECT_MS_MAX)].map(String);
  const enter = [`--net=/proc/${anchor}/ns/net`, '--', context.node, '-e', connectScript];
  const problem = (await runProgram('nsenter', [...enter, ...words], context)).trim();
  const api = `the API server at ${gateway}:${config.ports.apiserver}`;
  if (problem === '') return ok('firewall', `nodes reach ${api}`);
  const cure = firewallCure(hasUfw(), [cidr, ...clusterCidrsOf(config).split(',', 1)]);
  return fail('firewall', `nodes cannot reach ${api} (${problem}): this host's firewall is in the way`, cure);
}
