import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

/** Keeps 240 MB of heap, allocates 1 GB of Buffers that survive for a while, and prints the full collections meanwhile. */
const program = `
import { GCProfiler } from 'node:v8';
import { collectGarbage, limitHeapGrowth } from ${JSON.stringify(import.meta.resolve('./v8-flags.ts'))};
const heap = Array.from({ length: 300 }, () => new Array(100_000).fill(0.5));
let check = () => {};
globalThis.setInterval = (callback) => ({ unref: () => (check = callback) });
if (process.argv[1] === 'limited') limitHeapGrowth();
check();
check();
collectGarbage();
const profiler = new GCProfiler();
profiler.start();
const buffers = [];
for (let count = 0; count < 1_000; count++) {
  buffers[count % 100] = Buffer.allocUnsafeSlow(1 << 20);
  await new Promise(setImmediate);
}
console.log(profiler.stop().statistics.filter(({ gcType }) => gcType === 'MarkSweepCompact').length, heap.length);
`;

async function fullCollections(mode: string): Promise<number> {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program, mode]);
  // V8 reports an unknown flag there.
  expect(stderr).toBe('');
  return Number.parseInt(stdout, 10);
}

it('new Buffers cause fewer full collections of a large heap than V8 would make', async () => {
  const limited = await fullCollections('limited');
  const plain = await fullCollections('plain');
  expect(limited).toBeLessThan(plain / 2);
});
