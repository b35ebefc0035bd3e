import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { open } from 'node:fs/promises';
import { requireProgram } from '@wherry/daemon';

/**
 * Starts a program in its own session, so that it outlives this process and its terminal.
 * @param log the file for its output, which is appended to (`a`) or replaced (`w`)
 * @param more further descriptors, from 3 on
 */
export async function spawnDetached(
  [program = '', ...args]: readonly string[],
  { umask, ...options }: Pick<SpawnOptions, 'cwd' | 'env' | 'gid'> & { readonly umask?: number | undefined },
  log: { readonly path: string; readonly flags: 'a' | 'w' },
  more: readonly 'pipe'[] = [],
): Promise<ChildProcess> {
  const file = await open(log.path, log.flags, 0o600);
  try {
    const path = requireProgram(program, options.env);
    const child = withUmask(umask, () =>
      spawn(path, args, { ...options, argv0: program, detached: true, stdio: ['ignore', file.fd, file.fd, ...more] }),
    );
    await once(child, 'spawn');
    child.unref();
    return child;
  } finally {
    await file.close();
  }
}

/** A child inherits the umask, and `spawn` has no option for it. */
function withUmask(umask: number | undefined, start: () => ChildProcess): ChildProcess {
  if (umask === undefined) {
    return start();
  }
  const own = process.umask(umask);
  try {
    return start();
  } finally {
    process.umask(own);
  }
}
