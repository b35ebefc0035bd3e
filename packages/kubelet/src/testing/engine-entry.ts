const varint = (value: bigint): number[] =>
  value < 0x80n ? [Number(value)] : [Number(value & 0x7fn) | 0x80, ...varint(value >> 7n)];
const sized = (tag: number, bytes: Buffer | readonly number[]): number[] => [
  tag,
  ...varint(BigInt(bytes.length)),
  ...bytes,
];

/** An entry of Docker's driver `local`, written `nanos` after the start of 2026. */
export function entry(nanos: number, line: string, stream = 'stdout', part?: 'more' | 'last'): Buffer {
  const time = varint(BigInt(Date.UTC(2026, 0)) * 1_000_000n + BigInt(nanos));
  const partial = part === undefined ? [] : [0x20, 1, ...sized(0x2a, part === 'last' ? [0x08, 1, 0x18, 2] : [0x18, 1])];
  const message = [
    ...sized(0x0a, Buffer.from(stream)),
    0x10,
    ...time,
    ...sized(0x1a, Buffer.from(line, 'latin1')),
    ...partial,
  ];
  const length = Buffer.alloc(4);
  length.writeUInt32BE(message.length);
  return Buffer.concat([length, Buffer.from(message), length]);
}
