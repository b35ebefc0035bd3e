import { chmod, mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Pod } from '@wherry/api';
import { expect, it } from 'vitest';
import { emptyDir } from './empty-dir.ts';

it('emptyDir starts world-writable, and keeps the mode that its containers set', async () => {
  const root = await mkdtemp(join(tmpdir(), 'wherry-empty-'));
  const path = join(root, 'volumes/data');
  const pod: Pod = { spec: { containers: [] } };
  const mode = async () => (await stat(path)).mode & 0o7777;
  const make = () => emptyDir(() => Promise.resolve(''), pod, {}, path, 0);
  await make();
  expect(await mode()).toBe(0o777);
  // As a database does, which refuses to start on files that others could read.
  await chmod(path, 0o700);
  await make();
  expect(await mode()).toBe(0o700);
  expect(await readdir(join(root, 'volumes'))).toEqual(['data']);
  await rm(root, { recursive: true });
});
