import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { arch, platform, tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CONTENT_LABEL, imageArchive } from './archive.ts';
import { architectureOf } from './engine.ts';
import { pauseElf } from './pause/elf.ts';
import { sandboxImage } from './sandbox-image.ts';
import type { LayerEntry } from './tar.ts';

const inFolder = async (work: (folder: string) => Promise<void>): Promise<void> => {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-images-'));
  await work(folder).finally(() => rm(folder, { recursive: true, force: true }));
};

test('imageArchive is reproducible and names its content', async () => {
  const first = Buffer.concat(await imageArchive([sandboxImage('amd64')], 'amd64'));
  expect(Buffer.concat(await imageArchive([sandboxImage('amd64')], 'amd64'))).toEqual(first);
  expect(first.includes('"RepoTags":["wherry/pause:1"]')).toBe(true);
  expect(first.includes(`"${CONTENT_LABEL}":"pause-2-amd64"`)).toBe(true);
});

test('a layer shared by two images is in the archive once', async () => {
  const shared: readonly LayerEntry[] = [
    { kind: 'file', path: 'big', mode: 0o644, content: Buffer.alloc(10_000, 'x') },
  ];
  const source = (reference: string) => ({
    reference,
    contentKey: reference,
    config: {},
    layers: async () => [shared],
  });
  const one = Buffer.concat(await imageArchive([source('a:1')], 'amd64')).length;
  const two = Buffer.concat(await imageArchive([source('a:1'), source('a:2')], 'amd64')).length;
  expect(two - one).toBeLessThan(10_000);
});

test('pauseElf has the right instructions for both architectures', () => {
  const arm64 = pauseElf('arm64');
  // After the headers, and the 14 instructions that look for -v.
  const blockAt = 120 + 4 * 14;
  const words = new Uint32Array(arm64.buffer.slice(blockAt, blockAt + 4 * 6));
  // movz x0,#0; adr x1,signals; movz x2,#0; movz x3,#8; movz x8,#135; svc #0
  const signalsAt = arm64.length - 8 - (blockAt + 4);
  expect([...words]).toEqual([
    0xd2800000,
    0x10000001 + (signalsAt % 4) * 2 ** 29 + ((signalsAt >> 2) << 5),
    0xd2800002,
    0xd2800103,
    0xd28010e8,
    0xd4000001,
  ]);
  expect(pauseElf('amd64')[18]).toBe(62);
  expect(() => architectureOf('riscv64')).toThrow(/only amd64 and arm64/);
});

test.runIf(platform() === 'linux')(
  'the pause program answers -v; otherwise it waits, and exits with 0 on SIGTERM and SIGINT',
  () =>
    inFolder(async (folder) => {
      const path = join(folder, 'pause');
      await writeFile(path, pauseElf(architectureOf(arch())), { mode: 0o755 });
      expect(execFileSync(path, ['-v'], { encoding: 'utf8', timeout: 10_000 })).toMatch(/^pause\.c v.*\n$/);
      for (const [signal, ...args] of [['SIGTERM'], ['SIGINT'], ['SIGTERM', '-vv'], ['SIGTERM', '']] as const) {
        const child = spawn(path, args);
        await once(child, 'spawn');
        // It sleeps only once it is ready for signals.
        await expect.poll(() => readFile(`/proc/${child.pid}/stat`, 'utf8')).toContain('(pause) S ');
        expect(child.exitCode).toBeNull();
        child.kill(signal);
        expect((await once(child, 'exit'))[0]).toBe(0);
      }
    }),
);
