// Runs a daemon with a file: the official one as a process, and Wherry's in this process, which is many times faster.
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  createMetrics,
  type Host,
  type LogFields,
  Scope,
  silentLogger,
  systemClock,
  systemRandom,
} from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { killChild, spawnChild } from '../../harness/child-process.ts';
import { DEADLINE_MS } from '../../harness/deadline.ts';
import type { Outcome, Probe } from './subject.ts';

const POLL_MS = 25;

export interface Observer {
  /** Whether the daemon has started. It is asked until it says so, or the daemon exits. */
  hasStarted(): boolean | Promise<boolean>;
  probe(): Probe | Promise<Probe>;
}

export async function runOfficial(command: readonly string[], observer: Observer): Promise<Outcome> {
  // Without Go's garbage collector a start takes less time.
  const env = { PATH: process.env['PATH'], GOGC: 'off', GOMEMLIMIT: '1GiB' };
  const child = spawnChild(command, { env, stdio: ['ignore', 'ignore', 'pipe'] });
  let output = '';
  child.stderr?.on('data', (chunk: Buffer) => {
    output += chunk.toString();
  });
  let hasEnded = false;
  const closed = once(child, 'close').then(() => {
    hasEnded = true;
  });
  try {
    await until(async () => hasEnded || (await observer.hasStarted()));
    return hasEnded ? { kind: 'exits', message: errorOf(output) } : { kind: 'starts', probe: await observer.probe() };
  } catch (cause) {
    throw new Error(`${messageOf(cause)}\n${output.slice(-3000)}`, { cause });
  } finally {
    await killChild(child);
    await closed;
  }
}

/** The last entry of a klog output that is an error, without its header, the stack and the file's text. */
function errorOf(output: string): string {
  const entries = output.split(/^(?=[IWEF]\d{4} )/m);
  const last = entries.findLast((entry) => !/^[IW]\d{4} /.test(entry)) ?? output;
  return last
    .replace(/^[EF]\d{4} [^\]]*\] ("command failed" err=)?/, '')
    .replace(/(\ngoroutine | in scheme |(?<=is missing) in ')[\s\S]*/, '')
    .replace(/[\\"]+/g, "'");
}

export async function runWherry(start: (host: Host) => Promise<unknown>, observer: Observer): Promise<Outcome> {
  const warnings: string[] = [];
  const warn = (fields: LogFields, message: string) => warnings.push(`${message} ${JSON.stringify(fields)}`);
  const logger = { ...silentLogger, warn, child: () => logger };
  let failure: string | undefined;
  const fail = (reason: string) => {
    failure ??= reason;
  };
  const scope = new Scope('daemon', logger, (_, error) => fail(messageOf(error)));
  const host: Host = {
    clock: systemClock,
    random: systemRandom,
    logger,
    metrics: createMetrics(),
    scope,
    exit: (_, reason) => fail(reason),
    restart: fail,
  };
  try {
    await start(host).catch((error: unknown) => fail(messageOf(error)));
    await until(async () => failure !== undefined || (await observer.hasStarted()));
    if (failure !== undefined) {
      return { kind: 'exits', message: failure };
    }
    return { kind: 'starts', probe: await observer.probe(), warnings: warnings.join('\n') };
  } finally {
    await scope.close();
  }
}

export async function until(isDone: () => boolean | Promise<boolean>): Promise<void> {
  const endMs = Date.now() + DEADLINE_MS;
  while (!(await isDone())) {
    if (Date.now() > endMs) {
      throw new Error(`Not within ${DEADLINE_MS} ms: ${isDone}`);
    }
    await sleep(POLL_MS);
  }
}
