import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FaultRegistry, seededRandom, VirtualClock } from '@wherry/daemon';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Disk } from './disk.ts';
import { faultyDisk } from './faulty-disk.ts';
import { openRealDisk } from './real-disk.ts';

const clock = new VirtualClock();
let folder: string;
let registry: FaultRegistry;
let disk: Disk;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-faulty-'));
  registry = new FaultRegistry(clock, seededRandom(1));
  disk = faultyDisk(await openRealDisk(folder), registry, clock);
});
afterEach(async () => {
  registry.clearAll();
  await rm(folder, { recursive: true });
});

const begin = (effect: 'full' | 'fsync' | 'torn' | 'corrupt') =>
  registry.add({ kind: 'disk', effect }, 'a test', 60_000);

test('an injected sync failure fails the sync, and the disk recovers afterwards', async () => {
  const file = await disk.open('log');
  const id = begin('fsync');
  await expect(file.writeDurably(Buffer.from('abcd'), 0)).rejects.toMatchObject({ code: 'EIO' });
  registry.clear(id);
  await file.writeDurably(Buffer.from('abcd'), 0);
  expect(String(await disk.read('log'))).toBe('abcd');
  await file.close();
});

test('a torn write stores half of its data', async () => {
  const file = await disk.open('log');
  begin('torn');
  await expect(file.writeDurably(Buffer.from('abcd'), 0)).rejects.toThrow('the power went off');
  expect(String(await disk.read('log'))).toBe('ab');
  await file.close();
});

test('a torn write leaves the bytes that it did not reach', async () => {
  const bytes = Buffer.alloc(1_000, 'a');
  const file = await disk.open('log');
  await file.write(Buffer.alloc(8_192), 0);
  await file.writeDurably(bytes, 0);
  begin('torn');
  await expect(file.writeDurably(bytes, 0)).rejects.toThrow('the power went off');
  expect((await disk.read('log')).subarray(0, bytes.length).equals(bytes)).toBe(true);
  await file.close();
});

test('corruption changes the last write, and nothing after its end', async () => {
  const file = await disk.open('log');
  await file.writeDurably(Buffer.from('abcd'), 0);
  const id = begin('corrupt');
  await expect.poll(async () => String(await disk.read('log'))).toBe('abbd');
  registry.clear(id);
  await file.writeDurably(Buffer.from('efgh'), 4);
  expect(String(await disk.read('log'))).toBe('abbdefgh');
  await file.close();
});

test('corruption waits for a first write, and no later change or write flips a bit', async () => {
  const file = await disk.open('log');
  begin('corrupt');
  await file.writeDurably(Buffer.from('abcd'), 0);
  begin('full');
  await file.writeDurably(Buffer.from('efgh'), 4);
  expect(String(await disk.read('log'))).toBe('abbdefgh');
  await file.close();
});

test('a full disk rejects new files but not writes to existing ones', async () => {
  const file = await disk.open('log');
  begin('full');
  await expect(disk.open('next')).rejects.toMatchObject({ code: 'ENOSPC' });
  expect(await disk.freeBytes()).toBe(0);
  await file.writeDurably(Buffer.from('abcd'), 0);
  await file.close();
  await (await disk.open('log')).close();
});

test('a slow disk delays a sync by the longest of its faults', async () => {
  const sync = vi.fn();
  const file = await faultyDisk({ open: async () => ({ sync }) }, registry, clock).open('log');
  for (const delayMs of [100, 50]) {
    registry.add({ kind: 'disk', effect: 'slow', delayMs }, 'a test', 60_000);
  }
  const synced = file.sync();
  await clock.advance(99);
  expect(sync).not.toHaveBeenCalled();
  await clock.advance(1);
  await synced;
  expect(sync).toHaveBeenCalledOnce();
});

test('a second fault hits although the first one lasts', async () => {
  const file = await disk.open('log');
  begin('full');
  begin('fsync');
  await expect(file.sync().finally(() => file.close())).rejects.toMatchObject({ code: 'EIO' });
  expect(registry.list().map(({ hits }) => hits)).toEqual([0, 1]);
});
