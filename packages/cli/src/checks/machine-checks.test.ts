import { expect, test } from 'vitest';
import { describeCheck, fail } from './check.ts';
import {
  checkCgroups,
  checkDisk,
  checkEngine,
  checkEngineMemory,
  checkFirewall,
  checkInotify,
  checkKernel,
  checkLoopback,
  checkMachinesInotify,
  checkNodeJs,
  checkPacketFilters,
  checkResolver,
  firewallFix,
} from './machine-checks.ts';

const GIB = 2 ** 30;
const disk = { folder: '/home/me', freeBytes: 50 * GIB, sizeBytes: 500 * GIB, isWritable: true };
const filters = { nft: 'nftables v1.0.9', iptables: 'iptables v1.8.10', hasConntrack: true };
const denied = { kind: 'unavailable', reason: 'this user may not. Run "usermod" and log in again' };
const unenforced = { proxyMode: 'iptables', networkPolicy: { enforced: false, reason: 'nft refused' } };

test.each([
  [checkEngine({ kind: 'use', install: [] }, 'Docker 29.0', false), 'ok', /Docker 29.0/],
  [checkEngine(denied, '', false), 'warn', /may not\. Fix: Run "usermod"/],
  [checkEngine(denied, '', true), 'fail', /may not/],
  [checkEngine({ kind: 'start', install: ['docker.io'] }, '', false), 'warn', /after installing docker.io/],
  [checkKernel('5.4.0-1'), 'ok', /5.4.0/],
  [checkKernel('5.3.18'), 'fail', /too old/],
  [checkPacketFilters(filters, undefined), 'ok', /v1.0.9/],
  [checkPacketFilters({ ...filters, nft: undefined }, undefined), 'warn', /NetworkPolicies are not enforced/],
  [checkPacketFilters(filters, unenforced), 'warn', /proxy mode iptables.*nft refused/],
  [checkPacketFilters({ ...filters, hasConntrack: false }, undefined), 'warn', /package conntrack/],
  [checkCgroups({ version: 2, controllers: ['cpu', 'memory', 'pids'] }), 'ok', /v2/],
  [checkCgroups({ version: 2, controllers: ['cpu', 'pids'] }), 'warn', /cgroup_enable=memory/],
  [checkInotify(undefined), 'ok', /watched/],
  [checkMachinesInotify(undefined, 512), 'ok', /watched/],
  [checkMachinesInotify(undefined, 128), 'warn', /max_user_instances=512/],
  [checkMachinesInotify('ENOSPC', 512), 'warn', /max_user_watches=524288/],
  [checkInotify('EMFILE'), 'warn', /max_user_instances=512/],
  [checkInotify('ENOSPC'), 'warn', /max_user_watches=524288/],
  [checkFirewall({ hasUfw: false, dropsInput: false }), 'ok', /none/],
  [checkFirewall({ hasUfw: true, dropsInput: undefined }), 'warn', /^ufw is enabled\D+$/],
  [checkFirewall({ hasUfw: false, dropsInput: true }), 'warn', /^input is dropped\D+$/],
  [checkResolver({ servers: ['127.0.0.53'], uplinks: ['192.0.2.1'] }), 'ok', /systemd-resolved for 192.0.2.1/],
  [checkResolver({ servers: [], uplinks: [] }), 'warn', /resolv.conf/],
  [checkDisk(disk), 'ok', /50.0 GiB/],
  [checkDisk({ ...disk, freeBytes: 4 * GIB }), 'warn', /evict/],
  [checkDisk({ ...disk, freeBytes: 1 << 20 }), 'fail', /WHERRY_HOME/],
  [checkDisk({ ...disk, isWritable: false }), 'fail', /not writable/],
])('check %#', (check, verdict, text) => {
  expect(check.verdict).toBe(verdict);
  expect(describeCheck(check)).toMatch(text);
  expect(check.cure === undefined).toBe(verdict === 'ok');
});

test('a pod’s output is kept on one line, without control characters', () => {
  expect(describeCheck(fail('service', 'a\n\x1b[2Jb', 'c'))).toBe('a [2Jb. Fix: c');
});

test.each([
  ['26.9.0', 'warn'],
  ['26.24.0', 'warn'],
  ['26.24.1', 'ok'],
  ['26.100.0', 'ok'],
  ['28.1.0', 'ok'],
])('Node.js %s is "%s" for a release that pins 26.24.1', (version, verdict) => {
  expect(checkNodeJs(version, '26.24.1')).toMatchObject({ verdict, finding: expect.stringContaining(version) });
});

test('the firewall is opened for the ranges of the cluster, unless a VPN has one of them', () => {
  const own = ['172.30.0.0/24', '10.244.0.0/16'];
  const vpn = (cidr: string) => [{ cidr, owner: 'a route through tun0' }];
  expect(firewallFix(true, own, vpn('10.8.0.0/16'))).toContain(
    '"ufw allow from 172.30.0.0/24; ufw allow from 10.244.0.0/16"',
  );
  expect(firewallFix(true, own, vpn('10.0.0.0/8'))).toMatch(/^\D+ a route through tun0$/);
});

test('only an engine with little memory gets a line', () => {
  const verdicts = [2 * GIB, 4 * GIB, undefined].map((bytes) => checkEngineMemory(bytes)?.verdict);
  expect(verdicts).toEqual(['warn', undefined, undefined]);
});

const debian = { ServerVersion: '26.1.5', OperatingSystem: 'Debian GNU/Linux 13' };

test.each([
  [debian, false, 'ok', /^free\. Docker before 28 .* cannot close docker-compose's$/],
  [debian, true, 'warn', /also these\. Fix: run "wherry up"/],
  [{ ...debian, ServerVersion: '28.0.0' }, true, 'ok', /^free$/],
  [{ ...debian, OperatingSystem: 'Docker Desktop' }, true, 'ok', /^free$/],
  [{ ...debian, SecurityOptions: ['name=rootless'] }, true, 'ok', /^free$/],
  [undefined, false, 'ok', /^free$/],
])('ports on loopback of %j, open to any client: %s, are %s', (info, isOpen, verdict, text) => {
  const check = checkLoopback({ name: 'ports', verdict: 'ok', finding: 'free' }, info, isOpen);
  expect([check.verdict, describeCheck(check)]).toEqual([verdict, expect.stringMatching(text)]);
});
