import { existsSync } from 'node:fs';
import { readFile, realpath, rm } from 'node:fs/promises';
import type { Context } from '../context/context.ts';
import { runProgram } from '../host/run-program.ts';

/** Removes a cluster's folder, first unmounting the pod volumes that kubelets mounted in it. */
export async function removeFolder(context: Context, folder: string): Promise<void> {
  if (!existsSync(folder)) return;
  // The kernel lists mounts by their real paths.
  await unmountBelow(context, await realpath(folder));
  await rm(folder, { recursive: true, force: true });
}

async function unmountBelow(context: Context, folder: string): Promise<void> {
  if (context.platform !== 'linux') return;
  const mounts = (await readFile('/proc/self/mounts', 'utf8'))
    .split('\n')
    .map((line) =>
      (line.split(' ')[1] ?? '').replace(/\\([0-7]{3})/g, (_, octal: string) =>
        String.fromCharCode(Number.parseInt(octal, 8)),
      ),
    )
    .filter((path) => path.startsWith(`${folder}/`));
  // Newest first, because a nested mount keeps its parent busy and a stacked mount hides the one below.
  for (const path of mounts.toReversed()) await runProgram('umount', ['-l', path], context);
}
