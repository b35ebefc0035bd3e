import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { logPieces, logText } from './log-pieces.ts';

const full = 'x'.repeat(16_384);

function frame(text: string): Buffer {
  const header = Buffer.of(1, 0, 0, 0, 0, 0, 0, 0);
  header.writeUInt32BE(text.length, 4);
  return Buffer.concat([header, Buffer.from(text, 'latin1')]);
}

describe.each([
  [false, 'Z'],
  [true, 'Z'],
  [false, '-05:00'],
  [true, '+01:00'],
])('a log, tty: %s, time zone: %s,', (tty, zone) => {
  const at = `2025-01-01T00:00:00.000000001${zone} `;
  it.each([
    ['keeps bytes that are not UTF-8', ['caf\xe9\n', '\n', 'end'], ['caf\xe9\n', '\n', 'end']],
    ['joins the pieces of a long line', [full, full, 'y\r\n', 'z\n'], [`${full}${full}y\r\n`, 'z\n']],
    ['restores a newline that the engine dropped', [full, 'y\r', 'z\n'], [`${full}y\r\n`, 'z\n']],
    ['restores it as a piece of its own', [`${full.slice(1)}\r`, '', 'z\n'], [`${full.slice(1)}\r\n`, 'z\n']],
    ['keeps timestamps that the container wrote', [`${at}a\n`, `\r${at}b\n`], [`${at}a\n`, `\r${at}b\n`]],
  ])('%s', async (_, pieces, lines) => {
    const whole = Buffer.concat(pieces.map((text) => (tty ? Buffer.from(at + text, 'latin1') : frame(at + text))));
    for (const size of [7, 16_420, whole.length]) {
      const chunks = Array.from({ length: Math.ceil(whole.length / size) }, (_, index) =>
        whole.subarray(index * size, (index + 1) * size),
      );
      for (const prefix of ['', at]) {
        const text = logText(logPieces(Readable.from(chunks), tty), prefix !== '', async () => undefined);
        expect((await buffer(text)).toString('latin1')).toBe(lines.map((line) => prefix + line).join(''));
      }
    }
  });
});
