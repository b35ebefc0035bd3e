// The `fieldPath` of a CEL rule: `.spec.a`, `['odd.name']`.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go, ValidFieldPath.
import type { JSONSchemaProps } from '@wherry/api';
import { ownValue } from '@wherry/formats';

const step = /\.([^.[\]]+)|\['((?:\\.|[^'\\])*)'\]/y;
const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  "'": "'",
  '\\': '\\',
};

/** Converts it to the notation of error paths; undefined if the schema has no such field. */
export function fieldPathIn(schema: JSONSchemaProps, path: string): string | undefined {
  let position: Position | undefined = { schema, text: '' };
  step.lastIndex = 0;
  for (let at = 0; at < path.length; at = step.lastIndex) {
    const match = step.exec(path);
    const name = match?.[1] ?? unescaped(match?.[2]);
    position = name === undefined ? undefined : descend(position, name);
    if (position === undefined) {
      return undefined;
    }
  }
  return position.text;
}

interface Position {
  readonly schema: JSONSchemaProps;
  readonly text: string;
}

function descend({ schema: { properties, additionalProperties }, text }: Position, name: string): Position | undefined {
  const field = ownValue(properties, name);
  if (field !== undefined) {
    return { schema: field, text: text === '' ? name : `${text}.${name}` };
  }
  const isMap = properties === undefined && typeof additionalProperties === 'object';
  return isMap ? { schema: additionalProperties, text: `${text}[${name}]` } : undefined;
}

function unescaped(text: string | undefined): string | undefined {
  if (text === undefined) {
    return undefined;
  }
  let isKnown = true;
  const plain = text.replace(/\\(.)/g, (_all, letter: string) => {
    const character = escapes[letter];
    isKnown &&= character !== undefined;
    return character ?? '';
  });
  return isKnown ? plain : undefined;
}
