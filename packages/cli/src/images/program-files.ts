import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import type { LayerEntry } from '@wherry/images';
import { libraryPathInImage, linkedLibraries } from './linked-libraries.ts';

const dataFiles = ['/etc/ld.so.cache', '/etc/protocols', '/etc/services'];

/**
 * What an image needs to run these programs of this machine from /usr/bin.
 * @param programs the real path of each name
 */
export async function filesOfPrograms(
  context: Pick<Context, 'environment' | 'signal'>,
  programs: ReadonlyMap<string, string>,
): Promise<{ readonly files: Map<string, string>; readonly links: readonly LayerEntry[] }> {
  /** Path in the image → file on this machine. */
  const files = new Map<string, string>();
  const links: LayerEntry[] = [];
  for (const [name, file] of programs) {
    // A program with several names is stored once.
    const stored = `usr/bin/${name === 'node' ? name : basename(file)}`;
    files.set(stored, file);
    if (stored !== `usr/bin/${name}`) {
      links.push({ kind: 'link', path: `usr/bin/${name}`, target: basename(stored) });
    }
  }
  const linked = await linkedLibraries(context, [...new Set(programs.values())]);
  const extensions = linked.filter((library) => library.includes('/libxtables.')).flatMap(iptablesExtensions);
  const others = [...linked, ...extensions, ...(await linkedLibraries(context, extensions)), ...dataFiles];
  const node = { from: programs.get('node') ?? '', to: 'usr/bin/node' };
  for (const file of others.filter(existsSync)) {
    files.set(libraryPathInImage(file, node), file);
  }
  return { files, links };
}

/** @param files the file of this machine for each path in the image */
export function readEntries(files: ReadonlyMap<string, string>): Promise<readonly LayerEntry[]> {
  const read = async ([path, from]: readonly [string, string]): Promise<LayerEntry> => ({
    kind: 'file',
    path,
    mode: 0o755,
    content: await readFile(from),
  });
  return Promise.all([...files].map(read));
}

/** iptables loads a library for each match and target, from a folder beside its own library. */
function iptablesExtensions(library: string): readonly string[] {
  const folder = join(dirname(realpathSync(library)), 'xtables');
  return existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
}
