import { closeSync, fstatSync, openSync, readdirSync, renameSync, statSync, unlinkSync, writeSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Clock, Logger } from '@wherry/daemon';
import type { AuditSink } from './auditor.ts';

const DAY_MS = 86_400_000;
const STANDARD_OUTPUT = 1;

export interface AuditLogOptions {
  /** `-` for standard output. */
  readonly path: string;
  /** A file above this size is set aside. */
  readonly maxBytes: number;
  /** How many of those are kept, and for how long; 0: all, for ever. */
  readonly maxBackups: number;
  readonly maxAgeDays: number;
  readonly clock: Clock;
  readonly logger: Logger;
  /** An event could not be written. */
  readonly onLost: () => void;
}

/**
 * Upstream's log backend: an event on each line, in files that are set aside when they are full. Written at once, as all logs
 * here: into the system's memory, which takes microseconds and survives a crash of this process.
 */
export class AuditLog implements AuditSink {
  readonly #options: AuditLogOptions;
  #file: number;
  #sizeBytes: number;
  #failing = false;

  /** @throws when the file cannot be opened */
  constructor(options: AuditLogOptions) {
    this.#options = options;
    this.#file = this.#open();
    this.#sizeBytes = this.#isFile ? fstatSync(this.#file).size : 0;
  }

  write(event: object): void {
    try {
      this.#sizeBytes += writeSync(this.#file, `${JSON.stringify(event)}\n`);
      if (this.#sizeBytes > this.#options.maxBytes && this.#isFile) this.#roll();
      this.#failing = false;
    } catch (error) {
      this.#options.onLost();
      // Requests go on, as upstream with its log backend; said once, for a full disk fails each line.
      if (!this.#failing) this.#options.logger.error({ err: error }, 'audit events cannot be written');
      this.#failing = true;
    }
  }

  close(): void {
    if (this.#isFile) closeSync(this.#file);
  }

  get #isFile(): boolean {
    return this.#options.path !== '-';
  }

  #open(): number {
    return this.#isFile ? openSync(this.#options.path, 'a', 0o600) : STANDARD_OUTPUT;
  }

  #roll(): void {
    const { path, clock } = this.#options;
    const aside = `${path}.${new Date(clock.now()).toISOString().replace(/:/g, '-')}`;
    renameSync(path, aside);
    let next: number;
    try {
      next = this.#open();
    } catch (error) {
      // Goes on in the old file, which must stay open till then: its number would soon mean somebody's connection.
      renameSync(aside, path);
      throw error;
    }
    closeSync(this.#file);
    this.#file = next;
    this.#sizeBytes = 0;
    this.#forgetOld();
  }

  #forgetOld(): void {
    const { path, clock, maxBackups, maxAgeDays } = this.#options;
    const folder = dirname(path);
    const backups = readdirSync(folder).filter((name) => name.startsWith(`${basename(path)}.`));
    for (const [index, name] of backups.sort().reverse().entries()) {
      const file = join(folder, name);
      const isOld = maxAgeDays > 0 && clock.now() - statSync(file).mtimeMs > maxAgeDays * DAY_MS;
      if (isOld || (maxBackups > 0 && index >= maxBackups)) unlinkSync(file);
    }
  }
}
