import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findSystemProgram } from '@wherry/daemon';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { admitNeighbours, keepOutNeighbours } from './neighbours.ts';

// The host has the cluster's bridge with a node. On another bridge are two machines, whose pods have the same range.
const PLACES = ['host', 'node', 'near', 'far'];
const RANGES = ['172.31.1.0/24', '10.244.0.0/16'];
const SERVE = "net.createServer((socket) => socket.end()).listen(80, () => console.log('listening'))";
const namespace = (place) => `wherry-neighbours-${place}`;
const inside = (place, ...argv) => ['netns', 'exec', namespace(place), ...argv];
const sh = (place, ...lines) => execFileSync('ip', inside(place, 'sh', '-ec', lines.join('\n')));
const servers: ChildProcess[] = [];

function reaches(place, address, port = 80) {
  const connect = `net.connect(${port}, '${address}', () => process.exit(0)); setTimeout(() => process.exit(1), 3000)`;
  return spawnSync('ip', inside(place, process.execPath, '-e', connect)).status === 0;
}

function attach(place, bridge, address, gateway) {
  sh('host', `ip link add ${place} up master ${bridge} type veth peer name eth0 netns ${namespace(place)}`);
  sh(place, 'ip link set eth0 up', `ip address add ${address}/24 dev eth0`, `ip route add default via ${gateway}`);
}

function removeNamespaces() {
  for (const place of PLACES) {
    spawnSync('ip', ['netns', 'delete', namespace(place)]);
  }
}

beforeAll(async () => {
  removeNamespaces();
  for (const place of PLACES) {
    execFileSync('ip', ['netns', 'add', namespace(place)]);
    sh(place, 'ip link set lo up');
  }
  sh('host', 'ip link add own up type bridge', 'ip address add 172.31.1.1/24 dev own');
  sh('host', 'ip link add other up type bridge', 'ip address add 172.31.2.1/24 dev other');
  attach('node', 'own', '172.31.1.2', '172.31.1.1');
  attach('near', 'other', '172.31.2.2', '172.31.2.1');
  attach('far', 'other', '172.31.2.3', '172.31.2.1');
  sh('node', 'ip address add 10.244.0.5/32 dev lo');
  sh('node', 'ip address add 10.96.0.1/32 dev lo');
  sh('far', 'ip address add 10.244.0.9/32 dev lo');
  sh('near', 'ip route add 10.244.0.9 via 172.31.2.3');
  sh(
    'host',
    'sysctl -qw net.ipv4.ip_forward=1',
    'ip route add 10.244.0.0/16 via 172.31.1.2',
    'ip route add 10.96.0.0/12 via 172.31.1.2',
    'iptables -t nat -A POSTROUTING -s 172.31.1.0/24 -o other -j MASQUERADE',
    'iptables -t nat -A PREROUTING -d 172.31.2.1 -p tcp --dport 8080 -j DNAT --to 172.31.1.2:80',
  );
  servers.push(...PLACES.map((place) => spawn('ip', inside(place, process.execPath, '-e', SERVE))));
  await Promise.all(servers.map(({ stdout }) => once(stdout, 'data')));
});

afterAll(() => {
  for (const server of servers) {
    server.kill();
  }
  removeNamespaces();
});

describe.each(['nft', 'iptables'])('the rules of %s', (used) => {
  let folder: string;
  const context = () => ({ environment: { PATH: `${folder}:${process.env.PATH}` } });

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'wherry-neighbours-'));
    for (const name of ['nft', 'iptables', 'ip6tables']) {
      const inHost = `exec ip ${inside('host', findSystemProgram(name)).join(' ')} "$@"`;
      const script = name === 'nft' && used !== 'nft' ? 'exit 1' : inHost;
      writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    }
    await keepOutNeighbours(context(), 'a', 'own', RANGES);
  });

  afterAll(() => rmSync(folder, { recursive: true }));

  test.each([
    ['keep a neighbour from the gateway', 'near', '172.31.1.1', 80, false],
    ['keep it from a node', 'near', '172.31.1.2', 80, false],
    ['keep it from a pod', 'near', '10.244.0.5', 80, false],
    ['keep it from whatever else the host routes to the bridge', 'near', '10.96.0.1', 80, false],
    ['let it reach a published port', 'near', '172.31.2.1', 8080, true],
    ['let the host reach a pod', 'host', '10.244.0.5', 80, true],
    ['let a node reach the gateway', 'node', '172.31.1.1', 80, true],
    ['let the replies to a node pass', 'node', '172.31.2.2', 80, true],
    ['leave alone the pods on another bridge', 'near', '10.244.0.9', 80, true],
  ])('%s', (_, from, address, port, isReached) => {
    expect(reaches(from, address, port)).toBe(isReached);
  });

  test('are removed', async () => {
    await admitNeighbours(context(), 'a');
    expect([reaches('near', '172.31.1.1'), reaches('near', '10.244.0.5')]).toEqual([true, true]);
  });
});
