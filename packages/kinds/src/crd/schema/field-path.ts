// Where a rule says that its failure is: `.spec.a`, `['odd.name']`.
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

/** The same path as errors write it; undefined if the schema has no such place. */
export function fieldPathIn(schema: JSONSchemaProps, path: string): string | undefined {
  let place: Place | undefined = { schema, text: '' };
  step.lastIndex = 0;
  for (let at = 0; at < path.length; at = step.lastIndex) {
    const match = step.exec(path);
    const name = match?.[1] ?? unescaped(match?.[2]);
    place = name === undefined ? undefined : below(place, name);
    if (place === undefined) return undefined;
  }
  return place.text;
}

interface Place {
  readonly schema: JSONSchemaProps;
  readonly text: string;
}

function below({ schema: { properties, additionalProperties }, text }: Place, name: string): Place | undefined {
  const field = ownValue(properties, name);
  if (field !== undefined) return { schema: field, text: text === '' ? name : `${text}.${name}` };
  const isMap = properties === undefined && typeof additionalProperties === 'object';
  return isMap ? { schema: additionalProperties, text: `${text}[${name}]` } : undefined;
}

function unescaped(text: string | undefined): string | undefined {
  if (text === undefined) return undefined;
  let isKnown = true;
  const plain = text.replace(/\\(.)/g, (_all, letter: string) => {
    const character = escapes[letter];
    isKnown &&= character !== undefined;
    return character ?? '';
  });
  return isKnown ? plain : undefined;
}
