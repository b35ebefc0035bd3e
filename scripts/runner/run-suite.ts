import { spawn } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { DAEMON_LOGS_FOLDER, daemonLogFailures, REPORT_FILE } from '../../tests/harness/daemon-logs.ts';
import { hasCode } from '../../tests/harness/error-code.ts';
import { hermeticEnvironment } from '../../tests/harness/hermetic/environment.ts';
import { LEFT_OUT_FILE } from '../../tests/harness/left-out.ts';
import { repository } from '../../tests/harness/repository.ts';
import { SEED_VARIABLE } from '../../tests/harness/seed.ts';
import { playsAllCases } from '../../tests/harness/some-of.ts';
import { countsOf, countsOfProgram, duration, type Outcome } from './outcome.ts';
import { configOf, filesOf, filesOfOthers, type Suite, suitesOf } from './suite.ts';
import { sets } from './suites.ts';

/** Each suite's latest output and report, and each command's summary. */
export const resultsFolder = join(repository, '.cache', 'test-results');

const DEFAULT_MINUTES_MAX = 40;
/** How long a suite has to exit before it is killed. */
const GRACE_MS = 30_000;
const INTERRUPTED = 'interrupted';
const FOLLOW_MS = 250;
/** Of a failed suite's daemons. On CI only the output is kept. */
const WARNINGS_SHOWN_MAX = 40;

export interface RunSettings {
  /** Whether it runs alone, and so its output is shown as it comes. Else that is shown when it has ended. */
  readonly isAlone: boolean;
  readonly seed: number;
  readonly signal: AbortSignal;
}

export async function runSuite(suite: Suite, { isAlone, seed, signal }: RunSettings): Promise<Outcome> {
  const { name } = suite;
  const file = (extension: string): string => join(resultsFolder, `${name.replaceAll('/', '-')}.${extension}`);
  const files = { log: file('log'), report: file('json'), leftOut: file('left-out'), daemons: file('daemons') };
  mkdirSync(resultsFolder, { recursive: true });
  for (const path of Object.values(files)) {
    rmSync(path, { recursive: true, force: true });
  }

  process.stdout.write(`=== ${name}: started\n`);
  const startMs = performance.now();
  const output = openSync(files.log, 'w');
  const reader = openSync(files.log, 'r');
  const showOutput = (): void => {
    process.stdout.write(readFileSync(reader));
  };
  const following = isAlone ? setInterval(showOutput, FOLLOW_MS) : undefined;
  using hermetic = sets.test.flat().includes(suite) ? hermeticEnvironment(process.env) : undefined;
  const problem = await runToEnd(commandLine(suite, files.report), {
    output,
    environment: {
      ...(hermetic?.variables ?? process.env),
      [LEFT_OUT_FILE]: files.leftOut,
      [DAEMON_LOGS_FOLDER]: files.daemons,
      [SEED_VARIABLE]: `${seed}`,
    },
    limitSeconds: playsAllCases ? Number.POSITIVE_INFINITY : 60 * (suite.minutesMax ?? DEFAULT_MINUTES_MAX),
    signal,
  });
  const seconds = (performance.now() - startMs) / 1000;
  const endMs = Date.now();
  const wasStopped = problem === INTERRUPTED;
  clearInterval(following);
  if (!isAlone) {
    process.stdout.write(`\n=== ${name}: output\n`);
  }
  showOutput();
  for (const descriptor of [output, reader]) {
    closeSync(descriptor);
  }

  const read = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '');
  const printed = read(files.log);
  const report = read(files.report);
  const logged = read(join(files.daemons, REPORT_FILE));
  const counts =
    suite.program === undefined
      ? countsOf(report === '' ? undefined : JSON.parse(report), problem, printed)
      : countsOfProgram(problem, printed);
  const failures = [...counts.failures, ...daemonLogFailures(logged)].map(({ text, atMs = endMs }) => ({ text, atMs }));
  if (failures.length === 0) {
    rmSync(files.daemons, { recursive: true, force: true });
  } else {
    for (const line of logged.match(/.+\n/g)?.slice(-WARNINGS_SHOWN_MAX) ?? []) {
      process.stdout.write(line);
    }
  }
  const verdict = failures.length === 0 ? 'ok' : 'FAILED';
  process.stdout.write(`=== ${name}: ${wasStopped ? 'stopped' : verdict} in ${duration(seconds)}\n\n`);
  const reasons = new Set(read(files.leftOut).match(/.+/g));
  const logs = [files.log, files.daemons].filter(existsSync).map((path) => relative(repository, path));
  const leftOut = [...reasons, ...counts.leftOut];
  return { name, seconds, passed: counts.passed, failures, leftOut, logs };
}

function commandLine(suite: Suite, report: string): readonly string[] {
  if (suite.program !== undefined) {
    return suite.program;
  }
  return [
    process.execPath,
    ...(suite.inside ?? []),
    'node_modules/vitest/vitest.mjs',
    'run',
    `--config=${configOf(suite)}`,
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${report}`,
    ...filesOfOthers(suite, suitesOf(sets)).map((path) => `--exclude=${path}`),
    ...filesOf(suite),
  ];
}

interface ProcessSettings {
  /** A file, not a pipe: a daemon that outlives the suite would keep a pipe open. */
  readonly output: number;
  readonly environment: NodeJS.ProcessEnv;
  readonly limitSeconds: number;
  readonly signal: AbortSignal;
}

/** @returns how it failed, if it did */
function runToEnd([program = '', ...args]: readonly string[], settings: ProcessSettings): Promise<string | undefined> {
  const { output, environment, limitSeconds, signal } = settings;
  const child = spawn(program, args, {
    cwd: repository,
    stdio: ['ignore', output, output],
    env: environment,
    // A process group of its own: vitest's workers outlive a signal to vitest alone.
    detached: true,
  });
  const signalGroup = (name: NodeJS.Signals): void => {
    try {
      if (child.pid !== undefined) {
        process.kill(-child.pid, name);
      }
    } catch (error) {
      if (!hasCode(error, 'ESRCH')) {
        throw error;
      }
    }
  };
  let endedBecause: string | undefined;
  const timers: NodeJS.Timeout[] = [];
  const end = (why: string): void => {
    endedBecause ??= why;
    signalGroup('SIGTERM');
    timers.push(setTimeout(() => signalGroup('SIGKILL'), GRACE_MS));
  };
  const interrupt = (): void => end(INTERRUPTED);
  signal.addEventListener('abort', interrupt);
  if (signal.aborted) {
    interrupt();
  }
  if (Number.isFinite(limitSeconds)) {
    timers.push(setTimeout(() => end(`did not end within ${duration(limitSeconds)}`), limitSeconds * 1000));
  }
  return new Promise<string | undefined>((resolve) => {
    child.once('error', (error) => resolve(`cannot run ${program}: ${error.message}`));
    child.once('exit', (code, killer) => resolve(endedBecause ?? (code === 0 ? undefined : `exit ${code ?? killer}`)));
  }).finally(() => {
    for (const timer of timers) {
      clearTimeout(timer);
    }
    signal.removeEventListener('abort', interrupt);
  });
}
