import { closeSync, fdatasyncSync, fsyncSync, openSync, rmSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import type { Members } from './members.ts';

const FILE_BYTES = 16 << 20;
/** A put of 256 bytes in the log. */
const RECORD_BYTES = 330;

/**
 * The disk's own limit: sequential small writes, each synced.
 * @returns writes per second
 */
export function bareSyncs({ folder }: Members, seconds: number): number {
  const path = join(folder, 'floor.bin');
  const file = openSync(path, 'w+');
  try {
    writeSync(file, Buffer.alloc(FILE_BYTES));
    fsyncSync(file);
    const record = Buffer.alloc(RECORD_BYTES, 1);
    const startMs = performance.now();
    const endMs = startMs + seconds * 1000;
    let done = 0;
    while (performance.now() < endMs) {
      writeSync(file, record, 0, RECORD_BYTES, (done++ * RECORD_BYTES) % (FILE_BYTES - RECORD_BYTES));
      fdatasyncSync(file);
    }
    return done / ((performance.now() - startMs) / 1000);
  } finally {
    closeSync(file);
    rmSync(path);
  }
}
