import { spawn } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { DAEMON_LOGS_FILE, daemonLogFailures } from '../../tests/harness/daemon-logs.ts';
import { LEFT_OUT_FILE } from '../../tests/harness/left-out.ts';
import { repository } from '../../tests/harness/repository.ts';
import { countsOf, countsOfProgram, duration, type Outcome } from './outcome.ts';
import { configOf, filesOfOthers, type Suite } from './suite.ts';
import { suites } from './suites.ts';

/** Each suite's latest output and report, and each command's summary. */
export const resultsFolder = join(repository, '.cache', 'test-results');

/** A suite counts as hung after `factor` times its usual duration, but not before `secondsMin`. */
const LIMIT = { factor: 6, secondsMin: 1_200 } as const;
/** How long a suite has to exit before it is killed. */
const GRACE_MS = 30_000;

export interface RunSettings {
  /** Whether it runs alone, and so may write to the terminal as it goes. Else its output is shown when it has ended. */
  readonly isAlone: boolean;
  readonly signal: AbortSignal;
}

export async function runSuite(suite: Suite, { isAlone, signal }: RunSettings): Promise<Outcome> {
  const { name } = suite;
  const file = (extension: string): string => join(resultsFolder, `${name}.${extension}`);
  const files = { log: file('log'), report: file('json'), leftOut: file('left-out'), daemonLogs: file('daemon-logs') };
  mkdirSync(resultsFolder, { recursive: true });
  for (const path of Object.values(files)) rmSync(path, { force: true });

  process.stdout.write(`=== ${name}: started\n`);
  const startMs = performance.now();
  const output = isAlone ? 'inherit' : openSync(files.log, 'w');
  const priority = suite.cores === 'spare' && !isAlone ? ['nice', '-n', '10'] : [];
  const problem = await runToEnd([...priority, ...commandLine(suite, files.report)], {
    output,
    environment: { [LEFT_OUT_FILE]: files.leftOut, [DAEMON_LOGS_FILE]: files.daemonLogs },
    limitSeconds: Math.max(LIMIT.secondsMin, LIMIT.factor * suite.seconds),
    signal,
  });
  const seconds = (performance.now() - startMs) / 1000;
  const printed = output === 'inherit' ? '' : readFileSync(files.log, 'utf8');
  if (output !== 'inherit') {
    closeSync(output);
    process.stdout.write(`\n=== ${name}: output\n${printed}`);
  }

  const report = existsSync(files.report) ? JSON.parse(readFileSync(files.report, 'utf8')) : undefined;
  const counts = suite.program === undefined ? countsOf(report, problem, printed) : countsOfProgram(problem, printed);
  const reasons = existsSync(files.leftOut) ? readFileSync(files.leftOut, 'utf8').trim().split('\n') : [];
  const logged = existsSync(files.daemonLogs) ? daemonLogFailures(readFileSync(files.daemonLogs, 'utf8')) : [];
  const failures = [...counts.failures, ...logged];
  process.stdout.write(`=== ${name}: ${failures.length === 0 ? 'ok' : 'FAILED'} in ${duration(seconds)}\n\n`);
  return { name, seconds, ...counts, failures, leftOut: [...new Set(reasons), ...counts.leftOut] };
}

function commandLine(suite: Suite, report: string): readonly string[] {
  if (suite.program !== undefined) return suite.program;
  const excluded = [...filesOfOthers(suite, suites), ...(suite.group === 'long' ? [] : ['**/*.long.test.ts'])];
  return [
    process.execPath,
    ...(suite.inside ?? []),
    'node_modules/vitest/vitest.mjs',
    'run',
    `--config=${configOf(suite)}`,
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${report}`,
    ...excluded.map((pattern) => `--exclude=${pattern}`),
    ...(suite.files ?? []),
  ];
}

interface ProcessSettings {
  /** A file, not a pipe: a daemon that outlives the suite would keep a pipe open. */
  readonly output: number | 'inherit';
  readonly environment: Readonly<Record<string, string>>;
  readonly limitSeconds: number;
  readonly signal: AbortSignal;
}

/** @returns how it failed, if it did */
function runToEnd([program = '', ...args]: readonly string[], settings: ProcessSettings): Promise<string | undefined> {
  const { output, environment, limitSeconds, signal } = settings;
  const child = spawn(program, args, {
    cwd: repository,
    stdio: ['ignore', output, output],
    env: { ...process.env, ...environment },
  });
  let endedBecause: string | undefined;
  const end = (why: string): void => {
    endedBecause ??= why;
    child.kill('SIGTERM');
    setTimeout(() => child.kill('SIGKILL'), GRACE_MS).unref();
  };
  const interrupt = (): void => end('interrupted');
  signal.addEventListener('abort', interrupt);
  const limit = setTimeout(() => end(`did not end within ${duration(limitSeconds)}`), limitSeconds * 1000);
  return new Promise<string | undefined>((resolve) => {
    child.once('error', (error) => resolve(`cannot run ${program}: ${error.message}`));
    child.once('exit', (code, killer) => resolve(endedBecause ?? (code === 0 ? undefined : `exit ${code ?? killer}`)));
  }).finally(() => {
    clearTimeout(limit);
    signal.removeEventListener('abort', interrupt);
  });
}
