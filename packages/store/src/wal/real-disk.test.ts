import { mkdtemp, open, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Disk, DiskFile } from './disk.ts';
import { openRealDisk } from './real-disk.ts';

const FILE_BYTES = 64 << 10;
let folder: string;
let disk: Disk;
let file: DiskFile;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-disk-'));
  disk = await openRealDisk(folder);
  file = await disk.open('log');
  await file.write(Buffer.alloc(FILE_BYTES), 0);
  await file.sync();
});
afterEach(async () => {
  await file.close();
  await rm(folder, { recursive: true, force: true });
});

/** Each byte is derived from its offset. */
const pattern = (from: number, length: number): Buffer =>
  Buffer.from(Array.from({ length }, (_, i) => (from + i) % 251));

async function expectWritten(length: number, sizeBytes: number): Promise<void> {
  const found = await readFile(join(folder, 'log'));
  expect(found.length).toBe(sizeBytes);
  expect(found.subarray(0, length).equals(pattern(0, length))).toBe(true);
  expect(found.subarray(length).equals(Buffer.alloc(sizeBytes - length))).toBe(true);
}

test('consecutive writes preserve earlier data at any block alignment', async () => {
  let position = 0;
  for (const length of [1, 330, 3765, 4096, 5, 4091, 12_000, 4095, 1, 7000]) {
    await file.writeDurably(pattern(position, length), position);
    position += length;
    await expectWritten(position, FILE_BYTES);
  }
});

test('a reopened file is appended to from the middle of a block', async () => {
  await file.writeDurably(pattern(0, 5000), 0);
  await file.close();
  file = await disk.open('log');
  await file.writeDurably(pattern(5000, 100), 5000);
  await expectWritten(5100, FILE_BYTES);
});

test('a write beyond the end extends the file exactly as needed', async () => {
  await file.writeDurably(pattern(0, FILE_BYTES - 10), 0);
  await file.writeDurably(pattern(FILE_BYTES - 10, 30), FILE_BYTES - 10);
  await expectWritten(FILE_BYTES + 20, FILE_BYTES + 20);
  await file.writeDurably(pattern(FILE_BYTES + 20, 30), FILE_BYTES + 20);
  await expectWritten(FILE_BYTES + 50, FILE_BYTES + 50);
});

test('long, short and non-durable writes do not overwrite each other', async () => {
  await file.write(Buffer.alloc(1 << 20), 0);
  let position = 0;
  for (const [index, length] of [100, 300_000, 100, 50, 100].entries()) {
    const bytes = pattern(position, length);
    await (index === 3 ? file.write(bytes, position) : file.writeDurably(bytes, position));
    position += length;
  }
  await expectWritten(position, 1 << 20);
});

test('a read ends with the file, and so does a truncation', async () => {
  await file.write(pattern(0, 100), 0);
  await file.truncate(50);
  expect(await file.read(40, 100)).toEqual(pattern(40, 10));
});

test('a write that overwrites an earlier one keeps what precedes it in its block', async () => {
  await file.writeDurably(pattern(0, 5_000), 0);
  await file.writeDurably(pattern(100, 3_996), 100);
  await expectWritten(5_000, FILE_BYTES);
});

/** Counts the syncs of all open files. */
async function spyOnSyncs() {
  await using handle = await open(folder, 'r');
  const spies = ['sync', 'datasync'].map((name) => vi.spyOn(Object.getPrototypeOf(handle), name));
  onTestFinished(() => vi.restoreAllMocks());
  return () => spies.map(({ mock }) => mock.calls.length);
}

test.each([
  ['and its name', false, [1, 1]],
  ['also if its directory is gone', true, [0, 1]],
])('a lazy write is synced at the latest when its file is closed, %s', async (_, isRemoved, syncs) => {
  const lazy = await disk.open('lazy');
  const counts = await spyOnSyncs();
  await lazy.writeLazily(pattern(0, 10), 0);
  if (isRemoved) {
    await rm(folder, { recursive: true });
  }
  await lazy.close();
  expect(counts()).toEqual(syncs);
  await expect(lazy.size()).rejects.toMatchObject({ code: 'EBADF' });
});
