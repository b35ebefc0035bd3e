import { expect, test } from 'vitest';
import { demultiplex } from './exec.ts';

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
