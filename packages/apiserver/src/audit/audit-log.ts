// Upstream: gopkg.in/natefinch/lumberjack.v2, and ensureLogFile in k8s.io/apiserver/pkg/server/options/audit.go.
import {
  closeSync,
  fchownSync,
  fstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  renameSync,
  statSync,
  unlinkSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Clock, Logger } from '@wherry/daemon';
import { describeError, explaining } from '@wherry/formats';
import type { AuditSink } from './auditor.ts';
import { backupName, expiredBackups, type Retention } from './backups.ts';
import { logLostEvents } from './lost-events.ts';

const STANDARD_OUTPUT = 1;
const FILE_MODE = 0o600;

export interface AuditLogOptions extends Retention {
  /** `-` for standard output. */
  readonly path: string;
  /** The file is rotated before it would exceed this size. A larger event cannot be written. */
  readonly maxBytes: number;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called for each event that could not be written. */
  readonly onLost: () => void;
}

/**
 * The log backend: one event per line, with rotation. Writes are synchronous and go to the page cache, which takes
 * microseconds and survives a crash of this process. As upstream, events follow a file that was removed or renamed,
 * until the next rotation opens a new one.
 */
export class AuditLog implements AuditSink {
  readonly #options: AuditLogOptions;
  /** Undefined before the first event, and after a rotation has failed. */
  #file: number | undefined;
  /** Counted here, so a file that was truncated is rotated early. */
  #sizeBytes = 0;
  /** A write was cut short, so the file ends within a line. */
  #isWithinLine = false;
  #isClosed = false;

  /** @throws when the file cannot be opened */
  constructor(options: AuditLogOptions) {
    this.#options = options;
    if (!this.#isFile) {
      return;
    }
    mkdirSync(dirname(options.path), { recursive: true, mode: 0o700 });
    closeSync(openSync(options.path, 'a', FILE_MODE));
  }

  write(event: object): undefined {
    // A watch may end later than the log.
    if (this.#isClosed) {
      return;
    }
    const { logger, onLost } = this.#options;
    try {
      const line = Buffer.from(`${JSON.stringify(event)}\n`);
      this.#writeLine(this.#isFile ? this.#fileWithRoom(line.length) : STANDARD_OUTPUT, line);
    } catch (error) {
      // As upstream, requests continue.
      onLost();
      logLostEvents(logger, 'log', describeError(error), [event]);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#closeFile();
  }

  get #isFile(): boolean {
    return this.#options.path !== '-';
  }

  /** A disk that fills up takes a part of the bytes, and only the next write fails. */
  #writeLine(file: number, line: Buffer): void {
    const bytes = this.#isWithinLine ? Buffer.concat([Buffer.from('\n'), line]) : line;
    for (let offset = 0; offset < bytes.length;) {
      const written = writeSync(file, bytes, offset);
      offset += written;
      this.#sizeBytes += written;
      this.#isWithinLine = offset < bytes.length;
    }
  }

  #fileWithRoom(lineBytes: number): number {
    const { maxBytes } = this.#options;
    if (lineBytes > maxBytes) {
      throw new Error(`write length ${lineBytes} exceeds maximum file size ${maxBytes}`);
    }
    const file = this.#file ?? this.#open(FILE_MODE);
    return this.#sizeBytes + lineBytes > maxBytes ? this.#rotate() : file;
  }

  /** The new file gets the mode and the owner of the old one, so that a collector can still read it. */
  #rotate(): number {
    const { path, clock } = this.#options;
    this.#closeFile();
    const old = statSync(path, { throwIfNoEntry: false });
    if (old !== undefined) {
      const rotated = join(dirname(path), backupName(basename(path), clock.now()));
      explaining("can't rename log file", () => renameSync(path, rotated));
    }
    this.#isWithinLine = false;
    const file = this.#open(old?.mode ?? FILE_MODE);
    if (old !== undefined) {
      fchownSync(file, old.uid, old.gid);
    }
    return file;
  }

  #open(mode: number): number {
    const { path } = this.#options;
    explaining("can't make directories for new logfile", () =>
      mkdirSync(dirname(path), { recursive: true, mode: 0o755 }),
    );
    const file = explaining("can't open new logfile", () => openSync(path, 'a', mode));
    this.#file = file;
    this.#sizeBytes = fstatSync(file).size;
    this.#deleteOldBackups();
    return file;
  }

  #closeFile(): void {
    const file = this.#file;
    this.#file = undefined;
    if (file !== undefined) {
      closeSync(file);
    }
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
