import { expect, test } from 'vitest';
import { demultiplex } from './exec.ts';
import { forwarded } from './forwarded-commands.ts';

const words = ['as', 'typed'];
const keysFile = 'backup.db.keys.json';

test.each([
  ['daemon kill', {}, { words }],
  ['fault add', {}, { words }],
  ['fault add', { compose: true }, undefined],
  ['daemon logs', {}, { words, worksWhenDown: true }],
  ['store snapshot save', {}, { words: [...words, `--keys-file=${keysFile}`], writes: 'backup.db', keysFile }],
  ['store snapshot save', { keysFile: 'keys' }, { words, writes: 'backup.db', keysFile: 'keys' }],
  ['store snapshot restore', {}, { words, reads: 'backup.db', keysFile, worksWhenDown: true }],
  ['store snapshot restore', { dataDir: '/data' }, undefined],
  ['lab watch', { browser: true }, { words, pagePort: 0 }],
  ['up', {}, undefined],
  ['image load', {}, undefined],
])('"%s" with %j', (path, flags, expected) => {
  expect(forwarded({ path, words, args: ['backup.db'], flags })).toEqual(expected);
});

test('demultiplex reads frames across any chunk boundaries', async () => {
  const stream = Buffer.from('\x01\0\0\0\0\0\0\x02ab\x02\0\0\0\0\0\0\0\x02\0\0\0\0\0\0\x01c');
  for (const size of [1, 3, 9, 100]) {
    const chunks = Array.from({ length: Math.ceil(stream.length / size) }, (_, at) =>
      stream.subarray(at * size, (at + 1) * size),
    );
    const frames = await Array.fromAsync(demultiplex(chunks), ({ isError, bytes }) => [isError, String(bytes)]);
    expect(frames).toEqual([
      [false, 'ab'],
      [true, 'c'],
    ]);
  }
});
