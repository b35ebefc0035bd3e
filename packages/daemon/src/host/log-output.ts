import {
  closeSync,
  constants,
  copyFileSync,
  fstatSync,
  ftruncateSync,
  openSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { hasCode, messageOf } from '@wherry/formats';
import type { Clock } from '../clock/clock.ts';

/** The size at which a log file is rotated. One older file is kept. */
export const LOG_BYTES_MAX = 64 << 20;
/** How often a line makes the process look whether its file was removed or renamed. */
const LOOK_EVERY_MS = 1_000;
const PIPE_WAIT_MS = 10;
const NEWLINE = 10;

/**
 * Writes a process's log synchronously, so that a crash loses no line. A line that cannot be written, as on a full
 * disk, is dropped and counted: it is no reason to end the process.
 */
export class LogOutput {
  readonly #inherited: number;
  #descriptor: number;
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  #lookedAtMs: number;
  readonly #path: string | undefined;
  readonly #report: (fields: Record<string, unknown>, message: string) => void;
  #lost: { lostLines: number; reason: string } | undefined;
  #isMidLine = false;

  /**
   * @param path the file that the descriptor appends to, if this process is to rotate it, and to replace it when it is gone
   * @param report logs what was lost, once lines can be written again
   */
  constructor(
    descriptor: number,
    path: string | undefined,
    report: (fields: Record<string, unknown>, message: string) => void,
    clock: Pick<Clock, 'monotonicMs'>,
  ) {
    this.#inherited = descriptor;
    this.#descriptor = descriptor;
    this.#clock = clock;
    this.#lookedAtMs = clock.monotonicMs();
    // A child process inherits the name of the file, but may have another output.
    this.#path = path !== undefined && fstatSync(descriptor).isFile() ? path : undefined;
    this.#report = report;
  }

  write(line: string): void {
    const lost = this.#lost;
    this.#lost = undefined;
    try {
      if (this.#path !== undefined) {
        this.#maintain(this.#path);
      }
      this.#writeAll(Buffer.from(this.#isMidLine ? `\n${line}` : line));
    } catch (error) {
      this.#lost = { lostLines: (lost?.lostLines ?? 0) + 1, reason: messageOf(error) };
      return;
    }
    if (lost !== undefined) {
      this.#report(lost, 'log lines could not be written');
    }
  }

  #maintain(path: string): void {
    const nowMs = this.#clock.monotonicMs();
    const { size, ino } = fstatSync(this.#descriptor);
    const isFull = size >= LOG_BYTES_MAX;
    if (!isFull && nowMs - this.#lookedAtMs < LOOK_EVERY_MS) {
      return;
    }
    this.#lookedAtMs = nowMs;
    if (!this.#reopenIfGone(path, ino) && isFull) {
      this.#rotate(path);
    }
  }

  /**
   * The lines of Node.js itself, as at a crash, still go to the old file.
   * @returns false if the file is at its path, or its folder is gone too, as that of a moved cluster is
   */
  #reopenIfGone(path: string, inode: number): boolean {
    let reopened: number;
    try {
      if (statSync(path, { throwIfNoEntry: false })?.ino === inode) {
        return false;
      }
      reopened = openSync(path, 'a', 0o600);
    } catch (error) {
      if (hasCode(error, 'ENOENT', 'ENOTDIR', 'EISDIR', 'EACCES', 'ENOSPC', 'EMFILE')) {
        return false;
      }
      throw error;
    }
    if (this.#descriptor !== this.#inherited) {
      closeSync(this.#descriptor);
    }
    this.#descriptor = reopened;
    this.#isMidLine = false;
    this.#report({ path }, 'the log was removed or renamed, and continues in this file');
    return true;
  }

  #writeAll(bytes: Buffer): void {
    for (let written = 0; written < bytes.length;) {
      try {
        written += writeSync(this.#descriptor, bytes, written);
        this.#isMidLine = bytes[written - 1] !== NEWLINE;
      } catch (error) {
        // EAGAIN means that the pipe is full, because its reader is slow.
        if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') {
          throw error;
        }
        blockThread(PIPE_WAIT_MS);
      }
    }
  }

  /** Copies and truncates. After a rename, standard error would still go to the old file, and Node.js has no dup2. */
  #rotate(path: string): void {
    let problem: string | undefined;
    try {
      rmSync(`${path}.1`, { force: true });
      copyFileSync(path, `${path}.1`, constants.COPYFILE_FICLONE);
    } catch (error) {
      problem = messageOf(error);
    }
    // The file is truncated even if the copy failed, so that the limit holds.
    ftruncateSync(this.#descriptor);
    this.#isMidLine = false;
    if (problem !== undefined) {
      this.#report({ reason: problem }, 'the older lines of this log could not be kept');
    }
  }
}

/** Waits for a notification that never comes, which is the only synchronous sleep that JavaScript has. */
function blockThread(ms: number): void {
  const cell = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  Atomics.wait(cell, 0, 0, ms);
}
