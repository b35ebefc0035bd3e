import {
  BOOL,
  BYTES,
  DOUBLE,
  DURATION,
  DYN,
  INT,
  listOf,
  mapOf,
  NULL,
  opaque,
  optionalOf,
  parameter,
  STRING,
  TIMESTAMP,
  type Type,
  typeOf,
  UINT,
} from '../types/type.ts';
import type { Value } from '../values/value.ts';

/** One signature of a function. `call` receives arguments of the declared types, and never a Failure. */
export interface Overload {
  readonly name: string;
  /** Whether the first parameter is the receiver: `receiver.name(…)`. */
  readonly member: boolean;
  readonly parameters: readonly Type[];
  readonly result: Type;
  readonly call: (...args: readonly Value[]) => Value;
}

type Implementation = (...args: never[]) => Value;

/**
 * Declares overloads from a table of signatures. `size(string): int` is a function and `(string).size(): int` a method.
 * A single capital letter is a type parameter.
 */
export function declare(functions: Readonly<Record<string, Implementation>>): readonly Overload[] {
  return Object.entries(functions).map(([signature, call]) => ({
    ...readSignature(signature),
    call: call as Overload['call'],
  }));
}

function readSignature(signature: string): Omit<Overload, 'call'> {
  const match = /^(?:\((.+)\)\.)?([^()]+)\((.*)\): (.+)$/.exec(signature);
  if (match === null) {
    throw new Error(`Cannot read the signature "${signature}"`);
  }
  const [, receiver, name = '', parameters = '', result = ''] = match;
  const types = splitTypes(parameters).map(readType);
  return {
    name,
    member: receiver !== undefined,
    parameters: receiver === undefined ? types : [readType(receiver), ...types],
    result: readType(result),
  };
}

const PRIMITIVES: Readonly<Record<string, Type>> = {
  bool: BOOL,
  int: INT,
  uint: UINT,
  double: DOUBLE,
  string: STRING,
  bytes: BYTES,
  null: NULL,
  timestamp: TIMESTAMP,
  duration: DURATION,
  dyn: DYN,
};

function readType(text: string): Type {
  const simple = PRIMITIVES[text];
  if (simple !== undefined) {
    return simple;
  }
  if (/^[A-Z]$/.test(text)) {
    return parameter(text);
  }
  const [, name, inner] = /^([^(]+)\((.+)\)$/.exec(text) ?? [undefined, text, undefined];
  if (inner === undefined) {
    return opaque(name as string);
  }
  const [first = DYN, second = DYN] = splitTypes(inner).map(readType);
  switch (name) {
    case 'list':
      return listOf(first);
    case 'map':
      return mapOf(first, second);
    case 'type':
      return typeOf(first);
    case 'optional':
      return optionalOf(first);
    default:
      throw new Error(`Unknown type "${text}" in a signature`);
  }
}

function splitTypes(text: string): readonly string[] {
  const parts: string[] = [];
  let depth = 0;
  let start = 0;
  for (let at = 0; at <= text.length; at += 1) {
    const character = text[at];
    if (character === '(') {
      depth += 1;
    }
    if (character === ')') {
      depth -= 1;
    }
    if (character !== undefined && (character !== ',' || depth > 0)) {
      continue;
    }
    const part = text.slice(start, at).trim();
    if (part !== '') {
      parts.push(part);
    }
    start = at + 1;
  }
  return parts;
}
