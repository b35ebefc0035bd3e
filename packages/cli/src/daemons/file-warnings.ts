import { createReadStream, existsSync, statSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import type { ClusterLayout } from '@wherry/clusters/home';
import { logPath } from './logs.ts';

/** A daemon reads its files at its start, so their warnings are among its first lines. */
const START_BYTES_MAX = 1 << 20;
/**
 * Matches the warnings that the client's `fileWarnings` logs, and those of an API server about stored policies that it
 * does not apply.
 */
const FILE_WARNING = /^\{"level":40,.*"(configFile|switchedOffBy)":.*\}$/gm;

interface LoggedWarning {
  readonly configFile?: string;
  readonly switchedOffBy?: string;
  readonly msg: string;
}

/** The warnings about their configuration that daemons log from now on. */
export class FileWarnings {
  readonly #sizesByLog: ReadonlyMap<string, number>;

  constructor(layout: ClusterLayout, daemons: readonly string[]) {
    const logs = daemons.map((daemon) => logPath(layout, daemon));
    this.#sizesByLog = new Map(logs.map((path) => [path, statSync(path, { throwIfNoEntry: false })?.size ?? 0]));
  }

  /** Returns each warning once, even if several daemons share a file. */
  async read(): Promise<readonly string[]> {
    const warnings = new Set<string>();
    for (const [path, start] of this.#sizesByLog) {
      if (!existsSync(path)) {
        continue;
      }
      const logged = await text(createReadStream(path, { start, end: start + START_BYTES_MAX }));
      const wholeLines = logged.slice(0, logged.lastIndexOf('\n') + 1);
      for (const [line] of wholeLines.matchAll(FILE_WARNING)) {
        const { configFile, switchedOffBy, msg } = JSON.parse(line) as LoggedWarning;
        warnings.add(`${configFile ?? switchedOffBy}: ${msg}`);
      }
    }
    return [...warnings];
  }
}
