import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { repository } from '../../harness/repository.ts';
import type { Host } from './host.ts';

/** Starts Debian's HAProxy with Debian's configuration, followed by deploy/haproxy.cfg with the LAN's addresses. */
export async function startHaproxy(host: Host, authority: string): Promise<void> {
  const own = readFileSync(join(repository, 'deploy/haproxy.cfg'), 'utf8')
    .replaceAll('192.0.2.', host.place.address.replace(/\d+$/, ''))
    .replace('/etc/haproxy/wherry-ca.crt', authority);
  const file = join(host.folder, 'haproxy.cfg');
  writeFileSync(file, readFileSync('/etc/haproxy/haproxy.cfg', 'utf8') + own);
  // A /run of its own, because the socket there may be that of this machine's HAProxy.
  const script = 'mount -t tmpfs tmpfs /run; mkdir /run/haproxy; exec haproxy -db -f "$0"';
  await host.spawn('haproxy', ['unshare', '--mount', 'sh', '-ec', script, file]);
  await host.listens(6443);
}

/** The servers that HAProxy has marked down, by its log. */
export function serversDown(host: Host): readonly string[] {
  const changes = readFileSync(join(host.folder, 'haproxy.log'), 'utf8').matchAll(/apiservers\/(\S+) is (UP|DOWN)/g);
  const states = new Map([...changes].map(([, name = '', state]) => [name, state]));
  return [...states].flatMap(([name, state]) => (state === 'DOWN' ? name : []));
}
