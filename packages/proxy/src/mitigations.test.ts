import { parseFlags } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { proxyFlags } from './flags.ts';
import { failureChoices } from './mitigations.ts';

const upstream = {};
const mitigated = { mitigations: new Set(['immediate-rules', 'no-request-limit']) };
const choices = (host, ...args) => failureChoices(parseFlags(proxyFlags, args), host);

it("has upstream's defaults without the mitigations", () => {
  const minSyncMs = { nftables: 1_000, iptables: 1_000, ipvs: 0 };
  expect(choices(upstream)).toEqual({ minSyncMs, requestLimit: { qps: 5, burst: 10 } });
  expect(choices(mitigated)).toEqual({ minSyncMs: { nftables: 0, iptables: 0, ipvs: 0 } });
});

it.each([upstream, mitigated])('follows its flags in either mode', (host) => {
  const { minSyncMs, requestLimit } = choices(host, '--iptables-min-sync-period=3s', '--kube-api-qps=0.5');
  expect([minSyncMs.nftables, minSyncMs.iptables, requestLimit]).toEqual([3_000, 3_000, { qps: 0.5, burst: 10 }]);
});

it('does not apply the period of iptables in a file to nftables', () => {
  expect(choices(upstream, '--config=proxy.yaml', '--iptables-min-sync-period=3s').minSyncMs.nftables).toBe(1_000);
});
