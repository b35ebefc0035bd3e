import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import { pack } from 'tar-stream';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { packFiles, readArchive, unpackEntry } from './archive.ts';

const long = 'l'.repeat(150);
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-tar-'));
  mkdirSync(join(folder, 'from/sub'), { recursive: true });
  writeFileSync(join(folder, 'from/a'), 'A'.repeat(1000));
  chmodSync(join(folder, 'from/a'), 0o750);
  writeFileSync(join(folder, 'from/sub', long), 'long');
  writeFileSync(join(folder, 'from/empty'), '');
});
afterEach(() => rmSync(folder, { recursive: true }));

async function* inPieces(bytes: Buffer, length: number): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += length) {
    yield bytes.subarray(at, at + length);
  }
}

async function unpack(archive: AsyncIterable<Buffer>, to: string): Promise<readonly string[]> {
  const refusals: string[] = [];
  for await (const entry of readArchive(archive)) {
    const refusal = await unpackEntry(to, entry.header.name, entry);
    if (refusal !== undefined) {
      refusals.push(`${entry.header.name}: ${refusal}`);
    }
  }
  return refusals;
}

describe('archives', () => {
  it.each([1, 100, 512, 1_000_000])('survive a round trip, in chunks of %i bytes', async (length) => {
    const archive = await buffer(packFiles(join(folder, 'from'), 'x'));
    expect(await unpack(inPieces(archive, length), join(folder, 'to'))).toEqual([]);
    expect(readFileSync(join(folder, 'to/x/a'), 'utf8')).toBe('A'.repeat(1000));
    expect(statSync(join(folder, 'to/x/a')).mode & 0o777).toBe(0o750);
    expect(readFileSync(join(folder, 'to/x/sub', long), 'utf8')).toBe('long');
    expect(readFileSync(join(folder, 'to/x/empty'), 'utf8')).toBe('');
  });

  it('cannot write outside of the target', async () => {
    mkdirSync(join(folder, 'to'));
    symlinkSync(folder, join(folder, 'to/out'));
    const packed = pack();
    packed.entry({ name: '../evil' }, 'x'.repeat(100_000));
    packed.entry({ name: 'out/evil' }, 'x');
    packed.entry({ name: 'symlink', type: 'symlink', linkname: '..' });
    packed.entry({ name: 'hardlink', type: 'link', linkname: '../from/a' });
    packed.entry({ name: 'setuid', mode: 0o4755 }, 'x');
    packed.finalize();
    const archive = await buffer(packed);
    const refusals = await unpack(inPieces(archive, 512), join(folder, 'to'));
    expect(refusals).toEqual([
      '../evil: it would be outside of the target',
      'out/evil: it would be outside of the target',
      'symlink: symbolic links are not copied',
      'hardlink: it is neither a file nor a directory',
    ]);
    expect(statSync(join(folder, 'to/setuid')).mode & 0o7777).toBe(0o755);
    expect(existsSync(join(folder, 'evil'))).toBe(false);
  });

  it('are rejected when truncated or corrupt', async () => {
    const archive = await buffer(packFiles(join(folder, 'from'), 'x'));
    await expect(unpack(inPieces(archive.subarray(0, 1300), 512), join(folder, 'to'))).rejects.toThrow(
      'Unexpected end of data',
    );
    for (const length of [100, 1024, 1100, 2030]) {
      await expect(unpack(inPieces(archive.subarray(0, length), 64), join(folder, 'to'))).rejects.toThrow(
        'Unexpected end of data',
      );
    }
    archive[3] = 0x41;
    await expect(unpack(inPieces(archive, 512), join(folder, 'to'))).rejects.toThrow('Invalid tar header');
  });

  it('stream files that are larger than the buffers', async () => {
    const content = Buffer.alloc(3_000_001, 'abcdefg');
    writeFileSync(join(folder, 'from/größe'), content);
    expect(await unpack(packFiles(join(folder, 'from'), 'x'), join(folder, 'to'))).toEqual([]);
    expect(readFileSync(join(folder, 'to/x/größe')).equals(content)).toBe(true);
  });

  it('fail when a file cannot be read', async () => {
    await expect(buffer(packFiles(join(folder, 'missing'), 'x'))).rejects.toThrow('ENOENT');
  });

  it('are read to the end after an error, so that the sender can finish', async () => {
    writeFileSync(join(folder, 'from/large'), Buffer.alloc(1_000_000));
    mkdirSync(join(folder, 'to/x/a'), { recursive: true });
    const archive = packFiles(join(folder, 'from'), 'x');
    await expect(unpack(archive, join(folder, 'to'))).rejects.toThrow('EISDIR');
    await finished(archive);
  });
});
