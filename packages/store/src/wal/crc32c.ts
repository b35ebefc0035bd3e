/** Castagnoli's polynomial, reflected. */
const POLYNOMIAL = 0x82f63b78;
const STRIDE = 8;

/** Eight consecutive lookup tables of 256 entries, for the slicing-by-8 algorithm. */
const table = crcTables(POLYNOMIAL);

/** CRC32C of a byte range; pass an earlier result as `previous` to continue it. Assumes a little-endian machine. */
export function crc32c(bytes: Buffer, start = 0, end = bytes.length, previous = 0): number {
  const aligned = Math.min(end, start + (-(bytes.byteOffset + start) & 3));
  const pairs = Math.floor((end - aligned) / STRIDE);
  let crc = single(bytes, start, aligned, ~previous);
  if (pairs === 0) {
    return ~single(bytes, aligned, end, crc) >>> 0;
  }
  const words = new Int32Array(bytes.buffer, bytes.byteOffset + aligned, pairs * 2);
  for (let i = 0; i < words.length; i += 2) {
    const low = crc ^ at(words, i);
    const high = at(words, i + 1);
    crc =
      at(table, 1792 + (low & 255)) ^
      at(table, 1536 + ((low >>> 8) & 255)) ^
      at(table, 1280 + ((low >>> 16) & 255)) ^
      at(table, 1024 + (low >>> 24)) ^
      at(table, 768 + (high & 255)) ^
      at(table, 512 + ((high >>> 8) & 255)) ^
      at(table, 256 + ((high >>> 16) & 255)) ^
      at(table, high >>> 24);
  }
  return ~single(bytes, aligned + pairs * STRIDE, end, crc) >>> 0;
}

function single(bytes: Buffer, start: number, end: number, previous: number): number {
  let crc = previous;
  for (let i = start; i < end; i++) {
    crc = at(table, (crc ^ (bytes[i] as number)) & 255) ^ (crc >>> 8);
  }
  return crc;
}

function at(words: Int32Array, index: number): number {
  return words[index] as number;
}

export function crcTables(polynomial: number): Int32Array {
  const tables = new Int32Array(STRIDE * 256);
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) {
      crc = (crc & 1) === 1 ? (crc >>> 1) ^ polynomial : crc >>> 1;
    }
    tables[byte] = crc;
  }
  for (let i = 256; i < tables.length; i++) {
    tables[i] = (at(tables, i - 256) >>> 8) ^ at(tables, at(tables, i - 256) & 255);
  }
  return tables;
}
