import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeFlags } from '../../packages/cli/src/daemons/node-flags.ts';
import { repository } from '../harness/repository.ts';
import { run as runProgram } from '../harness/run.ts';

const shapes = [
  { keys: 1_000_000, valueBytes: 1024 },
  { keys: 350_000, valueBytes: 3 * 1024 },
] as const;
const MINUTES_MAX = 20;

/**
 * With 1 GiB of state: how long a member takes to start, and how long operations on the whole state block its event
 * loop. Uses separate processes, so that garbage from creating the state is not measured.
 */
export async function run(): Promise<void> {
  for (const { keys, valueBytes } of shapes) {
    const folder = await mkdtemp(join(tmpdir(), 'wherry-bench-state-'));
    try {
      process.stdout.write(`\n${keys} keys with values of ${valueBytes} B\n`);
      await member('make', folder, String(keys), String(valueBytes));
      process.stdout.write(await member('run', folder));
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  }
}

async function member(...args: readonly string[]): Promise<string> {
  const program = join(repository, 'tests/bench/state-member.ts');
  const timeoutMs = MINUTES_MAX * 60_000;
  const { code, stdout, stderr } = await runProgram(process.execPath, [...nodeFlags('store'), program, ...args], {
    timeoutMs,
  });
  if (code !== 0) throw new Error(`state-member ${args.join(' ')} ended with ${code}: ${stderr}`);
  return stdout;
}
