// The files that a daemon's --config and --config-dir name.

import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode } from '@wherry/kubectl/failure';
import { configFlags } from '@wherry/presets';
import type { DaemonSpec } from '../state/daemon-spec.ts';

/** The kubelet and the proxy refuse a larger file. */
const FILE_BYTES_MAX = 1024 * 1024;

export function configPaths({ kind, flags }: DaemonSpec): readonly string[] {
  if (kind !== 'kubelet' && kind !== 'proxy') return [];
  return flags.flatMap((flag) => {
    const [, name = '', path = ''] = /^--([a-z-]+)=(.+)$/s.exec(flag) ?? [];
    return configFlags.includes(name) ? [path] : [];
  });
}

/**
 * Names and contents of these files, so that a change restarts the daemon. One that is missing is left out: the daemon
 * reports it.
 */
export async function configContents(spec: DaemonSpec): Promise<readonly string[]> {
  const read = async (path: string, isNamed: boolean): Promise<readonly string[]> => {
    try {
      const found = await stat(path);
      if (found.isFile() && found.size <= FILE_BYTES_MAX) return [path, await readFile(path, 'utf8')];
      if (!isNamed || !found.isDirectory()) return [];
      const names = (await readdir(path, { recursive: true })).filter((name) => name.endsWith('.conf')).sort();
      return (await Promise.all(names.map((name) => read(join(path, name), false)))).flat();
    } catch (error) {
      if (hasCode(error, 'ENOENT')) return [];
      throw error;
    }
  };
  return (await Promise.all(configPaths(spec).map((path) => read(path, true)))).flat();
}
