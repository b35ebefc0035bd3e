// The files that a daemon's --config and --config-dir name.

import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { byBytes } from '@wherry/formats';
import { hasCode } from '@wherry/kubectl/failure';
import { configFlags } from '@wherry/presets';
import type { DaemonSpec } from '../state/daemon-spec.ts';

/** The kubelet and the proxy refuse a larger file. */
const FILE_BYTES_MAX = 1024 * 1024;

export function configPaths({ kind, flags }: DaemonSpec): readonly string[] {
  if (kind !== 'kubelet' && kind !== 'proxy') {
    return [];
  }
  return flags.flatMap((flag) => {
    const [, name = '', path = ''] = /^--([a-z-]+)=(.+)$/s.exec(flag) ?? [];
    return configFlags.includes(name) ? [path] : [];
  });
}

/** Names and contents of these files, so that a change restarts the daemon. */
export async function configContents(spec: DaemonSpec): Promise<readonly string[]> {
  const files = await Promise.all(configPaths(spec).map((path) => readConfigFiles(path)));
  return files.flat().flatMap(({ path, text }) => [path, text]);
}

export interface ConfigFile {
  readonly path: string;
  readonly text: string;
}

/** A file, or the drop-ins of a folder in the kubelet's order. One that is missing is left out: the daemon reports it. */
export async function readConfigFiles(named: string): Promise<readonly ConfigFile[]> {
  const read = async (path: string): Promise<readonly ConfigFile[]> => {
    try {
      const found = await stat(path);
      if (found.isFile() && found.size <= FILE_BYTES_MAX) {
        return [{ path, text: await readFile(path, 'utf8') }];
      }
      if (path !== named || !found.isDirectory()) {
        return [];
      }
      const names = (await readdir(path, { recursive: true })).filter((name) => name.endsWith('.conf'));
      // The files of a subfolder stand in its place.
      names.sort((a, b) => byBytes(a.replaceAll('/', '\0'), b.replaceAll('/', '\0')));
      return (await Promise.all(names.map((name) => read(join(path, name))))).flat();
    } catch (error) {
      if (hasCode(error, 'ENOENT')) {
        return [];
      }
      throw error;
    }
  };
  return read(named);
}
