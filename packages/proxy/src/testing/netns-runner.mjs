// Runs a data plane inside a node's network namespace, for tests and benchmarks. Each input line is a call, as JSON.
// Arguments: the mode (`ipvs:lc` names a scheduler), then the Service CIDRs.
import { networkInterfaces } from 'node:os';
import { createInterface } from 'node:readline';
import { commandRunner, Scope, silentLogger, systemClock, systemRandom } from '@wherry/daemon';
import { IptablesRules } from '../dataplane/iptables/iptables-rules.ts';
import { KernelDataplane } from '../dataplane/kernel-dataplane.ts';
import { NftablesRules } from '../dataplane/nftables/nftables-rules.ts';
import { chooseDataplane } from '../mode/choose-dataplane.ts';
import { kubeLayout } from '../plan/kube-chains.ts';

const log = (fields, message) => console.error(message, fields);
const logger = { ...silentLogger, warn: log, error: log };
const addresses = () =>
  Object.values(networkInterfaces()).flatMap((list) => (list ?? []).map(({ address }) => address));
const common = { run: commandRunner(), localAddresses: () => new Set(addresses()), clock: systemClock, logger };
const [choice, ...serviceCidrs] = process.argv.slice(2);
const [mode, ipvsScheduler = 'rr'] = choice.split(':');
const ranges = { clusterCidrs: ['10.244.0.0/16', 'fd00:10:244::/56'], nodePortCidrs: [], serviceCidrs };
const scope = new Scope('test', logger);
const options = { ...common, ranges, ipvsScheduler, random: systemRandom, scope };
/** Modes that a machine with a recent nft and iptables would not choose by itself. */
const forced = {
  'nftables-1.0.2': () => new NftablesRules(options, 'priority'),
  'iptables-nft': () => new IptablesRules(options, 'iptables-nft'),
  'iptables-legacy': () => new IptablesRules(options, 'iptables-legacy'),
  'iptables-kube': () => new IptablesRules({ ...options, layout: kubeLayout(false) }, 'iptables'),
};
const plane = mode in forced ? new KernelDataplane(forced[mode](), options) : await chooseDataplane(mode, options);
for await (const line of createInterface({ input: process.stdin })) {
  const { call, argument } = JSON.parse(line);
  const start = performance.now();
  let answer;
  try {
    answer = { value: call === 'mode' ? plane.mode : await plane[call](argument) };
  } catch (error) {
    answer = { error: String(error) };
  }
  console.log(JSON.stringify({ ...answer, ms: performance.now() - start }));
}
await plane.close();
process.exit(0);
