import { facts, type PodTemplateSpec, type SchemaNode } from '@wherry/api';
import { assert, fnv1a32 } from '@wherry/formats';

/** Upstream's alphabet for hashes in names: no vowels and no easily confused characters. */
const SAFE_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';

/**
 * The hash of a pod template, for names and the pod-template-hash label: 32-bit FNV-1a of its canonical JSON. The value
 * differs from upstream's, which hashes a dump of the Go struct, but is as stable.
 * @param collisionCount changes the hash after a name collision
 */
export function templateHash(template: PodTemplateSpec, collisionCount: number | undefined): string {
  return safeHash(canonicalJson(template) + (collisionCount === undefined ? '' : `#${collisionCount}`));
}

/** The schema tells which values of a template are quantities. */
export function templateSchema(): SchemaNode {
  const node = facts.definition('io.k8s.api.core.v1.PodTemplateSpec')?.node;
  assert(node !== undefined, () => 'There is no schema of PodTemplateSpec');
  return node;
}

/** A short hash of any text that is safe in an object name. */
export function safeHash(text: string): string {
  return safeEncode(String(fnv1a32(text)));
}

function safeEncode(text: string): string {
  let encoded = '';
  for (const char of text) {
    encoded += SAFE_ALPHABET[char.charCodeAt(0) % SAFE_ALPHABET.length] ?? '';
  }
  return encoded;
}

/**
 * JSON that is equal for semantically equal API values, as in upstream's equality.Semantic: keys are sorted, and null,
 * empty lists and empty maps are omitted. Empty selectors stay.
 */
export function canonicalJson(value: unknown): string {
  return JSON.stringify(canonicalValue(value)) ?? 'null';
}

/** An empty one of these selects everything, and an absent one does not. */
const selectorFields = new Set(['labelSelector', 'namespaceSelector']);

/** A copy in the form that `canonicalJson` writes. */
export function canonicalValue(value: unknown): unknown {
  if (Array.isArray(value)) {
    return value.length === 0 ? undefined : value.map((entry) => canonicalValue(entry) ?? null);
  }
  if (typeof value !== 'object' || value === null) {
    return value ?? undefined;
  }
  const entries = Object.entries(value)
    .map(([key, entry]) => [key, canonicalValue(entry) ?? (entry && selectorFields.has(key) ? {} : undefined)] as const)
    .filter(([, entry]) => entry !== undefined)
    .sort(([left], [right]) => (left < right ? -1 : 1));
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

const NAME_LENGTH_MAX = 253;

/** `<owner>-<hash>`, with the owner's name cut to fit. A dash cannot follow a dot, so one at the cut is dropped. */
export function hashedName(owner: string, hash: string): string {
  return `${owner.slice(0, NAME_LENGTH_MAX - 1 - hash.length).replace(/\.$/, '')}-${hash}`;
}
