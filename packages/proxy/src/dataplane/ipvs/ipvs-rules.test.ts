import { type RunCommand, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { ruleTo } from '../../testing/service-rule.ts';
import type { NftablesRules } from '../nftables/nftables-rules.ts';
import { IpvsRules } from './ipvs-rules.ts';

/** The second endpoint has been removed, and its last connection has ended. */
const listing = [
  'TCP  10.96.0.5:80 rr (flag-3)',
  '  -> 10.244.1.1:8080 Masq 1 0 0',
  '  -> 10.244.1.2:8080 Masq 0 0 0',
].join('\n');

it('deletes drained endpoints when asked to, and not when it checks its rules', async () => {
  const inputs: string[] = [];
  const run: RunCommand = async (argv, input) => {
    if (input !== undefined) {
      inputs.push(input);
    }
    if (argv.includes('--list')) {
      return { code: 0, stdout: listing, stderr: '' };
    }
    return { code: 0, stdout: argv.includes('show') ? '5: kube-ipvs0 inet 10.96.0.5/32' : '', stderr: '' };
  };
  const options = {
    ranges: { clusterCidrs: [], nodePortCidrs: [], serviceCidrs: [] },
    run,
    localAddresses: () => new Set(['192.0.2.1']),
    clock: new VirtualClock(),
    logger: silentLogger,
  };
  const nftables = { resync: async () => undefined, isIntact: async () => true } as unknown as NftablesRules;
  const rules = new IpvsRules(options, nftables, 'rr');
  await rules.resync([ruleTo({ kind: 'forward', endpoints: [{ ip: '10.244.1.1', port: 8080 }] })], ['IPv4']);
  inputs.length = 0;

  expect(await rules.isIntact()).toBe(true);
  expect(inputs).toEqual([]);

  await rules.deleteDrainedEndpoints();
  expect(inputs).toEqual(['-d --tcp-service 10.96.0.5:80 -r 10.244.1.2:8080\n']);
});

it.each([true, false])('restricts ARP only if it is asked to: %s', async (hasStrictArp) => {
  const commands: string[] = [];
  const run: RunCommand = async (argv) => {
    commands.push(argv.join(' '));
    return { code: 0, stdout: '', stderr: '' };
  };
  const ranges = { clusterCidrs: [], nodePortCidrs: [], serviceCidrs: [] };
  const options = {
    ranges,
    run,
    localAddresses: () => new Set<string>(),
    clock: new VirtualClock(),
    logger: silentLogger,
  };
  const nftables = { resync: async () => undefined } as unknown as NftablesRules;
  await new IpvsRules(options, nftables, 'rr', hasStrictArp).resync([], ['IPv4']);
  expect(/echo 1 >arp_ignore && echo 2 >arp_announce/.test(commands.join())).toBe(hasStrictArp);
});
