import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { Agent, type RequestOptions, request } from 'node:https';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { createMetrics, parseFlags, Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { type TestAuthority, testAuthority } from '@wherry/daemon/testing';
import { afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { flags, readConfig } from '../config/config.ts';
import { HttpsChecker } from '../probe/https-checker.ts';
import { FakeBackend } from '../testing/fake-backend.ts';
import { assemble } from './assemble.ts';

interface Line {
  readonly msg?: string;
  readonly address?: string;
  readonly backend?: string;
  readonly to?: string;
}

/** An endless response: the backend that sends it, and how it ended. */
interface Watch {
  readonly said: string;
  readonly ended: string | undefined;
}

/** Runs two backends as processes, to test what clients see when one of them dies. No real timer decides a test. */
describe('the balancer', { timeout: 120_000 }, () => {
  let authority: TestAuthority;
  let folder: string;
  let a: FakeBackend;
  let b: FakeBackend;
  let daemon: ChildProcess;
  let lines: Line[];
  let port: number;
  let opsPort: number;
  let agent: Agent;

  beforeAll(async () => {
    authority = await testAuthority();
  });
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wherry-balancer-'));
    await writeFile(join(folder, 'ca.crt'), authority.cert);
    [a, b] = await Promise.all([new FakeBackend('a', authority).start(), new FakeBackend('b', authority).start()]);
    agent = new Agent({ ca: authority.cert, maxSockets: Number.POSITIVE_INFINITY });
  });
  afterEach(async () => {
    agent.destroy();
    await Promise.all([a.kill(), b.kill()]);
    await rm(folder, { recursive: true });
  });

  const line = (msg: string, backend?: FakeBackend) =>
    lines.filter((line) => line.msg === msg && (backend === undefined || line.backend === backend.address));
  const seen = (msg: string, backend?: FakeBackend) => expect.poll(() => line(msg, backend).length).toBeGreaterThan(0);

  const start = async (...more: string[]): Promise<void> => {
    lines = [];
    opsPort = await freePort();
    const backends = [a, b].map(({ address }) => `--backend=${address}`);
    const file = join(import.meta.dirname, '../main.ts');
    const timers = ['--health-check-interval=1h', '--health-check-timeout=1h', '--connect-timeout=1h'];
    const fixed = ['--listen=127.0.0.1:0', `--backend-ca-file=${join(folder, 'ca.crt')}`, ...timers];
    const ops = `--healthz-bind-address=127.0.0.1:${opsPort}`;
    daemon = spawn(process.execPath, [file, ...fixed, ops, ...backends, ...more], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    onTestFinished(() => void daemon.kill('SIGKILL'));
    if (daemon.stdout === null) {
      throw new Error('no output to read');
    }
    createInterface({ input: daemon.stdout }).on('line', (text) => lines.push(JSON.parse(text)));
    await seen('listening');
    port = Number(line('listening')[0]?.address?.split(':').at(-1));
  };
  /** Runs the balancer in this process, with its default timers on a virtual clock. Both backends are ready at 0. */
  const startOnVirtualClock = async (...more: string[]) => {
    lines = [];
    const clock = new VirtualClock(0);
    const log = (fields, msg) => lines.push({ ...fields, msg });
    const logger = { info: log, warn: log, debug: () => {} };
    const scope = new Scope('test', silentLogger);
    const checks = vi.spyOn(HttpsChecker.prototype, 'ask');
    const backends = [a, b].map(({ address }) => `--backend=${address}`);
    const values = parseFlags(flags, ['--listen=127.0.0.1:0', '--backend-ca-file=ca.crt', ...backends, ...more]);
    const host = { clock, random: { integer: () => 0 }, logger, metrics: createMetrics(), scope };
    const { pool, balancer } = assemble(readConfig(values), values, authority.cert, host);
    onTestFinished(async () => {
      await Promise.all([scope.close(), balancer.close(0), clock.advance(0)]);
      checks.mockRestore();
    });
    await balancer.listen();
    [port] = balancer.ports;
    await bothReady();
    const { contexts, calls, results } = checks.mock;
    const nameOf = (index) => `${contexts[index] === contexts[0] ? 'a' : 'b'}${calls[index][0]}`;
    /** Advances the clock. It stands still while a check is open, except those whose name matches `unanswered`. */
    const pass = async (ms: number, unanswered = /^$/) => {
      for (let passed = 0; passed < ms; passed += 250) {
        await clock.advance(Math.min(250, ms - passed));
        await Promise.all(results.filter((_, index) => !unanswered.test(nameOf(index))).map(({ value }) => value));
        await clock.advance(0);
      }
    };
    return { clock, pool, pass, states: () => pool.backends.map(({ health }) => health.state) };
  };
  const bothReady = async () => {
    await seen('backend is ready', a);
    await seen('backend is ready', b);
  };

  const ask = (path: string, options: RequestOptions = {}): Promise<string> =>
    new Promise((resolve, reject) => {
      const asked = request({ agent, host: '127.0.0.1', port, path, ...options }, (response) => {
        let body = '';
        response.setEncoding('utf8').on('data', (text: string) => {
          body += text;
        });
        response.on('end', () => resolve(body)).on('error', reject);
      });
      asked.on('error', (error: Error & { code?: string }) => reject(new Error(error.code ?? error.message)));
      asked.end();
    });
  const ops = async (path: string): Promise<string> => (await fetch(`http://127.0.0.1:${opsPort}${path}`)).text();
  const watch = (): Promise<Watch> =>
    new Promise((resolve, reject) => {
      const state = { said: '', ended: undefined as string | undefined };
      const end = (how: string) => {
        state.ended ??= how;
      };
      const asked = request({ agent, host: '127.0.0.1', port, path: '/watch' }, (response) => {
        response.setEncoding('utf8').on('data', (text: string) => {
          state.said += text;
          resolve(state);
        });
        response.on('error', (error: Error & { code?: string }) => end(error.code ?? error.message));
        response.on('end', () => end('end'));
      });
      asked.on('error', reject);
      asked.end();
    });
  const watches = (count: number) => Promise.all(Array.from({ length: count }, watch));
  const of = (all: readonly Watch[], { name }: FakeBackend) => all.filter(({ said }) => said.startsWith(name));
  const running = (all: readonly Watch[]) => all.filter(({ ended }) => ended === undefined).length;

  it('passes TLS through with the client certificate, and spreads by least connections', async () => {
    await start();
    await bothReady();
    expect(await ops('/readyz')).toBe('ok');
    const pair = await authority.issue('kubernetes-admin');
    expect(await ask('/whoami', pair)).toMatch(/^[ab] kubernetes-admin$/);
    const all = await watches(20);
    expect([of(all, a).length, of(all, b).length]).toEqual([10, 10]);
    const text = await ops('/metrics');
    expect(text).toContain(`wherry_balancer_connections{backend="${a.address}"} 10`);
    expect(text).toContain(`wherry_balancer_backend_up{backend="${b.address}"} 1`);
  });

  it('loses only the streams of a killed backend, and uses it again after its restart', async () => {
    await start();
    await bothReady();
    const all = await watches(100);
    expect([of(all, a).length, of(all, b).length]).toEqual([50, 50]);
    await a.kill();
    // No client fails: refused connections are retried on the other backend.
    const answers = await Promise.all(Array.from({ length: 20 }, () => ask('/whoami')));
    expect(new Set(answers)).toEqual(new Set(['b nobody']));
    await expect.poll(() => running(of(all, a))).toBe(0);
    await seen('backend is down', a);
    const before = of(all, b).map(({ said }) => said.length);
    await expect.poll(() => of(all, b).every(({ said }, index) => said.length > (before[index] ?? 0))).toBe(true);
    expect(running(of(all, b))).toBe(50);
    expect(await ops('/metrics')).toContain(`wherry_balancer_backend_up{backend="${a.address}"} 0`);
    await a.start();
    await expect.poll(() => line('backend is ready', a).length).toBe(2);
    expect(await ask('/whoami')).toBe('a nobody');
    expect(running(of(all, b))).toBe(50);
  });

  it('moves the clients of a dying backend to the other, including those just accepted', async () => {
    await start();
    await bothReady();
    const asked: Promise<string>[] = [];
    // The backend is still open when the first clients arrive, and gone when the last do.
    a.pause();
    for (let round = 0; round < 5; round++) {
      asked.push(ask('/whoami'));
    }
    await expect.poll(() => ops('/metrics')).toMatch(new RegExp(`balancer_connections{backend="${a.address}"} [1-9]`));
    await a.kill();
    for (let round = 0; round < 5; round++) {
      asked.push(ask('/whoami'));
    }
    expect(new Set(await Promise.all(asked))).toEqual(new Set(['b nobody']));
  });

  it('uses a restarted backend after two checks 250 ms apart', async () => {
    const { pass, states } = await startOnVirtualClock();
    await a.kill();
    expect(await ask('/whoami')).toBe('b nobody');
    expect(states()).toEqual(['down', 'ready']);
    await pass(50);
    await a.start();
    await pass(450);
    expect(states()).toEqual(['down', 'ready']);
    await pass(50);
    expect(states()).toEqual(['ready', 'ready']);
  });

  it('drops a paused backend after three timeouts, and closes its streams', async () => {
    const { pool, pass, states } = await startOnVirtualClock();
    const all = await watches(20);
    a.pause();
    // The kernel still accepts connections for the paused backend. They move to the other once the pause is detected.
    const caught = Promise.all(Array.from({ length: 10 }, () => ask('/whoami')));
    await expect.poll(() => pool.backends[0].streams.size).toBeGreaterThan(10);
    await pass(2_000 + 3 * 10_000 - 50, /^a/);
    expect(states()).toEqual(['ready', 'ready']);
    await pass(50, /^a/);
    expect(states()).toEqual(['down', 'ready']);
    await expect.poll(() => running(of(all, a))).toBe(0);
    expect(new Set(await caught)).toEqual(new Set(['b nobody']));
    expect(running(of(all, b))).toBe(10);
    expect(await ask('/whoami')).toBe('b nobody');
    a.resume();
    await pass(500);
    expect(await ask('/whoami')).toBe('a nobody');
  });

  it.each(['kill', 'pause'])(
    'keeps the old and new clients of a paused backend after a %s of the other',
    async (fault) => {
      const { pool, pass, states } = await startOnVirtualClock();
      const all = of(await watches(4), a);
      await b[fault]();
      a.pause();
      await pass(120_000, fault === 'kill' ? /^a/ : /^[ab]/);
      expect(states()).toEqual(['unready', fault === 'kill' ? 'down' : 'unready']);
      const late = ask('/whoami');
      await expect.poll(() => pool.backends[0].streams.size).toBe(3);
      await pass(60_000, /^[ab]/);
      a.resume();
      b.resume();
      expect(await late).toMatch(/^[ab] nobody$/);
      expect(running(all)).toBe(2);
    },
  );

  it('applies --connect-timeout only while another backend is left', async () => {
    const { clock } = await startOnVirtualClock();
    // Each connection now takes longer than the timeout.
    const setTimer = clock.setTimer.bind(clock);
    clock.setTimer = (ms, onDue) => {
      if (ms === 5_000) {
        queueMicrotask(onDue);
      }
      return setTimer(ms, onDue);
    };
    expect(await ask('/whoami')).toBe('b nobody');
    await b.kill();
    // The first client is refused by b and returns to a. The second has only a.
    expect(await ask('/whoami')).toBe('a nobody');
    expect(await ask('/whoami')).toBe('a nobody');
  });

  it('keeps the streams of a paused backend if so configured', async () => {
    const { pass, states } = await startOnVirtualClock('--end-streams-when-down=false');
    const all = await watches(4);
    a.pause();
    await pass(32_000, /^a/);
    expect(states()).toEqual(['down', 'ready']);
    a.resume();
    const before = of(all, a).map(({ said }) => said.length);
    await expect.poll(() => of(all, a).every(({ said }, index) => said.length > (before[index] ?? 0))).toBe(true);
    expect(running(all)).toBe(4);
  });

  it('avoids an unready backend without closing its streams, and uses it as a last resort', async () => {
    const { pool, pass, states } = await startOnVirtualClock();
    const all = await watches(10);
    await a.answerReadyz('fail');
    await b.answerReadyz('hang');
    await pass(8_000, /^b\/readyz/);
    expect(states()).toEqual(['unready', 'unready']);
    expect(pool.problem).toContain('/readyz says 500; [-]etcd failed: no leader');
    expect(await ask('/whoami')).toMatch(/^[ab] nobody$/);
    await b.answerReadyz('ok');
    // A request that hangs already is never answered.
    await pass(2_000, /^b\/readyz/);
    await pass(500);
    expect(states()).toEqual(['unready', 'ready']);
    const answers = await Promise.all(Array.from({ length: 10 }, () => ask('/whoami')));
    expect(new Set(answers)).toEqual(new Set(['b nobody']));
    expect(running(all)).toBe(10);
    expect(line('backend is down')).toEqual([]);
  });

  it('refuses clients at once when no backend is left', async () => {
    await start();
    await bothReady();
    await Promise.all([a.kill(), b.kill()]);
    await seen('backend is down', a);
    await seen('backend is down', b);
    await expect(ask('/whoami')).rejects.toThrow('ECONNRESET');
    expect(await ops('/readyz')).toContain('[-]backends failed');
    expect(await ops('/livez')).toBe('ok');
  });

  it('does not trust a backend whose certificate is from another CA', async () => {
    await b.kill();
    await b.start(await testAuthority());
    await start();
    await seen('backend is ready', a);
    await seen('backend is down', b);
    const answers = await Promise.all(Array.from({ length: 10 }, () => ask('/whoami')));
    expect(new Set(answers)).toEqual(new Set(['a nobody']));
  });

  it('marks no backend down after the balancer itself was paused', async () => {
    const { clock, pass, states } = await startOnVirtualClock('--unhealthy-threshold=1');
    // The answer of a is still unread when the balancer resumes, and the timers of that check are overdue.
    a.pause();
    await pass(2_000, /^a/);
    clock.monotonicMs = () => clock.now() + 60_000;
    await pass(10_000, /^a/);
    expect(states()).toEqual(['ready', 'ready']);
  });

  it('ends its streams after a signal and exits with 0', async () => {
    await start('--shutdown-grace-period=100ms');
    await bothReady();
    const [one] = await watches(1);
    const exit = once(daemon, 'exit');
    daemon.kill('SIGTERM');
    expect(await exit).toEqual([0, null]);
    await seen('drained');
    await expect.poll(() => one?.ended).toBe('ECONNRESET');
  });
});

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  if (address === null || typeof address === 'string') {
    throw new Error('no port');
  }
  return address.port;
}
