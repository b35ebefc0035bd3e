// What happens to a file. A change hits a chosen field of a key or a certificate, so its effect is the same for any key.
import { createPrivateKey, createPublicKey } from 'node:crypto';
import { mkdirSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { decodePem, encodePem } from '@wherry/formats';
import type { File } from './file.ts';

export const damages = ['emptied', 'cut', 'removed', 'a folder', 'changed', 'changed at its end', 'replaced'] as const;

export type Damage = (typeof damages)[number];

const isPem = (text: string): boolean => text.startsWith('-----BEGIN');

export function canHave({ text }: File, damage: Damage): boolean {
  return damage !== 'changed at its end' || isPem(text);
}

/** @param fill replaces what differs between runs */
export function applyDamage(path: string, file: File, damage: Damage, fill: (text: string) => string): void {
  if (damage === 'removed' || damage === 'a folder') {
    rmSync(path);
    if (damage === 'a folder') {
      mkdirSync(path);
    }
    return;
  }
  // A daemon that watches the file must not find it empty in between.
  const text = fill(damagedText(file, damage));
  writeFileSync(path, text, { flag: 'r+' });
  truncateSync(path, Buffer.byteLength(text));
}

function damagedText({ text, other }: File, damage: Exclude<Damage, 'removed' | 'a folder'>): string {
  const half = Math.floor(text.length / 2);
  switch (damage) {
    case 'emptied':
      return '';
    case 'cut':
      return text.slice(0, half);
    case 'changed':
      if (isPem(text)) {
        return withFlippedBit(text, (bytes) => offsetInKey(text, bytes));
      }
      // A token stays a valid header, and any other text gets a byte that no syntax allows.
      return text.slice(0, half) + (/^[\w-]+\n$/.test(text) ? 'X' : '\0') + text.slice(half + 1);
    case 'changed at its end':
      return withFlippedBit(text, (bytes) => bytes.length - 1);
    case 'replaced':
      return other;
  }
}

/** Changes the first block. Its last byte is in a certificate's signature, or in a number that a key could derive. */
function withFlippedBit(text: string, offsetOf: (bytes: Buffer) => number): string {
  const [first, ...others] = decodePem(text);
  const bytes = Buffer.from(first.bytes);
  bytes[offsetOf(bytes)] ^= 2;
  return [{ ...first, bytes }, ...others].map((block) => encodePem(block.type, block.bytes)).join('');
}

/** A byte of the modulus, of the secret number of an ECDSA key, or of a public point. */
function offsetInKey(text: string, bytes: Buffer): number {
  const isPrivate = decodePem(text)[0].type.endsWith('PRIVATE KEY');
  const { n, d, x } = (isPrivate ? createPrivateKey(text) : createPublicKey(text)).export({ format: 'jwk' });
  const number = Buffer.from(n ?? d ?? x ?? '', 'base64url');
  return bytes.indexOf(number) + Math.floor(number.length / 2);
}
