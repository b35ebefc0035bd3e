import { readFile } from 'node:fs/promises';
import type { Source } from '@wherry/client';
import { pause } from '@wherry/daemon';
import { explained, messageOf } from '@wherry/formats';
import type { LoginHost } from './login-flags.ts';

const RELOAD_EVERY_MS = 1_000;

const readFailures = {
  authentication: 'failed to load authentication configuration from file',
  authorization: 'failed to load AuthorizationConfiguration from file',
  encryption: 'error reading encryption provider configuration file',
} as const;

const reloadFailures = {
  authentication: 'failed to load authentication config',
  authorization: 'error reloading authorization config',
  encryption: 'error processing encryption config file',
} as const;

export interface ConfigurationFile<T> {
  readonly initial: T;
  /** Applies each change. If the file is invalid or `apply` throws, that is logged once and tried again. */
  follow(apply: (next: T) => void): void;
}

/** @throws Error for a missing or invalid file */
export async function openConfiguration<T>(
  what: 'authentication' | 'authorization' | 'encryption',
  path: string,
  read: (source: Source) => T,
  { clock, logger, metrics, scope }: LoginHost,
): Promise<ConfigurationFile<T>> {
  const parse = (bytes: Buffer): T => {
    try {
      return read(bytes);
    } catch (cause) {
      throw new Error(`Cannot use the ${what} configuration ${path}: ${messageOf(cause)}`);
    }
  };
  let applied = await readFile(path).catch(explained(`${readFailures[what]} "${path}"`));
  const name = `apiserver_${what}_config_controller_automatic_reload`;
  const reloads = metrics.counter(`${name}s_total`, `Reloads of the ${what} configuration, by result.`, ['status']);
  const help = `Time of the last reload of the ${what} configuration, by result.`;
  const last = metrics.gauge(`${name}_last_timestamp_seconds`, help, ['status']);
  const record = (status: 'success' | 'failure') => {
    reloads.inc({ status });
    last.set({ status }, clock.now() / 1000);
  };
  const follow = (apply: (next: T) => void) =>
    scope.run(`${what} configuration`, async (signal) => {
      let problem: string | undefined;
      while (await pause(clock, RELOAD_EVERY_MS, signal)) {
        try {
          const bytes = await readFile(path);
          if (!bytes.equals(applied)) {
            apply(parse(bytes));
            applied = bytes;
            record('success');
            logger.info({ path }, `reloaded the ${what} configuration`);
          }
          problem = undefined;
        } catch (error) {
          if (messageOf(error) === problem) continue;
          problem = messageOf(error);
          record('failure');
          logger.warn({ err: error }, `${reloadFailures[what]}; the previous one stays in force`);
        }
      }
    });
  return { initial: parse(applied), follow };
}
