import { existsSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { dirname, join, normalize } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { runProgram } from '../host/run-program.ts';

/** NSS modules that the C library loads at run time, which `ldd` does not list. */
const loadedLibraries = ['libnss_files.so.2', 'libnss_dns.so.2', 'libresolv.so.2'];

/** The shared libraries that these files need, as resolved by `ldd`. */
export async function linkedLibraries(
  context: Pick<Context, 'environment' | 'signal'>,
  files: readonly string[],
): Promise<readonly string[]> {
  const areDynamic = await Promise.all(files.map(isDynamic));
  const dynamic = files.filter((_, index) => areDynamic[index]);
  if (dynamic.length === 0) {
    return [];
  }
  const linked = librariesIn(await runProgram('ldd', dynamic, context));
  const libc = linked.find((path) => path.includes('/libc.'));
  const loaded = libc === undefined ? [] : loadedLibraries.map((name) => join(dirname(libc), name));
  return [...new Set([...linked, ...loaded.filter(existsSync)])];
}

/** On Arch Linux the loader has a path on both sides of `=>`, and programs name the left one. */
export function librariesIn(listing: string): readonly string[] {
  return listing.match(/(?<=\s)\/\S+(?= => \/| \(0x)/g) ?? [];
}

/**
 * Where an image must have a library. A program that finds it relative to itself, as conda's do, needs it at the same
 * relative path there; `ldd` then prints the program's folder and `..`.
 * @param program its path on this machine, and that in the image
 */
export function libraryPathInImage(library: string, program: { readonly from: string; readonly to: string }): string {
  const origin = dirname(program.from);
  if (library.startsWith(`${origin}/../`)) {
    return join(dirname(program.to), library.slice(origin.length));
  }
  return normalize(library).slice(1);
}

const HEAD_BYTES = 4096;

/** A dynamically linked executable names its interpreter near the start of the file. */
async function isDynamic(path: string): Promise<boolean> {
  const file = await open(path, 'r');
  try {
    const head = (await file.read(Buffer.alloc(HEAD_BYTES), 0, HEAD_BYTES, 0)).buffer.toString('latin1');
    return head.startsWith('\x7fELF') && (path.endsWith('.so') || /\/ld-(linux|musl)/.test(head));
  } finally {
    await file.close();
  }
}
