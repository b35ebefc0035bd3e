import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';

const UNDER_PARENT = process.platform === 'linux' ? ['setpriv', '--pdeathsig', 'KILL', '--'] : [];

/** Starts a program that also ends if the test's process is killed. */
export function spawnChild(command: readonly string[], options: SpawnOptions = {}): ChildProcess {
  const [program, ...args] = UNDER_PARENT.concat(command);
  return spawn(program, args, options);
}

/** Kills it, unless it has ended, and waits for its exit. */
export async function killChild(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) {
    return;
  }
  const exit = once(child, 'exit');
  child.kill('SIGKILL');
  await exit;
}
