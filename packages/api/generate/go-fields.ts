// When Go's JSON encoder writes a field, and in which embedded struct it stands, which the OpenAPI documents do not say.
import type { MessageField, Messages } from './extract-fields.ts';

/**
 * When a field is written. `always`: even if empty; `unlessZero`: only if not empty; `ifGiven`: whenever it is set;
 * `orNull`: a pointer that is null unless it is set.
 */
export type Writing = 'always' | 'unlessZero' | 'ifGiven' | 'orNull';

export interface GoField {
  readonly writing: Writing;
  /** The names of the embedded structs in which the field is declared, the outermost first. */
  readonly embeddedIn: readonly string[];
}

/** Looks up how a field of an OpenAPI definition is declared. */
export function goFields(messages: Messages): (definition: string, field: string) => GoField | undefined {
  return (definition, field) => {
    const found = fieldOf(messages, definition, field);
    if (found === undefined) {
      return undefined;
    }
    return { writing: writingOf(messages, found), embeddedIn: embeddingOf(messages, messageOf(definition), field) };
  };
}

/** Looks up a field of an OpenAPI definition, also in the structs that are embedded in it. */
export function fieldOf(messages: Messages, definition: string, field: string): MessageField | undefined {
  return findField(messages, messageOf(definition), field);
}

function embeddingOf(messages: Messages, message: string, field: string): readonly string[] {
  const inner = Object.values(messages[message] ?? {}).find(
    ({ t, inline }) => inline === 1 && findField(messages, t, field) !== undefined,
  );
  if (inner === undefined) {
    return [];
  }
  return [inner.t.slice(inner.t.lastIndexOf('.') + 1), ...embeddingOf(messages, inner.t, field)];
}

/** `io.k8s.api.core.v1.Pod` is the message `k8s.io.api.core.v1.Pod`. */
function messageOf(definition: string): string {
  return definition.replace(/^io\.k8s\./, 'k8s.io.').replaceAll('-', '_');
}

function findField(messages: Messages, message: string, name: string): MessageField | undefined {
  const fields = Object.entries(messages[message] ?? {});
  const own = fields.find(([key, { json = key, inline }]) => json === name && inline !== 1);
  if (own !== undefined) {
    return own[1];
  }
  for (const [, { t, inline }] of fields) {
    const found = inline === 1 ? findField(messages, t, name) : undefined;
    if (found !== undefined) {
      return found;
    }
  }
  return undefined;
}

const scalars = new Set(['string', 'bool', 'int32', 'int64', 'double', 'bytes']);

function writingOf(messages: Messages, { t, omitempty, omitzero, pointer, repeated }: MessageField): Writing {
  if (pointer === 1) {
    return omitempty === 1 ? 'ifGiven' : 'orNull';
  }
  // A struct is never empty to Go's encoder, so `omitempty` says nothing about it.
  if (t in messages && repeated !== 1) {
    return omitzero === 1 ? 'ifGiven' : 'always';
  }
  if (omitempty !== 1) {
    return 'always';
  }
  return scalars.has(t) && repeated !== 1 ? 'unlessZero' : 'ifGiven';
}
