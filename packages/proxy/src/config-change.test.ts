import { appendFile, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Clock, VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { awaitChange } from './config-change.ts';

async function replace(path: string): Promise<void> {
  await writeFile(`${path}.new`, 'mode: ipvs');
  await rename(`${path}.new`, path);
}

it.each([
  ['written to', true, (path: string) => appendFile(path, 'mode: ipvs')],
  ['renamed', true, (path: string) => rename(path, `${path}.old`)],
  ['replaced, as a mounted ConfigMap is', false, replace],
])('a file that is %s counts as changed: %s', async (_, isChanged, change) => {
  const folder = await mkdtemp(join(tmpdir(), 'proxy-config-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const path = join(folder, 'config.yaml');
  await writeFile(path, '');
  const stop = new AbortController();
  // The file changes during the first pause, and the second one is aborted.
  const steps = [() => change(path), async () => stop.abort()];
  const clock: Clock = Object.assign(new VirtualClock(), {
    async sleep() {
      await steps.shift()?.();
      stop.signal.throwIfAborted();
    },
  });
  expect(await awaitChange(path, clock, stop.signal)).toBe(isChanged);
});
