import type { Architecture } from '@wherry/images';

export const IMPORT_HELP: readonly string[] = ['images', 'import', '--help'];

/**
 * The arguments with which ctr imports a `docker save` or OCI archive. The archive's path comes after them.
 * @param help what this ctr prints for `IMPORT_HELP`
 */
export function importArguments(help: string, architecture: Architecture): readonly string[] {
  // Only a local import names its images. That is the default before containerd 2, and 1.6 has no such flag.
  const local = /--local\b/.test(help) ? ['--local'] : [];
  // Docker's containerd store saves an image's whole index, but the content of one platform. Without this flag, ctr also
  // wants that of each platform which the processor can run, such as 386.
  return ['images', 'import', ...local, `--platform=linux/${architecture}`];
}

/** The images that an import has printed. */
export const importedNames = (output: string): readonly string[] => output.match(/(?<=^unpacking )\S+/gm) ?? [];
