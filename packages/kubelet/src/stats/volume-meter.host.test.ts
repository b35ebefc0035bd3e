import { mkdtempSync, rmSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VirtualClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { runCommand } from '../host/commands.ts';
import { VolumeMeter } from './volume-meter.ts';

const measure = (path: string) => new VolumeMeter(runCommand, new VirtualClock(0)).measure(path);

it('measures a volume and its file system with du and stat', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry volume-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'file');
  writeFileSync(file, 'x'.repeat(10_000), { flush: true });
  const { blocks, bsize } = statfsSync(folder);
  expect(await measure(folder)).toMatchObject({
    use: { bytes: 512 * (statSync(folder).blocks + statSync(file).blocks), inodes: 2 },
    system: { capacityBytes: blocks * bsize },
  });
});

it('has no result for a volume that is gone', async () => expect(await measure('/not/there')).toBeUndefined());
