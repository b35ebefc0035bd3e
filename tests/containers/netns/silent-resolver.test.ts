import { spawn } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { repository } from '../../harness/repository.ts';
import { testFolder } from '../../harness/test-folder.ts';

/** A name server that never answers, and a backend that counts the balancer's checks. */
const SERVERS = `let checks = 0;
require('dgram').createSocket('udp4').bind(53, '127.0.0.1');
require('net').createServer((s) => { s.on('error', () => 0).end(); if (++checks === 12) console.log('{"msg":"checked often"}'); }).listen(6443);`;

it('the balancer goes on checking a healthy backend while the name of another gets no answer', async () => {
  const folder = testFolder('silent-resolver');
  mkdirSync(folder, { recursive: true });
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'hosts'), '127.0.0.1 localhost apiserver-1\n');
  writeFileSync(join(folder, 'resolv.conf'), 'nameserver 127.0.0.1\noptions timeout:30 attempts:5\n');
  const script = `ip link set lo up && mount --bind hosts /etc/hosts && mount --bind resolv.conf /etc/resolv.conf || exit
    "$0" -e "$1" &
    until ss -Hltn | grep -q 6443; do sleep 0.05; done
    exec "$0" "$2" --listen=127.0.0.1:0 --backend=apiserver-2:6443,apiserver-1:6443 --health-check-tcp-port=6443 \\
      --health-check-interval=100ms --health-check-timeout=200ms`;
  const balancer = join(repository, 'packages/balancer/src/main.ts');
  const unshare = ['--net', '--mount', '--pid', '--fork', '--kill-child'];
  const child = spawn('unshare', [...unshare, 'sh', '-c', script, process.execPath, SERVERS, balancer], {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const lines = [];
  createInterface({ input: child.stdout }).on('line', (line) => lines.push(JSON.parse(line)));
  await expect.poll(() => lines.map(({ msg }) => msg), { timeout: 40_000 }).toContain('checked often');
  expect(lines).toContainEqual(expect.objectContaining({ msg: 'backend is ready', backend: 'apiserver-1:6443' }));
});
