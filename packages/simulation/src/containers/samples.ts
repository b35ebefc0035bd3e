// The programs of the sample images, on virtual time. The originals are in examples/echo, examples/client and examples/webhook.
import type { Clock } from '@wherry/daemon';
import { hasCode, messageOf } from '@wherry/formats';
import { AFTER_SIGTERM } from '../sh/exit-codes.ts';
import { NotSimulated, unlessKilled } from '../sh/process.ts';
import { type ContainerProgram, type PodResponse, withTimeout } from './host.ts';

/** What a sample sees of its container. */
interface ProgramHost {
  readonly clock: Clock;
  readonly args: readonly string[];
  readonly environment: ReadonlyMap<string, string>;
  readonly hostname: string;
  readonly ip: string;
  log(line: string): void;
  /**
   * @returns a function that stops listening
   * @throws Error if the port is taken
   */
  listen(port: number, answer: (url: URL, body: string) => Promise<PodResponse>): () => void;
  /** @throws Error with the `code` that Node.js gives */
  get(url: string, timeoutMs: number): Promise<PodResponse>;
  exit(code: number): void;
}

/**
 * An exception ends it with exit code 1.
 * @returns its handler of SIGTERM
 */
type Program = (host: ProgramHost) => () => void;

const programs: Readonly<Record<string, Program>> = {
  'server.mjs': echo,
  'client.mjs': client,
  'webhook.mjs': webhook,
};

export const OTHER_SCRIPT = 'a script for Node.js';

/** The `node` of a sample image, which can run only that image's script. */
export const node =
  (script: string): ContainerProgram =>
  ([path = '', ...args], process, host) => {
    const program = programs[script];
    if (program === undefined || path.replace(/^\/app\//, '') !== script) {
      throw new NotSimulated(OTHER_SCRIPT);
    }
    const { promise, resolve: exit } = Promise.withResolvers<number>();
    const get = (url: string, timeoutMs: number): Promise<PodResponse> =>
      withTimeout(process, timeoutMs, (signal) => host.request(new URL(url), {}, signal)).catch((error: unknown) => {
        throw hasCode(error, 'ETIMEDOUT')
          ? Object.assign(new Error('The operation was aborted'), { code: 'ABORT_ERR' })
          : error;
      });
    try {
      const onTerm = program({
        clock: host.clock,
        args,
        environment: process.environment,
        hostname: host.hostname,
        ip: host.ip,
        log: (line) => process.stdout(`${line}\n`),
        listen: (port, answer) => host.listen(port, ({ url, body }) => answer(url, body)),
        get,
        exit,
      });
      process.handlers?.set('TERM', onTerm);
    } catch (error) {
      process.stderr(`Error: ${messageOf(error)}\n`);
      return 1;
    }
    return unlessKilled(promise, process.signal);
  };

const LINGER_MS = 5_000;
const DRAIN_MS_MAX = 15_000;

function echo({ clock, environment, hostname, ip, log, listen, exit }: ProgramHost): () => void {
  const port = Number(environment.get('PORT') ?? 8080);
  const version = environment.get('VERSION');
  const node = environment.get('NODE_NAME');
  const greeting = `Hello from ${hostname} (${ip})${node ? ` on ${node}` : ''}, version ${version}\n`;
  const delayed = new Set<Promise<void>>();
  let isLeaving = false;
  const close = listen(port, async ({ pathname, searchParams }) => {
    if (pathname === '/healthz') {
      return isLeaving ? { status: 503, body: 'leaving\n' } : { status: 200, body: 'ok\n' };
    }
    const delayMs = Number(searchParams.get('delay') ?? 0);
    if (delayMs > 0) {
      const delay = clock.sleep(delayMs);
      delayed.add(delay);
      await delay;
      delayed.delete(delay);
    }
    return { status: 200, body: greeting };
  });
  log(JSON.stringify({ msg: 'listening', port, version }));
  return () => {
    // The program handles SIGTERM once. A second signal ends the process.
    if (isLeaving) {
      return exit(AFTER_SIGTERM);
    }
    isLeaving = true;
    log(JSON.stringify({ msg: 'leaving', signal: 'SIGTERM' }));
    clock.setTimer(LINGER_MS, () => {
      close();
      // The timer lets the last response leave first.
      void Promise.race([Promise.all(delayed), clock.sleep(DRAIN_MS_MAX)]).then(() => clock.setTimer(0, () => exit(0)));
    });
  };
}

const TIMEOUT_MS = 2_000;
const IN_FLIGHT_MAX = 100;
const ANSWER_CHARACTERS_MAX = 1_000;

function client({ clock, args, log, listen, get, exit }: ProgramHost): () => void {
  const words = args.flatMap((arg) => /^(--\w+)=(.*)/s.exec(arg)?.slice(1) ?? arg);
  /** Removes an option and its value from `words`. */
  const takeOption = (name: string, fallback: number): number => {
    const index = words.indexOf(name);
    if (index === -1) {
      return fallback;
    }
    const [, value] = words.splice(index, 2);
    return Number(value);
  };
  const rate = takeOption('--rate', 0);
  const seconds = takeOption('--seconds', 300);
  const unknown = words.find((word) => word.startsWith('-'));
  if (unknown !== undefined) {
    throw new Error(`Unknown option '${unknown}'`);
  }
  const url = URL.parse(words[0] ?? '')?.href ?? '';
  if (!/^https?:/.test(url) || !(rate >= 0 && rate <= 1000) || !(seconds > 0 && seconds <= 3600)) {
    log('usage: client.mjs http(s)://URL [--rate 0..1000] [--seconds 1..3600]');
    exit(2);
    return () => undefined;
  }
  let outcomes: Record<string, number> | undefined;
  let inFlight = 0;
  const report = (): void => {
    log(JSON.stringify({ msg: 'requests', outcomes }));
    outcomes = undefined;
  };
  const call = async (): Promise<PodResponse> => {
    inFlight++;
    const { status, body } = await get(url, TIMEOUT_MS).catch((error: Error & { code?: string }) => ({
      status: error.code ?? error.name,
      body: `${messageOf(error)}\n`,
    }));
    inFlight--;
    if (outcomes === undefined) {
      clock.setTimer(1_000 - (clock.monotonicMs() % 1_000), report);
    }
    outcomes = { ...outcomes, [status]: (outcomes?.[status] ?? 0) + 1 };
    return { status: status === 200 ? 200 : 502, body: body.slice(0, ANSWER_CHARACTERS_MAX) };
  };
  listen(8080, async ({ pathname, search }) =>
    pathname + search === '/healthz' ? { status: 200, body: 'ok\n' } : call(),
  );
  log(JSON.stringify({ msg: 'listening', port: 8080, url }));
  const endMs = clock.monotonicMs() + seconds * 1_000;
  const send = (): void => {
    if (clock.monotonicMs() > endMs) {
      return;
    }
    if (inFlight < IN_FLIGHT_MAX) {
      void call();
    }
    clock.setTimer(1_000 / rate, send);
  };
  if (rate > 0) {
    clock.setTimer(1_000 / rate, send);
  }
  return () => exit(0);
}

const DELAY_MS_MAX = 60_000;

function webhook({ clock, log, listen, exit }: ProgramHost): () => void {
  listen(8443, async ({ pathname }, body) => {
    if (pathname === '/healthz') {
      return { status: 200, body: 'ok\n' };
    }
    const [, delayMs] = /^\/delay\/(\d+)$/.exec(pathname) ?? [];
    if (delayMs !== undefined) {
      await clock.sleep(Math.min(Number(delayMs), DELAY_MS_MAX));
    }
    try {
      const { apiVersion, kind, request: asked } = JSON.parse(body);
      const allowed = asked.object?.metadata?.labels?.policy !== 'deny';
      const status = allowed ? undefined : { code: 403, message: 'the label policy=deny is not allowed' };
      const review = { apiVersion, kind, response: { uid: asked.uid, allowed, status } };
      return { status: 200, contentType: 'application/json', body: JSON.stringify(review) };
    } catch (error) {
      return { status: 400, body: `not an AdmissionReview: ${messageOf(error)}\n` };
    }
  });
  log(JSON.stringify({ msg: 'listening', port: 8443 }));
  return () => exit(0);
}
