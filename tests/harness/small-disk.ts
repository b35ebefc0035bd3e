import { mkdir, readdir, readFile } from 'node:fs/promises';
import { run, succeed } from './run.ts';

const SOURCE = 'wherry-test-disk-';

/** Mounts a tmpfs of a few MiB; needs root. First unmounts those of killed test runs. */
export async function mountSmallDisk(path: string, sizeMib: number): Promise<() => Promise<void>> {
  const mounts = (await readFile('/proc/mounts', 'utf8')).split('\n').map((line) => line.split(' '));
  const living = new Set(await readdir('/proc'));
  for (const [source = '', at = ''] of mounts) {
    if (source.startsWith(SOURCE) && !living.has(source.slice(SOURCE.length))) {
      await run('umount', ['--lazy', at]);
    }
  }
  await mkdir(path, { recursive: true });
  await succeed('mount', ['-t', 'tmpfs', '-o', `size=${sizeMib}m`, `${SOURCE}${process.pid}`, path]);
  return async () => {
    await succeed('umount', ['--lazy', path]);
  };
}
