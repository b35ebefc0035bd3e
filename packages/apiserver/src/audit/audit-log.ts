import { closeSync, fstatSync, mkdirSync, openSync, readdirSync, renameSync, unlinkSync, writeSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Clock, Logger } from '@wherry/daemon';
import { describeError } from '@wherry/formats';
import type { AuditSink } from './auditor.ts';
import { backupName, expiredBackups, type Retention } from './backups.ts';
import { logLostEvents } from './lost-events.ts';

const STANDARD_OUTPUT = 1;

export interface AuditLogOptions extends Retention {
  /** `-` for standard output. */
  readonly path: string;
  /** The file is rotated when it exceeds this size. */
  readonly maxBytes: number;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called for each event that could not be written. */
  readonly onLost: () => void;
}

/**
 * The log backend: one event per line, with rotation. Writes are synchronous and go to the page cache, which takes
 * microseconds and survives a crash of this process.
 */
export class AuditLog implements AuditSink {
  readonly #options: AuditLogOptions;
  #file: number;
  #sizeBytes: number;
  /** A write was cut short, so the file ends within a line. */
  #isWithinLine = false;
  #isClosed = false;

  /** @throws when the file cannot be opened */
  constructor(options: AuditLogOptions) {
    this.#options = options;
    if (this.#isFile) mkdirSync(dirname(options.path), { recursive: true, mode: 0o700 });
    this.#file = this.#open();
    this.#sizeBytes = this.#isFile ? fstatSync(this.#file).size : 0;
  }

  write(event: object): undefined {
    // A watch may end later than the log.
    if (this.#isClosed) return;
    const { logger, maxBytes, onLost } = this.#options;
    try {
      this.#writeLine(JSON.stringify(event));
    } catch (error) {
      // As upstream, requests continue.
      onLost();
      logLostEvents(logger, 'log', describeError(error), [event]);
    }
    try {
      if (this.#sizeBytes > maxBytes && this.#isFile) this.#rotate();
    } catch (error) {
      logger.warn({ err: error }, 'cannot rotate the audit log');
    }
  }

  /** A disk that fills up takes a part of the bytes, and only the next write fails. */
  #writeLine(text: string): void {
    const line = Buffer.from(this.#isWithinLine ? `\n${text}\n` : `${text}\n`);
    for (let offset = 0; offset < line.length; ) {
      const written = writeSync(this.#file, line, offset);
      offset += written;
      this.#sizeBytes += written;
      this.#isWithinLine = offset < line.length;
    }
  }

  close(): void {
    this.#isClosed = true;
    if (this.#isFile) closeSync(this.#file);
  }

  get #isFile(): boolean {
    return this.#options.path !== '-';
  }

  #open(): number {
    return this.#isFile ? openSync(this.#options.path, 'a', 0o600) : STANDARD_OUTPUT;
  }

  #rotate(): void {
    const { path, clock } = this.#options;
    const rotated = join(dirname(path), backupName(basename(path), clock.now()));
    renameSync(path, rotated);
    let next: number;
    try {
      next = this.#open();
    } catch (error) {
      // Keep using the old file. It stays open until the new one is, since a closed descriptor may be reused by a
      // socket.
      renameSync(rotated, path);
      throw error;
    }
    closeSync(this.#file);
    this.#file = next;
    this.#sizeBytes = 0;
    this.#isWithinLine = false;
    this.#deleteOldBackups();
  }

  #deleteOldBackups(): void {
    const { path, clock, logger } = this.#options;
    const folder = dirname(path);
    try {
      const files = readdirSync(folder, { withFileTypes: true }).filter((entry) => !entry.isDirectory());
      const names = files.map(({ name }) => name);
      for (const name of expiredBackups(basename(path), names, this.#options, clock.now())) {
        unlinkSync(join(folder, name));
      }
    } catch (error) {
      // No event is lost.
      logger.warn({ err: error, folder }, 'cannot delete old audit logs');
    }
  }
}
