import { join } from 'node:path';
import { expect, it } from 'vitest';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';

/** The one machine, which also has the proxy's health port, and a client at an address inside and outside 127.0.1.0/24. */
const PEERS = `
net.createServer((socket) => socket.on('error', () => {}).end('served')).listen(30080, '127.0.1.11');
net.createServer((socket) => socket.destroy()).listen(10256, '127.0.1.11');
const ask = (localAddress) => new Promise((resolve) => {
  const socket = net.connect({ host: '127.0.1.10', port: 10000, localAddress });
  socket.on('data', (data) => resolve(String(data))).on('error', () => {}).on('close', () => resolve('refused'));
});
(async () => {
  while ((await ask('127.0.1.1')) !== 'served') await timers.promises.setTimeout(100);
  console.log(await ask('127.0.2.1'));
  process.exit();
})();`;

it.each([
  ['127.0.1.0/24', 'refused'],
  ['', 'served'],
])(
  "with WHERRY_CLIENTS=%s, the machines' balancer serves their network, and a neighbour is %s",
  async (clients, outcome) => {
    const balancer = join(repository, 'deploy/kubeadm/container/balancer.sh');
    // The script keeps its configuration in /tmp, where this checkout may be.
    const script = `ip link set lo up
    text=$(cat "$2")
    exec 3<"$0"
    mount -t tmpfs tmpfs /tmp
    sh -c "$text" balancer.sh 127.0.1.11 127.0.1.11 10000:30080 >&2 &
    /proc/self/fd/3 -e "$1"`;
    const unshare = ['--net', '--mount', '--pid', '--fork', '--mount-proc', '--kill-child'];
    const words = [...unshare, 'sh', '-ec', script, process.execPath, PEERS, balancer];
    expect(await succeed('unshare', words, { environment: { WHERRY_CLIENTS: clients } })).toBe(`${outcome}\n`);
  },
);
