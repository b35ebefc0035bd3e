// Keeps a daemon's clients from using up its descriptors, which it needs for its own files and connections too.
import { subscribe } from 'node:diagnostics_channel';
import { closeSync, openSync, readFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { devNull } from 'node:os';
import { hasCode } from '@wherry/formats';
import type { Clock } from '../clock/clock.ts';
import type { Logger } from '../logging/logger.ts';
import type { Scope } from '../scope/scope.ts';

/** This many descriptors are kept for the daemon itself, and at most a quarter of all. */
const RESERVED_MAX = 64;
const RESERVED_SHARE_MAX = 0.25;
/** How long a reading of the limit is used, and how often a shortage is looked at again. */
const CHECK_MS = 1_000;

export const isOutOfFiles = (error: unknown): boolean => hasCode(error, 'EMFILE', 'ENFILE');

/** @returns undefined where there is no /proc, or no limit */
export function openFilesMax(): number | undefined {
  const limits = process.platform === 'linux' ? readFileSync('/proc/self/limits', 'utf8') : '';
  const soft = /^Max open files\s+(\d+)/m.exec(limits)?.[1];
  return soft === undefined ? undefined : Number(soft);
}

/**
 * Closes each new connection to any server of this process while descriptors are short, and logs the start and the end of
 * that. Node.js itself would accept until none is left, and then close connections without telling anyone.
 */
export function guardOpenFiles({ clock, logger, scope }: { clock: Clock; logger: Logger; scope: Scope }): void {
  let limit = Number.POSITIVE_INFINITY;
  let readAtMs = Number.NEGATIVE_INFINITY;
  let refused = 0;

  const isShort = (): boolean => {
    try {
      if (clock.monotonicMs() - readAtMs >= CHECK_MS) {
        limit = openFilesMax() ?? limit;
        readAtMs = clock.monotonicMs();
      }
      // The kernel gives the lowest free number, so all below it are in use.
      const lowestFree = openSync(devNull, 'r');
      closeSync(lowestFree);
      return lowestFree >= limit - Math.min(RESERVED_MAX, limit * RESERVED_SHARE_MAX);
    } catch (error) {
      if (!isOutOfFiles(error)) {
        throw error;
      }
      return true;
    }
  };

  const reportShortage = async (signal: AbortSignal): Promise<void> => {
    logger.warn({ limit }, 'Accept error: too many open files, closing new connections');
    do {
      await clock.sleep(CHECK_MS, signal);
    } while (isShort());
    logger.info({ refused }, 'accepting connections again');
    refused = 0;
  };

  subscribe('net.server.socket', (message) => {
    if (!isShort()) {
      return;
    }
    (message as { socket: Socket }).socket.destroy();
    refused++;
    if (refused === 1) {
      scope.run('open files', reportShortage);
    }
  });
}
