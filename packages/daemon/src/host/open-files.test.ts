import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const from = (file) => JSON.stringify(import.meta.resolve(file));

/** Uses up its descriptors, and then does what daemons do on their timers. */
const program = `
import { openSync } from 'node:fs';
import { createMetrics } from ${from('../ops/metrics.ts')};
import { commandRunner } from ${from('../netfilter/run-command.ts')};
import { collectWhenIdle } from ${from('./idle-heap.ts')};
import { addProcessMetrics } from ${from('./process-metrics.ts')};
import { collectGarbage, limitHeapGrowth } from ${from('./v8-flags.ts')};
const { registry } = createMetrics();
addProcessMetrics(registry);
const timers = [];
globalThis.setTimeout = globalThis.setInterval = (callback) => ({ unref: () => timers.push(callback) });
collectWhenIdle(collectGarbage);
limitHeapGrowth();
console.log(timers.length);
try {
  for (;;) openSync('/dev/null');
} catch (error) {
  console.log(error.code);
}
for (const callback of timers.slice()) callback();
console.log((await registry.metrics()).includes('nodejs_heap_size_used_bytes'));
await commandRunner()(['true']).catch((error) => console.log(error.message));
`;

test('at the limit of open files, timers and metrics work, and starting a program fails with an error', async () => {
  const node = [process.execPath, '--input-type=module', '-e', program];
  const { stdout } = await promisify(execFile)('/bin/sh', ['-c', 'ulimit -n 256; exec "$@"', 'sh', ...node]);
  expect(stdout.split('\n')).toEqual(['2', 'EMFILE', 'true', 'Cannot run /bin/sh: too many open files', '']);
});
