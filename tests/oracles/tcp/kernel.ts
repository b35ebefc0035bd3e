// Plays the scenarios on real sockets. This process is in the clients' network namespace. A child in the servers'
// namespace hands it a listening socket, so that both ends of every connection are measured on one clock.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, type Server, type Socket } from 'node:net';
import { promisify } from 'node:util';
import { systemClock } from '../../../packages/daemon/src/index.ts';
import { beginLoss } from '../../../packages/lab/src/faults/packet-loss.ts';
import { KEEPALIVE, RUN_MS, type Scenario, scenarios, WARM_UP_MS } from './scenarios.ts';
import { type Dial, type Outcome, outcomeOf, startClients } from './traffic.ts';

const PORT = 7000;
const MESSAGE = Buffer.alloc(100);
const LISTENER = `const server = require('node:net').createServer().listen(${PORT}, '0.0.0.0', () =>
  process.send('listening', server, () => server.close())); process.on('disconnect', () => process.exit());`;

/** Each scenario has a subnet and a veth pair of its own, which leads to the servers' bridge. */
const serverAddress = (index: number): string => `10.0.${index}.1`;
const clientAddress = (index: number): string => `10.0.${index}.2`;

/** Runs a shell script in a namespace. */
type Shell = (script: string) => Promise<unknown>;

/** It needs a network namespace of its own, and root in it. */
export async function playOnKernel(): Promise<Record<string, Outcome>> {
  const child = spawn('unshare', ['--net', process.execPath, '-e', LISTENER], {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  const [, server] = (await once(child, 'message')) as [string, Server];
  assert(child.pid !== undefined);
  const sides = { atClients: shellIn(process.pid), atServer: shellIn(child.pid) };
  await connectSides(sides, child.pid);
  const dialFrom = dialer(server);
  const outcomes = new Map<Scenario, Outcome>();
  // All at once would be more than one process can do on time.
  for (const round of Map.groupBy(scenarios, roundOf).values()) {
    const clients = round.map((scenario) => startClients(scenario, systemClock, dialFrom(scenario)));
    await systemClock.sleep(WARM_UP_MS);
    await Promise.all([
      systemClock.sleep(RUN_MS),
      sides.atClients(rulesAt('client', round)),
      sides.atServer(rulesAt('server', round)),
      ...round.filter(({ lostAt }) => lostAt === 'cable').map((scenario) => unplug(sides.atServer, scenario)),
    ]);
    for (const [index, scenario] of round.entries()) {
      outcomes.set(scenario, outcomeOf(scenario, clients[index] ?? []));
    }
    await Promise.all([sides.atClients('nft flush ruleset'), sides.atServer('nft flush ruleset')]);
  }
  child.disconnect();
  return Object.fromEntries([...outcomes].map(([{ name }, outcome]) => [name, outcome]));
}

const roundOf = ({ traffic }: Scenario): string => (traffic === 'events' || traffic === 'idle' ? 'requests' : traffic);

function shellIn(pid: number): Shell {
  return (script) => promisify(execFile)('nsenter', [`--net=/proc/${pid}/ns/net`, 'sh', '-ec', script]);
}

async function connectSides(sides: { atClients: Shell; atServer: Shell }, serverPid: number): Promise<void> {
  const script = (lines: (index: number) => readonly string[], ...first: readonly string[]): string =>
    [
      // Otherwise a connection would begin with the round-trip time of an earlier one.
      'echo 1 > /proc/sys/net/ipv4/tcp_no_metrics_save',
      // Otherwise another scenario's device would answer for an unplugged one.
      'echo 1 > /proc/sys/net/ipv4/conf/all/arp_ignore',
      'echo 1 > /proc/sys/net/ipv6/conf/default/disable_ipv6',
      'ip -batch - <<END',
      ...['link set lo up', ...first, ...scenarios.flatMap((_, index) => lines(index))],
      'END',
    ].join('\n');
  const client = (index: number) => [
    `link add eth${index} up type veth peer name port${index} netns ${serverPid}`,
    `address add ${clientAddress(index)}/24 dev eth${index}`,
  ];
  const server = (index: number) => [
    `link set port${index} master bridge0 up`,
    `address add ${serverAddress(index)}/24 dev bridge0`,
  ];
  await sides.atClients(script(client));
  await sides.atServer(script(server, 'link add bridge0 up type bridge'));
  // The kernel tells a bridge of its ports' carriers up to a second late.
  await systemClock.sleep(WARM_UP_MS);
}

function unplug(atServer: Shell, scenario: Scenario): Promise<unknown> {
  const port = `port${scenarios.indexOf(scenario)}`;
  return atServer(`ip link set ${port} down; sleep ${scenario.faultMs / 1000}; ip link set ${port} up`);
}

/** The lab's own rules. */
function rulesAt(side: 'client' | 'server', round: readonly Scenario[]): string {
  const tables = round.map((scenario) => {
    const { directions, percent, faultMs, lostAt } = scenario;
    const isSent = lostAt === 'sender';
    const direction = (side === 'client') === isSent ? 'out' : 'in';
    if (lostAt === 'cable' || !directions.includes(direction)) {
      return '';
    }
    const index = scenarios.indexOf(scenario);
    const peers = [side === 'server' ? clientAddress(index) : serverAddress(index)];
    return beginLoss({ fault: String(index), percent, ...(isSent ? { to: peers } : { from: peers }) }, faultMs);
  });
  return `nft -f - <<END\n${tables.join('\n')}\nEND`;
}

/** Each message has the same bytes, and its function waits in a queue of this process. */
function dialer(server: Server): (scenario: Scenario) => Dial {
  const accepters = new Map<string, (socket: Socket) => void>();
  server.on('connection', (socket) => {
    // A client that has timed out resets its connection.
    socket.on('error', () => socket.destroy());
    socket.setNoDelay(true);
    const key = `${socket.remoteAddress}:${socket.remotePort}`;
    accepters.get(key)?.(socket);
    accepters.delete(key);
  });
  let dialed = 0;
  return (scenario) => (onConnected, onFailure) => {
    const index = scenarios.indexOf(scenario);
    const localAddress = clientAddress(index);
    // A port is chosen here, so that it is known before the server accepts.
    const localPort = 1024 + (dialed++ % 64_000);
    const toServer: (() => void)[] = [];
    const toClient: (() => void)[] = [];
    let accepted: Socket | undefined;
    accepters.set(`${localAddress}:${localPort}`, (socket) => {
      accepted = socket;
      receiveOn(socket, toServer);
    });
    const keepAlive = { keepAlive: scenario.traffic === 'idle', keepAliveInitialDelay: KEEPALIVE.idleMs };
    const client = connect({
      host: serverAddress(index),
      port: PORT,
      localAddress,
      localPort,
      noDelay: true,
      ...keepAlive,
    });
    receiveOn(client, toClient);
    client.on('error', onFailure);
    const send = (socket: Socket | undefined, queue: (() => void)[], receive: () => void): void => {
      assert(socket !== undefined, 'The server writes before it has accepted');
      queue.push(receive);
      socket.write(MESSAGE);
    };
    client.on('connect', () =>
      onConnected({
        toServer: (receive) => send(client, toServer, receive),
        toClient: (receive) => send(accepted, toClient, receive),
        close: () => client.destroy(),
      }),
    );
  };
}

function receiveOn(socket: Socket, queue: (() => void)[]): void {
  let unreadBytes = 0;
  socket.on('data', (chunk) => {
    unreadBytes += chunk.length;
    for (; unreadBytes >= MESSAGE.length; unreadBytes -= MESSAGE.length) {
      queue.shift()?.();
    }
  });
}
