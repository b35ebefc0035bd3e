import { fdatasyncSync, mkdirSync, openSync, writeSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';

const LOG_BYTES = 16 << 20;
export const NEWLINE = 0x0a;

/**
 * Writes lines and waits until they are on the disk.
 * @returns their number
 */
export type Append = (bytes: Buffer) => number;

/** A log that wraps around in a preallocated file: one that grows would make each fdatasync write its size too. */
export function openLog(folder: string): Append {
  mkdirSync(folder, { recursive: true });
  const log = openSync(join(folder, 'log'), 'w');
  writeSync(log, Buffer.alloc(LOG_BYTES));
  fdatasyncSync(log);
  let position = 0;
  return (bytes) => {
    position = (position + writeSync(log, bytes, 0, bytes.length, position)) % LOG_BYTES;
    fdatasyncSync(log);
    let lines = 0;
    for (let at = bytes.indexOf(NEWLINE); at !== -1; at = bytes.indexOf(NEWLINE, at + 1)) lines++;
    return lines;
  };
}

/** @returns a function that collects chunks, and passes those of one turn of the event loop on together */
export function batched(flush: (bytes: Buffer) => void): (chunk: Buffer) => void {
  const chunks: Buffer[] = [];
  return (chunk) => {
    if (chunks.push(chunk) === 1) setImmediate(() => flush(Buffer.concat(chunks.splice(0))));
  };
}

/** Appends what arrives, and acknowledges each line with a byte once it is on the disk. */
export function acknowledgeLines(socket: Socket, append: Append): void {
  socket.on(
    'data',
    batched((bytes) => socket.write(Buffer.alloc(append(bytes)))),
  );
}
