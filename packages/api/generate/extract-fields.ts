// Extracts what the OpenAPI documents lack from Kubernetes' source: each field's protobuf number and type (generated.proto),
// and how Go's JSON encoder treats it (the struct tags in the Go files beside it).
import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import protobuf from 'protobufjs';

export interface MessageField {
  /** The protobuf field number. */
  readonly n: number;
  /** A scalar type, the full name of a message, or `map<string,T>` with T as the .proto file writes it. */
  readonly t: string;
  readonly repeated?: 1;
  /** The JSON name, if it differs from the protobuf name. */
  readonly json?: string;
  readonly omitempty?: 1;
  readonly omitzero?: 1;
  readonly pointer?: 1;
  /** An embedded struct, whose JSON fields stand among those of the message. */
  readonly inline?: 1;
  /** The names in its `+featureGate` tags. */
  readonly gates?: readonly string[];
}

/** Full name of a message → protobuf name of a field → the field. */
export type Messages = Readonly<Record<string, Readonly<Record<string, MessageField>>>>;

type GoField = Omit<MessageField, 'n' | 't' | 'repeated' | 'gates'>;

const MODULES = 'staging/src/k8s.io/{api,apimachinery,apiextensions-apiserver,kube-aggregator}';
const SCALARS = new Set(['string', 'bool', 'int32', 'int64', 'uint32', 'uint64', 'double', 'bytes']);

/** @throws when `checkout` is not Kubernetes' source */
export function extractFields(checkout: string): Messages {
  const protos = existsSync(checkout) ? globSync(`${MODULES}/**/generated.proto`, { cwd: checkout }) : [];
  const wanted = protos.filter((path) => !/\/(vendor|examples)\//.test(path)).sort();
  if (wanted.length === 0) {
    throw new Error(`Cannot find any generated.proto below ${join(checkout, MODULES)}`);
  }
  const packages = wanted.map((path) => {
    const folder = join(checkout, dirname(path));
    const goFiles = readdirSync(folder).filter((name) => /(?<!_test|\.pb)\.go$/.test(name));
    const go = goFiles.map((name) => readFileSync(join(folder, name), 'utf8')).join('\n');
    return messagesOfPackage(readFileSync(join(checkout, path), 'utf8'), go);
  });
  return Object.assign({}, ...packages);
}

/**
 * @param proto the package's generated.proto
 * @param go the text of its Go files
 */
export function messagesOfPackage(proto: string, go: string): Messages {
  const { root, package: name = '' } = protobuf.parse(proto, { keepCase: true, alternateCommentMode: true });
  const structs = parseStructs(go);
  const namespace = root.lookup(name);
  const types = namespace instanceof protobuf.Namespace ? namespace.nestedArray : [];
  const messages = types
    .filter((type) => type instanceof protobuf.Type)
    .map((type) => {
      const fields = type.fieldsArray.map((field): [string, MessageField] => {
        const { json, ...tags } = structs.get(type.name)?.get(field.id) ?? {};
        const renamed = json !== undefined && json !== field.name;
        const form = { n: field.id, t: typeName(field, name), ...(field.repeated && { repeated: 1 as const }) };
        const gates = field.comment?.match(/(?<=\+featureGate=)[\w,]+/g)?.flatMap((names) => names.split(','));
        return [field.name, { ...form, ...(renamed && { json }), ...tags, ...(gates && { gates }) }];
      });
      return [`${name}.${type.name}`, Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1)))];
    });
  return Object.fromEntries(messages);
}

function typeName({ type, map }: protobuf.Field, home: string): string {
  // Older releases write the names of other packages without the leading dot.
  const absolute = type.includes('.') ? type.replace(/^\.?/, '.') : type;
  if (map) {
    return `map<string,${absolute}>`;
  }
  if (SCALARS.has(type)) {
    return type;
  }
  return absolute.startsWith('.') ? absolute.slice(1) : `${home}.${type}`;
}

/** Struct name → protobuf field number → its JSON tag and whether it is a pointer. gofmt puts each field on one line. */
function parseStructs(go: string): ReadonlyMap<string, ReadonlyMap<number, GoField>> {
  const structs = new Map<string, Map<number, GoField>>();
  for (const [, name = '', body = ''] of go.matchAll(/^type (\w+) struct \{$([\s\S]*?)^\}/gm)) {
    const fields = new Map<number, GoField>();
    for (const [, declaration = '', tags = ''] of body.matchAll(/^\t([^/`\n]+)`([^`\n]*)`/gm)) {
      const number = /\bprotobuf:"\w+,(\d+)/.exec(tags)?.[1];
      if (number === undefined) {
        continue;
      }
      const [json = '', ...options] = /\bjson:"([^"]*)"/.exec(tags)?.[1]?.split(',') ?? [];
      const words = declaration.trim().split(/\s+/);
      fields.set(Number(number), {
        ...(json !== '' && { json }),
        ...(options.includes('omitempty') && { omitempty: 1 }),
        ...(options.includes('omitzero') && { omitzero: 1 }),
        ...(words.at(-1)?.startsWith('*') && { pointer: 1 }),
        ...(words.length === 1 && json === '' && tags.includes('json:') && { inline: 1 }),
      });
    }
    structs.set(name, fields);
  }
  return structs;
}
