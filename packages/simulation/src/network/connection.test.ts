import { expect, test } from 'vitest';
import { costsOf } from '../capacity/costs.ts';
import { SimulatedProcess } from '../process/process.ts';
import { createWorld } from '../process/world.ts';

const ADDRESS = '10.0.0.1:80';
const cut = { kind: 'link', peers: [ADDRESS], directions: ['in', 'out'], effect: 'cut' };

/** `seen` has each event with its whole second. */
async function setUp() {
  const printed = [];
  const world = createWorld({ seed: 1, nextTurn: setImmediate, print: (line) => printed.push(line) });
  const started = (name, run) => {
    const process = new SimulatedProcess(world, { name, kind: name, addresses: [], args: [], run });
    process.start();
    return process;
  };
  const server = started('server', async (_, host) => void world.network.listen(host, ADDRESS, {}));
  const client = started('client', async () => undefined);
  const advance = (ms) => world.timeline.advance(ms);
  await advance(costsOf('server').startMs + 1);
  const seen = [];
  const note = (what) => seen.push(`${what} ${Math.floor(world.timeline.nowMs / 1000)}`);
  const connect = () => {
    const connection = world.network.connect(client.host, ADDRESS);
    connection.onConnected = () => note('connected');
    connection.onClientReset = note;
    connection.onServerReset = () => note('client gone');
    return connection;
  };
  return { network: world.network, server, client, seen, printed, note, connect, advance };
}

test('data arrives at the retransmission after a cut, and the client logs that wait', async () => {
  const { client, seen, printed, note, connect, advance } = await setUp();
  const connection = connect();
  client.host.linkFaults.add(cut, 'test', 9_000);
  connection.toServer(() => note('data'));
  await advance(20_000);
  expect(seen).toEqual(['connected 0', 'data 13']);
  expect(printed.filter((line) => line.includes('TCP waited to retransmit a lost packet'))).toHaveLength(1);
});

test('a repeated SYN reaches a server that has started meanwhile', async () => {
  const { server, client, seen, connect, advance } = await setUp();
  server.kill();
  client.host.linkFaults.add(cut, 'test', 9_000);
  connect();
  server.start();
  await advance(20_000);
  expect(seen).toEqual(['connected 11']);
});

test('a machine that loses power sends nothing, and answers the next keepalive with RST after its reboot', async () => {
  const { network, server, seen, connect, advance } = await setUp();
  connect();
  network.setReachable('server', false);
  server.kill();
  await advance(35_000);
  network.setReachable('server', true);
  await advance(60_000);
  expect(seen).toEqual(['connected 0', 'ECONNRESET 45']);
});

test('a machine that has rebooted answers data with RST', async () => {
  const { network, server, seen, note, connect, advance } = await setUp();
  const connection = connect();
  await advance(1);
  network.setReachable('server', false);
  server.kill();
  network.setReachable('server', true);
  connection.toServer(() => note('data'));
  await advance(60_000);
  expect(seen).toEqual(['connected 0', 'ECONNRESET 0']);
});

test('what a cut has held back is lost with its client', async () => {
  const { client, seen, note, connect, advance } = await setUp();
  const connection = connect();
  client.host.linkFaults.add(cut, 'test', 9_000);
  connection.toServer(() => note('data'));
  await advance(2_000);
  client.kill();
  await advance(60_000);
  expect(seen).toEqual(['connected 0', 'client gone 2']);
});
