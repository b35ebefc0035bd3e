// What ends the commands that run for long, against a scripted server on a virtual clock.
import { VirtualClock } from '@wherry/daemon';
import { Command } from 'commander';
import { describe, expect, it, vi } from 'vitest';
import { Exit } from '../errors/failure.ts';
import * as kubectl from '../portable/index.ts';

const resources = ['Pod', 'Node', 'Deployment', 'Event'].map((kind) => ({
  resource: `${kind.toLowerCase()}s`,
  singularResource: kind.toLowerCase(),
  responseKind: { kind },
  scope: kind === 'Node' ? 'Cluster' : 'Namespaced',
  verbs: [],
}));
const discovery = { items: [{ metadata: { name: '' }, versions: [{ version: 'v1', resources }] }] };
const pending = { metadata: { name: 'a', namespace: 'default', uid: '1' }, spec: { containers: [{ name: 'c' }] } };
const ready = { ...pending, status: { conditions: [{ type: 'Ready', status: 'True' }] } };
const rolledOut = { ...pending, status: { replicas: 1, updatedReplicas: 1, availableReplicas: 1 } };
const broken = Object.assign(new Error('other side closed'), { code: 'UND_ERR_SOCKET' });
const failure = (code, reason, details = {}) => ({ kind: 'Status', code, reason, message: reason, details });

/** Serves one object, under every resource and name. */
class Server {
  object = { ...pending, metadata: { ...pending.metadata, resourceVersion: '1' } };
  /** May answer in place of the server, with a Status, an Error or 'nothing'. */
  intercept = (_verb: string, _path: string) => undefined;
  #version = 1;
  readonly #streams = new Set<ReadableStreamDefaultController>();

  get hasStream() {
    return this.#streams.size > 0;
  }

  store(object) {
    const metadata = { ...(object ?? this.object).metadata, resourceVersion: String(++this.#version) };
    this.send(object === undefined ? 'DELETED' : 'MODIFIED', { ...object, metadata });
    this.object = object && { ...object, metadata };
  }

  send(type, object) {
    for (const stream of this.#streams) {
      stream.enqueue(Buffer.from(`${JSON.stringify({ type, object })}\n`));
    }
  }

  breakStreams() {
    for (const stream of this.#streams) {
      stream.error(broken);
    }
    this.#streams.clear();
  }

  async request({ method, path, signal }) {
    if (/^\/apis?$/.test(path)) {
      return json(discovery);
    }
    const isStream = /watch=true|follow=true/.test(path);
    const isList = /(pods|deployments|events)(\?|$)/.test(path);
    const verb = method !== 'GET' ? method : isStream ? 'watch' : isList ? 'list' : 'get';
    const answer = this.intercept(verb, path);
    if (answer === 'nothing') {
      await new Promise((_, reject) => signal?.addEventListener('abort', reject));
    }
    if (answer instanceof Error) {
      throw answer;
    }
    if (answer !== undefined) {
      return json(answer, answer.code);
    }
    if (isStream) {
      return { status: 200, headers: {}, body: this.#stream(signal) };
    }
    const items = this.object === undefined ? [] : [this.object];
    if (isList) {
      return json({ metadata: { resourceVersion: String(this.#version) }, items });
    }
    return this.object === undefined ? json(failure(404, 'NotFound'), 404) : json(this.object);
  }

  #stream(signal) {
    return new ReadableStream({
      start: (stream) => {
        this.#streams.add(stream);
        signal?.addEventListener('abort', () => this.#streams.delete(stream) && stream.error(signal.reason));
      },
    });
  }

  async close() {}
}

function json(value, status = 200) {
  return { status, headers: {}, body: ReadableStream.from([Buffer.from(JSON.stringify(value))]) };
}

/** Starts a command, and returns when it waits or has ended. */
async function start(line: string, server = new Server()) {
  const clock = new VirtualClock();
  const interruption = new AbortController();
  const written = { stdout: '', stderr: '' };
  const terminal = kubectl.textTerminal((stream, text) => {
    written[stream] += text;
  });
  const machine = kubectl.simulatedMachine({}, 'https://server', () => server);
  const program = new Command().exitOverride();
  const context = { terminal, clock, signal: interruption.signal, machine };
  for (const [name, define] of Object.entries(kubectl)) {
    if (name.endsWith('Command')) {
      define(program, context);
    }
  }
  let hasEnded = false;
  const ended = program
    .parseAsync(kubectl.normalizeArguments(line.split(' '), program), { from: 'user' })
    .then(
      () => machine.outcome.exitCode ?? 0,
      (error) => {
        if (!(error instanceof Exit)) {
          terminal.err(kubectl.errorText(error));
        }
        return error instanceof Exit ? error.code : 1;
      },
    )
    .then((code) => {
      hasEnded = true;
      return { code, ...written };
    });
  await vi.dynamicImportSettled();
  const advance = async (ms: number) => {
    for (let passedMs = 0; passedMs <= ms && !hasEnded; passedMs += 500) {
      await new Promise(setImmediate);
      await clock.advance(500);
    }
  };
  await advance(0);
  const result = async () => {
    await advance(20_000);
    expect([hasEnded, clock.pendingTimers]).toEqual([true, 0]);
    return ended;
  };
  return { server, advance, result, interrupt: () => interruption.abort() };
}

describe.each([
  ['wait pod/a --for=condition=Ready --timeout=10s', ready, ' on pods/a'],
  ['rollout status deployment/a --timeout=10s', rolledOut, ''],
  ['wait pod/a --for=delete --timeout=10s', undefined, ' on pods/a'],
  ['delete pod a --timeout=10s', undefined, ' on pods/a'],
])('%s', (line, awaited, on) => {
  it('sees a state that does not last', async () => {
    const { server, result } = await start(line);
    server.store(awaited);
    server.store(pending);
    expect(await result()).toMatchObject({ code: 0, stderr: '' });
  });

  it('outlives a restart of the server, after which its watch has expired', async () => {
    const { server, advance, result } = await start(line);
    server.intercept = () => broken;
    server.breakStreams();
    await advance(2000);
    server.store(awaited);
    server.intercept = (verb) => (verb === 'watch' ? failure(410, 'Expired') : undefined);
    const { code, stderr } = await result();
    expect([code, stderr.match(/Warning/g)]).toEqual([0, ['Warning']]);
  });

  it('times out while the server does not answer', async () => {
    const { server, result } = await start(line);
    server.intercept = () => 'nothing';
    server.breakStreams();
    const { code, stderr } = await result();
    expect([code, stderr.split('\n').at(-2)]).toEqual([1, `error: timed out waiting for the condition${on}`]);
  });

  it('works for a user who may only get', async () => {
    const server = new Server();
    server.intercept = (verb) => (verb === 'list' || verb === 'watch' ? failure(403, 'Forbidden') : undefined);
    const { result } = await start(line, server);
    server.store(awaited);
    expect(await result()).toMatchObject({ code: 0, stderr: '' });
  });
});

it('wait goes on after a deletion, and accepts a new object of that name', async () => {
  const { server, advance, result } = await start('wait pod/a --for=condition=Ready');
  server.store(undefined);
  await advance(2000);
  server.store({ ...ready, metadata: { name: 'a', uid: '2' } });
  expect(await result()).toEqual({ code: 0, stdout: 'pod/a condition met\n', stderr: '' });
});

it('rollout status fails when its object is deleted', async () => {
  const { server, result } = await start('rollout status deployment/a');
  server.store(undefined);
  expect(await result()).toMatchObject({ code: 1, stderr: 'error: object has been deleted\n' });
});

it.each([
  ['wait pod/a --for=condition=Ready --timeout=0', 'error: condition not met for pods/a'],
  ['scale deployment a --replicas=2 --timeout=1s', 'error: timed out waiting for "a" to be synced'],
  ['get pods a b -w -o name', 'error: you may only watch a single resource or type of resource at a time'],
])('%s fails', async (line, message) => {
  const server = new Server();
  server.store({ ...pending, spec: { replicas: 2 } });
  expect(await (await start(line, server)).result()).toMatchObject({ code: 1, stderr: `${message}\n` });
});

it('scale stops waiting when another client has changed the replicas', async () => {
  expect(await (await start('scale deployment a --replicas=2 --timeout=5s')).result()).toMatchObject({ code: 0 });
});

it('delete does not wait for a user who may not read', async () => {
  const server = new Server();
  server.intercept = (verb) => (verb === 'DELETE' ? undefined : failure(403, 'Forbidden'));
  expect(await (await start('delete pod a', server)).result()).toMatchObject({ code: 0, stderr: '' });
});

it.each([
  ['get pods -w -o name', 0],
  ['events -w', 0],
  ['events -w -o name', 0],
  ['logs -f a', 1],
  ['logs -f a --ignore-errors', 0],
])('%s exits with %d when its connection breaks', async (line, code) => {
  const { server, result } = await start(line);
  expect(server.hasStream).toBe(true);
  server.breakStreams();
  expect(await result()).toMatchObject({ code });
});

it('get -w ends without failing when its watch expires', async () => {
  const { server, result } = await start('get pods -w -o name');
  server.send('ERROR', failure(410, 'Expired'));
  expect(await result()).toMatchObject({ code: 0, stdout: 'pod/a\n', stderr: expect.stringContaining('Expired') });
});

it('get -w does not watch one object from its own version, which may have been compacted', async () => {
  const server = new Server();
  server.intercept = (_, path) => (path.includes('resourceVersion') ? failure(410, 'Expired') : undefined);
  const { advance, result } = await start('get pod a -w -o name', server);
  server.send('ADDED', server.object);
  server.store(ready);
  await advance(0);
  server.breakStreams();
  expect(await result()).toMatchObject({ code: 0, stdout: 'pod/a\npod/a\n' });
});

it.each(['get pods -w -o name', 'events -w', 'logs -f a', 'wait pod/a --for=delete', 'rollout status deployment/a'])(
  '%s exits with 1 at a signal',
  async (line) => {
    const { interrupt, result } = await start(line);
    interrupt();
    expect(await result()).toMatchObject({ code: 1, stderr: '' });
  },
);

it('a signal ends a request that the server does not answer', async () => {
  const server = new Server();
  server.intercept = () => 'nothing';
  const { interrupt, result } = await start('get pods -o name', server);
  interrupt();
  expect(await result()).toMatchObject({ code: 1 });
});

it('drain waits for a pod of a terminating namespace, which cannot be evicted', async () => {
  const server = new Server();
  const terminating = failure(403, 'Forbidden', { causes: [{ reason: 'NamespaceTerminating' }] });
  server.intercept = (verb) => (verb === 'POST' ? terminating : undefined);
  const { result } = await start('drain a --force', server);
  server.store(undefined);
  expect(await result()).toMatchObject({ code: 0, stdout: expect.stringContaining('node/a drained') });
});

it('drain skips a pod that passes --skip-wait-for-delete-timeout while it waits', async () => {
  const { server, result } = await start('drain a --force --skip-wait-for-delete-timeout=5');
  server.store({ ...pending, metadata: { ...pending.metadata, deletionTimestamp: '2025-01-01T00:00:00Z' } });
  expect(await result()).toMatchObject({ code: 0, stdout: expect.stringContaining('older than 5 seconds, skipping') });
});
