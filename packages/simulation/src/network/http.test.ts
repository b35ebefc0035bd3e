import { readBody, WholeBody } from '@wherry/client';
import { describe, expect, it } from 'vitest';
import { costsOf } from '../capacity/costs.ts';
import { SimulatedProcess } from '../process/process.ts';
import { createWorld } from '../process/world.ts';
import { ChunkQueue, WINDOW_BYTES } from './chunk-queue.ts';
import { HttpTransport } from './http.ts';

const ADDRESS = '10.0.0.1:80';
const AS_CLIENT_GO = { multiplexed: true, hasClientGoTimeouts: true };
const cut = { kind: 'link', peers: [ADDRESS], directions: ['in', 'out'], effect: 'cut' };

/** A server that answers `/stream` with a queue that the test writes to, and anything else with its path. */
async function setUp() {
  const world = createWorld({ seed: 1, nextTurn: setImmediate });
  const seen = [];
  const stream = new ChunkQueue(() => undefined);
  const service = async ({ path, signal }, _, client) => {
    seen.push({ path, signal, client });
    return { status: 200, headers: {}, body: path === '/stream' ? stream : new WholeBody(Buffer.from(path)) };
  };
  const started = (name, run) => {
    const process = new SimulatedProcess(world, { name, kind: name, addresses: [], args: [], run });
    process.start();
    return process;
  };
  let stopListening = () => undefined;
  const server = started('server', async (_, host) => {
    stopListening = world.network.listen(host, ADDRESS, service);
  });
  const client = started('client', async () => undefined);
  await world.timeline.advance(costsOf('server').startMs + 1);
  const transport = new HttpTransport(world.network, client.host, ADDRESS);
  const request = (path, signal) => transport.request({ method: 'GET', path, signal });
  const shared = (path, signal) => transport.request({ method: 'GET', path, signal, ...AS_CLIENT_GO });
  /** The body or the error's code, and the whole seconds that it took. */
  const outcome = async (response) => {
    const fromMs = world.timeline.nowMs;
    const text = await world.timeline.run(response.then(readBody).then(String, (error) => error.code));
    return [text, Math.round((world.timeline.nowMs - fromMs) / 1000)];
  };
  const advance = (ms) => world.timeline.advance(ms);
  return { world, server, client, seen, stream, request, shared, outcome, advance, stopListening };
}

describe('a request', () => {
  it('is refused at once by a dead server, and times out on a paused or unreachable one', async () => {
    const { world, server, request, outcome } = await setUp();
    expect(await outcome(request('/a'))).toEqual(['/a', 0]);
    server.pause();
    expect(await outcome(request('/b'))).toEqual(['ETIMEDOUT', 65]);
    server.kill();
    expect(await outcome(request('/c'))).toEqual(['ECONNREFUSED', 0]);
    world.network.setReachable('server', false);
    expect(await outcome(request('/d'))).toEqual(['ETIMEDOUT', 65]);
  });

  it('arrives with the first SYN after a partition, unless its client has given up', async () => {
    const { client, seen, request, outcome, advance } = await setUp();
    client.host.linkFaults.add(cut, 'test', 20_000);
    const giveUp = new AbortController();
    const abandoned = request('/abandoned', giveUp.signal).catch(() => 'aborted');
    await advance(10_000);
    giveUp.abort();
    expect(await abandoned).toBe('aborted');
    expect(await outcome(request('/patient'))).toEqual(['/patient', 11]);
    expect(seen.map(({ path }) => path)).toEqual(['/patient']);
  });

  it('is lost with a client that dies behind a partition, but not if it is on its way', async () => {
    const { client, seen, request, advance } = await setUp();
    void request('/sent');
    client.host.linkFaults.add(cut, 'test', 20_000);
    void request('/held');
    client.kill();
    await advance(30_000);
    expect(seen.map(({ path }) => path)).toEqual(['/sent']);
  });
});

describe('multiplexed requests', () => {
  it('give a dial 30 s, and the handshake with a paused server 10 s', async () => {
    const { world, server, shared, outcome } = await setUp();
    server.pause();
    expect(await outcome(shared('/a'))).toEqual(['ETIMEDOUT', 10]);
    world.network.setReachable('server', false);
    expect(await outcome(shared('/b'))).toEqual(['ETIMEDOUT', 30]);
  });

  it('share a connection, which outlives one that is aborted', async () => {
    const { seen, shared, outcome, advance } = await setUp();
    const giveUp = new AbortController();
    const aborted = shared('/stream', giveUp.signal);
    await advance(1_000);
    giveUp.abort(Object.assign(new Error('enough'), { code: 'aborted' }));
    expect(await outcome(aborted)).toEqual(['aborted', 0]);
    expect(await outcome(shared('/a'))).toEqual(['/a', 0]);
    expect(seen[0].signal.aborted).toBe(true);
    expect(seen[1].client).toBe(seen[0].client);
  });

  it('are refused by a server that has stopped listening, while its streams go on', async () => {
    const { stream, shared, outcome, advance, stopListening } = await setUp();
    const response = shared('/stream');
    await advance(1_000);
    stopListening();
    expect(await outcome(shared('/a'))).toEqual(['ECONNREFUSED', 0]);
    await advance(100_000);
    stream.write(Buffer.from('late'));
    stream.end();
    expect(await outcome(response)).toEqual(['late', 0]);
  });
});

describe('a stream', () => {
  it('breaks when its server dies, and 45 s after the last frame when the server is silent', async () => {
    for (const [fault, wanted] of [
      ['kill', ['ECONNRESET', 0]],
      ['pause', ['ETIMEDOUT', 44]],
    ]) {
      const { server, shared, outcome, advance } = await setUp();
      const response = shared('/stream');
      await advance(1_000);
      server[fault]();
      expect(await outcome(response)).toEqual(wanted);
    }
  });

  it("aborts the server's signal when the client dies", async () => {
    const { client, seen, request, advance } = await setUp();
    void request('/stream');
    await advance(1_000);
    expect(seen[0].signal.aborted).toBe(false);
    client.kill();
    await advance(1);
    expect(seen[0].signal.aborted).toBe(true);
  });

  it('makes the server wait for a client that does not read, and loses nothing', async () => {
    const { stream, request, outcome, advance } = await setUp();
    const response = request('/stream');
    const chunk = Buffer.alloc(WINDOW_BYTES / 2, 'x');
    let chunks = 1;
    for (; chunks < 100 && stream.write(chunk); chunks++) {
      await advance(10);
    }
    expect(chunks).toBe(4);
    stream.end();
    expect((await outcome(response))[0]).toHaveLength(4 * chunk.length);
  });
});
