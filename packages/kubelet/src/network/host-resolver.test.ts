import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readHostResolver } from './host-resolver.ts';
import { formatResolvConf, podResolver } from './plan/dns.ts';

const stub = 'nameserver 127.0.0.53\noptions edns0\nsearch lan\n';
const uplinks = 'nameserver 192.0.2.1\nnameserver fe80::1%2\nsearch lan\n';

it.each([
  ['ordinary servers', 'nameserver 192.0.2.9\n', uplinks, 'nameserver 192.0.2.9\n'],
  ['systemd-resolved', stub, uplinks, 'search lan\nnameserver 192.0.2.1\n'],
  ['systemd-resolved without servers', stub, '# No DNS servers known.\n', 'nameserver 10.96.0.10\n'],
  ['a copy of its stub file', stub, undefined, 'search lan\nnameserver 10.96.0.10\noptions edns0\n'],
  ["Docker's resolver", 'nameserver 127.0.0.11\n', uplinks, 'nameserver 10.96.0.10\n'],
  ['dnsmasq', 'nameserver 127.0.0.1\nnameserver ::1\n', undefined, 'nameserver 10.96.0.10\n'],
])('dnsPolicy Default and hostNetwork pods have a name server on a host with %s', async (_, file, other, expected) => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-resolv-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'resolv.conf'), file);
  if (other !== undefined) {
    writeFileSync(join(folder, 'uplinks'), other);
  }
  const host = await readHostResolver(join(folder, 'resolv.conf'), join(folder, 'uplinks'));
  for (const spec of [{ dnsPolicy: 'Default' }, { hostNetwork: true }]) {
    const resolver = podResolver({ spec }, { nameservers: ['10.96.0.10'], domain: 'cluster.local' }, host);
    expect(formatResolvConf(resolver)).toBe(expected);
  }
});
