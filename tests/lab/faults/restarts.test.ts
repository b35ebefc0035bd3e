import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { undiciTransport } from '@wherry/client';
import { systemClock } from '@wherry/daemon';
import { afterAll, afterEach, beforeAll, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { playRound } from './play-round.ts';
import { rounds, type Stage } from './table.ts';

const cluster = new Cluster({
  name: 'lab-fault-restarts',
  nodes: 1,
  port: 17_573,
  flags: [
    '--enable-fault-injection',
    '--stores=3',
    '--runtime=hollow',
    '--hollow-nodes=2',
    '--disable=metrics-server,local-path',
  ],
  expectedErrors: ['cannot go on', 'start failed', 'discovery failed', 'exited by itself'],
});
const hasCgroups = process.platform === 'linux' && process.getuid?.() === 0;
const pidOf = (name: string): number => JSON.parse(cluster.read(`run/${name}.json`)).process.pid;
let stage: Stage;

function stateOf(pid: number): string {
  const { stdout } = spawnSync('ps', ['-o', 'state=', '-p', String(pid)], { encoding: 'utf8' });
  const state = stdout.trim().charAt(0);
  if (state === '' || state === 'Z') {
    return 'gone';
  }
  return state === 'T' ? 'paused' : 'running';
}

beforeAll(async () => {
  await cluster.up();
  stage = {
    clock: systemClock,
    transport: undiciTransport(cluster.credentials()),
    async wherry(words) {
      const { code, stdout, stderr } = await cluster.wherry([...words, '--name', cluster.name]);
      return { code, output: stdout + stderr };
    },
    daemon: (name) => ({ state: stateOf(pidOf(name)), process: pidOf(name) }),
    // No daemon handles this signal, and its restarter takes it for a failure.
    crash: (name) => process.kill(pidOf(name), 'SIGALRM'),
    isLimited: (name, resource) =>
      new RegExp(`^\\d+:(|.*\\b${resource}\\b.*):.*/wherry-\\w+-${name}$`, 'm').test(
        readFileSync(`/proc/${pidOf(name)}/cgroup`, 'utf8'),
      ),
  };
});
afterEach(() => cluster.wherry(['fault', 'clear', '--all', '--name', cluster.name]));
afterAll(async () => {
  await stage?.transport.close();
  await cluster.down();
});

test.each(rounds.map((rows, index) => [index + 1, rows]))(
  'round %i: each fault outlasts each restart',
  (_, rows) =>
    playRound(
      stage,
      rows.filter(({ needs }) => needs === undefined || (needs === 'cgroups' && hasCgroups)),
    ),
  600_000,
);
