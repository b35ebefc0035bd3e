import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { claimedBy, parseIpRoutes, readHostRoutes } from './host-routes.ts';

test('the routes of ip, in all tables and both families', () => {
  const entries = [
    { dst: 'default', gateway: '192.0.2.1', dev: 'eth0' },
    { dst: '10.244.0.0/16', dev: 'wg0', table: '51820' },
    { dst: '10.245.0.0/24', gateway: '172.30.1.11', dev: 'br-1', protocol: '88' },
    { type: 'local', dst: 'fd00::2', dev: 'eth0', table: 'local' },
    { type: 'broadcast', dst: '192.0.2.255', dev: 'eth0', table: 'local' },
    { type: 'blackhole', dst: '10.0.0.0/8' },
  ];
  expect(parseIpRoutes(JSON.stringify(entries))).toEqual([
    { cidr: '10.244.0.0/16', device: 'wg0' },
    { cidr: '10.245.0.0/24', device: 'br-1', isOfCluster: true },
    { cidr: 'fd00::2/128', device: 'eth0' },
  ]);
});

test.runIf(process.platform === 'linux')('an "ip" without JSON gives a warning, and the interfaces alone', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-routes-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'ip'), '#!/bin/sh\necho BusyBox >&2; exit 1\n', { mode: 0o755 });
  const warnings = [];
  const routes = await readHostRoutes({ platform: 'linux', environment: { PATH: folder } }, (text) =>
    warnings.push(text),
  );
  expect(warnings).toEqual([expect.stringMatching(/routes are not known.*iproute2.*BusyBox/)]);
  expect(routes).toContainEqual({ cidr: '127.0.0.1/8', device: 'lo' });
});

test.each([
  ['100.101.102.103/32', '100.64.0.0/10'],
  ['100.128.0.1/24', '100.128.0.1/24'],
  ['192.0.2.7/24', '192.0.2.7/24'],
  ['fd7a:115c:a1e0::1/128', 'fd7a:115c:a1e0::1/128'],
])('an interface with %s claims %s', (address, range) => {
  expect(claimedBy(address)).toBe(range);
});
