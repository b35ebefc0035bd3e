import { type ChildProcessWithoutNullStreams, type SpawnOptionsWithoutStdio, spawn } from 'node:child_process';

/**
 * Starts a program with three pipes. Any failure but the one below comes as the child's `error` event.
 * @throws Error if there are no descriptors for the pipes. `spawn` then returns a child without streams, and reports the
 * reason only after its caller has failed on them and can no longer listen, which would end the process.
 */
export function startProgram(
  program: string,
  args: readonly string[],
  options: Omit<SpawnOptionsWithoutStdio, 'stdio'> = {},
): ChildProcessWithoutNullStreams {
  const child = spawn(program, args, options);
  if (child.stdio !== undefined) {
    return child;
  }
  // This is the event for the failure that is thrown.
  child.on('error', () => undefined);
  throw new Error(`Cannot run ${program}: too many open files`);
}
