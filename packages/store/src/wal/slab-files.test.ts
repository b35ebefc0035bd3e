import { randomBytes } from 'node:crypto';
import { mkdir, mkdtemp, readdir, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger } from '@wherry/daemon';
import { afterEach, beforeEach, expect, it, type Mock, vi } from 'vitest';
import { RealSlabFiles } from './slab-files.ts';

const bytes = randomBytes(20_000);
let folder: string;
let path: string;
let files: RealSlabFiles;
let fatal: Mock;
let warn: Mock;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-slabs-'));
  path = join(folder, 'slabs');
  await mkdir(path);
  await writeFile(join(path, '1'), 'left by a killed process');
  fatal = vi.fn();
  warn = vi.fn();
  files = new RealSlabFiles(path, { ...silentLogger, warn }, fatal);
});
afterEach(async () => {
  await files.close();
  await rm(folder, { recursive: true });
});

const write = (content) => new Promise((resolve) => files.write(content, resolve));

it('reads any part of a file, and leaves nothing behind', async () => {
  const one = await write(bytes);
  const other = await write(Buffer.alloc(5000));
  for (const offset of [0, 1, 4095, 4096, 10_000]) {
    for (const length of [1, 4096, 10_000]) {
      expect(one.read(offset, length).equals(bytes.subarray(offset, offset + length))).toBe(true);
    }
    expect(other.read(4096, 1)[0]).toBe(0);
  }
  one.remove();
  await write(bytes);
  expect(await readdir(path)).toEqual(['2', '3']);
  await files.close();
  expect(await readdir(folder)).toEqual([]);
});

it('reads ahead when a read continues the one before', async () => {
  const file = await write(bytes);
  file.read(0, 3_000);
  file.read(3_000, 3_000);
  await truncate(join(path, '1'), 0);
  expect(file.read(15_000, 5_000).equals(bytes.subarray(15_000))).toBe(true);
});

it.each([
  ['changed', (name) => writeFile(name, Buffer.from(bytes).fill(0, 9000, 9100))],
  ['cut off', (name) => truncate(name, 9000)],
])('stops the member if a file was %s', async (_, damage) => {
  const file = await write(bytes);
  await damage(join(path, '1'));
  expect(() => file.read(8500, 1000)).toThrow('is corrupt at byte 8192');
  expect(fatal).toHaveBeenCalledOnce();
});

it('warns of a file that it cannot create, and goes on with the next', async () => {
  await write(bytes);
  await mkdir(join(path, '2'));
  const written = vi.fn();
  files.write(bytes, written);
  await write(bytes);
  expect([written, warn, fatal].map(({ mock }) => mock.calls.length)).toEqual([0, 1, 0]);
});

it('warns once of failures in a row', async () => {
  await write(bytes);
  for (const name of ['2', '3', '5']) {
    await mkdir(join(path, name));
  }
  for (const failures of [2, 1]) {
    for (let count = 0; count < failures; count++) {
      files.write(bytes, expect.unreachable);
    }
    await write(bytes);
  }
  expect(warn).toHaveBeenCalledTimes(2);
});

it('writes nothing once it is closed, and a late read does not stop the member', async () => {
  const file = await write(bytes);
  const written = vi.fn();
  files.write(bytes, written);
  await files.close();
  expect(() => file.read(0, 1)).toThrow();
  expect([written, fatal].map(({ mock }) => mock.calls.length)).toEqual([0, 0]);
});

it('returns no bytes of a read that has failed', async () => {
  const one = await write(bytes);
  const other = await write(Buffer.alloc(5_000));
  one.read(0, 100);
  await writeFile(join(path, '2'), Buffer.alloc(5_000, 1));
  expect(() => other.read(0, 100)).toThrow('is corrupt');
  expect(one.read(0, 100).equals(bytes.subarray(0, 100))).toBe(true);
});
