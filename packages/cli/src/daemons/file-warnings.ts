import { createReadStream, existsSync, statSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import type { ClusterLayout } from '../state/layout.ts';
import { logPath } from './logs.ts';

/** A daemon reads its files at its start, so their warnings are among its first lines. */
const START_BYTES_MAX = 1 << 20;
/** As `fileWarnings` of the client logs them. */
const FILE_WARNING = /^\{"level":40,.*"configFile":.*\}$/gm;

/** The warnings about their configuration files that daemons log from now on. */
export class FileWarnings {
  readonly #sizesByLog: ReadonlyMap<string, number>;

  constructor(layout: ClusterLayout, daemons: readonly string[]) {
    const logs = daemons.map((daemon) => logPath(layout, daemon));
    this.#sizesByLog = new Map(logs.map((path) => [path, statSync(path, { throwIfNoEntry: false })?.size ?? 0]));
  }

  /** Each warning once, although several daemons share a file. */
  async read(): Promise<readonly string[]> {
    const warnings = new Set<string>();
    for (const [path, start] of this.#sizesByLog) {
      if (!existsSync(path)) continue;
      const logged = await text(createReadStream(path, { start, end: start + START_BYTES_MAX }));
      const wholeLines = logged.slice(0, logged.lastIndexOf('\n') + 1);
      for (const [line] of wholeLines.matchAll(FILE_WARNING)) {
        const { configFile, msg } = JSON.parse(line) as { readonly configFile: string; readonly msg: string };
        warnings.add(`${configFile}: ${msg}`);
      }
    }
    return [...warnings];
  }
}
