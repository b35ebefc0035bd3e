// The protobuf schema of the built-in kinds, parsed on demand from the generated table.
import { protobufFields } from './generated/fields.ts';

export type FieldType =
  | { readonly kind: 'scalar'; readonly code: ScalarCode }
  | { readonly kind: 'message'; readonly line: number }
  | { readonly kind: 'map'; readonly values: FieldType };

/**
 * Codes of the generated table. `s` string, `b` bool, `i` integer, `d` double, `y` bytes. The special codes are
 * messages with their own JSON form: `q` Quantity, `t` Time, `m` MicroTime, `x` IntOrString, `r` RawExtension and
 * similar.
 */
export type ScalarCode = 's' | 'b' | 'i' | 'd' | 'y' | SpecialCode;
export type SpecialCode = 'q' | 't' | 'm' | 'x' | 'r' | UnionCode;
/** JSONSchemaPropsOrArray, JSONSchemaPropsOrBool, JSONSchemaPropsOrStringArray. */
export type UnionCode = 'A' | 'B' | 'S';

export interface MessageField {
  readonly name: string;
  readonly number: number;
  readonly type: FieldType;
  readonly repeated: boolean;
  /** Whether, in JSON, the fields of this message belong to the enclosing object. */
  readonly inline: boolean;
  /** A Go pointer, written only when set. Other fields, except lists and maps, are always written. */
  readonly pointer: boolean;
  /** JSON leaves the zero value out. */
  readonly omitEmpty: boolean;
}

export interface Message {
  readonly name: string;
  readonly line: number;
  /** Sorted by field number. */
  readonly fields: readonly MessageField[];
  readonly byNumber: readonly (MessageField | undefined)[];
  /** The message only wraps a list of strings; its JSON form is the list. */
  readonly isList: boolean;
  /** The line of JSONSchemaProps in the same package, which the unions refer to. */
  readonly schemaLine: number;
}

interface Index {
  readonly lines: readonly string[];
  readonly byKind: ReadonlyMap<string, number>;
  readonly packages: readonly string[];
}

let built: Index | undefined;
const parsed: (Message | undefined)[] = [];

function index(): Index {
  if (built === undefined) {
    const lines = protobufFields.split('\n');
    const byKind = new Map<string, number>();
    const packages: string[] = [];
    let currentPackage = '';
    for (const [number, line] of lines.entries()) {
      if (line.startsWith('=')) {
        currentPackage = line.slice(1);
      } else {
        byKind.set(`${currentPackage}/${line.split('|', 1)[0]}`, number);
      }
      packages.push(currentPackage);
    }
    built = { lines, byKind, packages };
  }
  return built;
}

/** The message of a kind, including the kinds that exist in every group (DeleteOptions, Status). */
export function messageOfKind(group: string, version: string, kind: string): Message | undefined {
  const { byKind } = index();
  const line = byKind.get(`${group}/${version}/${kind}`) ?? byKind.get(`meta.k8s.io/v1/${kind}`);
  return line === undefined ? undefined : messageAt(line);
}

/** @param apiVersion `apps/v1`, `v1` */
export function messageOf(apiVersion: string, kind: string): Message | undefined {
  const slash = apiVersion.indexOf('/');
  return messageOfKind(slash === -1 ? '' : apiVersion.slice(0, slash), apiVersion.slice(slash + 1), kind);
}

export function messageAt(line: number): Message {
  parsed[line] ??= parseMessage(line);
  return parsed[line];
}

/** Protobuf cannot name a list, so Go's `type Verbs []string` becomes a message with only this field. */
const LIST_WRAPPER = 'items 1 *s';

function parseMessage(line: number): Message {
  const { lines, byKind, packages } = index();
  const [name = '', ...parts] = (lines[line] ?? '').split('|');
  const byNumber: (MessageField | undefined)[] = [];
  for (const part of parts) {
    const [field = '', number = '', code = ''] = part.split(' ');
    const flags = /^[*~?!^]*/.exec(code)?.[0] ?? '';
    byNumber[Number(number)] = {
      name: field,
      number: Number(number),
      type: parseType(code.slice(flags.length)),
      repeated: flags.includes('*'),
      inline: flags.includes('~'),
      pointer: flags.includes('^'),
      omitEmpty: flags.includes('?') || flags.includes('!'),
    };
  }
  const schemaLine = byKind.get(`${packages[line] ?? ''}/JSONSchemaProps`) ?? -1;
  const fields = byNumber.filter((field) => field !== undefined);
  return { name, line, fields, byNumber, isList: parts.join() === LIST_WRAPPER, schemaLine };
}

function parseType(code: string): FieldType {
  if (code.startsWith('{}')) {
    return { kind: 'map', values: parseType(code.slice(2)) };
  }
  return code.startsWith('#')
    ? { kind: 'message', line: Number(code.slice(1)) }
    : { kind: 'scalar', code: code as ScalarCode };
}
