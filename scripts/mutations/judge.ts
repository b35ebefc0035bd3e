// Runs the unit tests and the search with one mutation.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { repository } from '../../tests/harness/repository.ts';
import { type Mutation, mutate } from './mutations.ts';
import type { Searched } from './search.ts';

/** The kernel ends a process that has used this much more CPU than it should, as one in an endless loop does. */
const OVERTIME_SECONDS = 20;
const UNIT_SECONDS_MAX = 180;
const TEST_TIMEOUT_MS = 30_000;

async function runWith(mutation: Mutation | undefined, cpuSecondsMax: number, args: readonly string[]) {
  // A place that is gone must not count as a mutation that was caught.
  if (mutation !== undefined) {
    mutate(readFileSync(join(repository, 'packages', mutation.file), 'utf8'), mutation);
  }
  const env = {
    ...process.env,
    NODE_OPTIONS: `--import=${new URL('plant.ts', import.meta.url)}`,
    NODE_COMPILE_CACHE: join(repository, '.cache/compile/mutations'),
    ...(mutation && { WHERRY_MUTATION: JSON.stringify(mutation) }),
  };
  const limited = ['-c', `ulimit -t ${cpuSecondsMax} && exec "$@"`, 'sh', process.execPath, ...args];
  const child = spawn('sh', limited, { cwd: repository, env, stdio: ['ignore', 'pipe', 'pipe'] });
  const [stdout, stderr, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  return { code: code as number | null, stdout, stderr };
}

/** A search that does not end, or whose process dies, has shown its user that something is wrong. */
export async function search(
  mutation: Mutation | undefined,
  seed: number,
  seconds: number,
  bugs: readonly string[] = [],
  firstTrial = 1,
): Promise<Searched> {
  const args = [join(import.meta.dirname, 'search.ts'), String(seed), String(seconds), String(firstTrial), ...bugs];
  const { code, stdout, stderr } = await runWith(mutation, seconds + OVERTIME_SECONDS, args);
  if (code === 0) {
    return JSON.parse(stdout) as Searched;
  }
  const reason = code === null ? 'a daemon hangs' : (/^\w*Error.*/m.exec(stderr)?.[0] ?? stderr);
  return { found: `error: ${reason}`, traces: [], cpuSeconds: seconds };
}

/** Whether a unit test of the mutation's package fails. Those of its folder run first, because they mostly do. */
export async function failsUnitTests(mutation: Mutation): Promise<boolean> {
  const folder = `packages/${dirname(mutation.file)}/`;
  const whole = `packages/${mutation.file.split('/')[0]}/`;
  const vitest = [
    'node_modules/vitest/vitest.mjs',
    'run',
    '--bail=1',
    '--maxWorkers=1',
    '--passWithNoTests',
    `--testTimeout=${TEST_TIMEOUT_MS}`,
  ];
  for (const filter of [[folder], [whole, `--exclude=${folder}**`]]) {
    const { code } = await runWith(mutation, UNIT_SECONDS_MAX, [...vitest, ...filter]);
    if (code !== 0) {
      return true;
    }
  }
  return false;
}
