import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import type { Compression } from './packed-events.ts';

const fastest = { params: { [constants.ZSTD_c_compressionLevel]: 1 } };

export const zstd: Compression = {
  // Copied, because zlib returns a part of a larger buffer.
  compress: (bytes) => Buffer.from(new Uint8Array(zstdCompressSync(bytes, fastest)).buffer),
  decompress: (bytes) => zstdDecompressSync(bytes),
};
