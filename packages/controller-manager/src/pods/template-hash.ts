import type { PodTemplateSpec } from '@wherry/api';
import { fnv1a32 } from '@wherry/formats';

/** Upstream's alphabet for hashes in names: no vowels and no look-alikes. */
const SAFE_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';

/**
 * Hash of a pod template for names and the pod-template-hash label: 32-bit FNV-1a over JSON with sorted keys, digits
 * mapped to the safe alphabet. Differs from upstream's value (which hashes Go's memory layout) but is as stable.
 * @param collisionCount salts the hash after a clash of names
 */
export function templateHash(template: PodTemplateSpec, collisionCount: number | undefined): string {
  return safeHash(canonicalJson(template) + (collisionCount === undefined ? '' : `#${collisionCount}`));
}

/** Any text as a short hash that may stand in a name. */
export function safeHash(text: string): string {
  return safeEncode(String(fnv1a32(text)));
}

function safeEncode(text: string): string {
  let encoded = '';
  for (const char of text) encoded += SAFE_ALPHABET[char.charCodeAt(0) % SAFE_ALPHABET.length] ?? '';
  return encoded;
}

/**
 * JSON that is equal exactly when the values mean the same to the API: sorted keys, and absent, null, and empty
 * lists and maps alike left out, as upstream's semantic equality has it.
 */
export function canonicalJson(value: unknown): string {
  return JSON.stringify(prune(value)) ?? 'null';
}

function prune(value: unknown): unknown {
  if (Array.isArray(value)) return value.length === 0 ? undefined : value.map((entry) => prune(entry) ?? null);
  if (typeof value !== 'object' || value === null) return value ?? undefined;
  const entries = Object.entries(value)
    .map(([key, entry]) => [key, prune(entry)] as const)
    .filter(([, entry]) => entry !== undefined)
    .sort(([left], [right]) => (left < right ? -1 : 1));
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

const NAME_LENGTH_MAX = 253;

/** `<owner>-<hash>`, with the owner's name cut to fit. A dash cannot follow a dot, so one at the cut is dropped. */
export function hashedName(owner: string, hash: string): string {
  return `${owner.slice(0, NAME_LENGTH_MAX - 1 - hash.length).replace(/\.$/, '')}-${hash}`;
}
