// Parses the generated schema table. Each definition is parsed on first use.
import { everyGroupVersion, factsText } from '../generated/facts.ts';
import type { AnyNode, DefinitionFacts, Field, ObjectNode, SchemaNode } from './nodes.ts';

const scalars: Readonly<Record<string, SchemaNode>> = {
  s: { type: 'string' },
  i: { type: 'integer', format: 'int32' },
  l: { type: 'integer', format: 'int64' },
  n: { type: 'number' },
  b: { type: 'boolean' },
  y: { type: 'bytes' },
  q: { type: 'quantity' },
  t: { type: 'time' },
  m: { type: 'microTime' },
  x: { type: 'intOrString' },
};

const EXTENSIONS = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.';
const anyDefinitions: Readonly<Record<string, string>> = {
  o: 'io.k8s.apimachinery.pkg.runtime.RawExtension',
  f: 'io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1',
  p: 'io.k8s.apimachinery.pkg.apis.meta.v1.Patch',
  '*': `${EXTENSIONS}JSON`,
  A: `${EXTENSIONS}JSONSchemaPropsOrArray`,
  B: `${EXTENSIONS}JSONSchemaPropsOrBool`,
  S: `${EXTENSIONS}JSONSchemaPropsOrStringArray`,
};

interface GoPackage {
  readonly package: string;
  readonly group: string;
  readonly version: string;
}

/** The line of each definition in the table. Built on first use. */
interface Index {
  readonly lines: readonly string[];
  readonly packages: readonly GoPackage[];
  readonly byName: ReadonlyMap<string, number>;
  readonly byKind: ReadonlyMap<string, number>;
}

let built: Index | undefined;
const definitions = new Map<number, DefinitionFacts>();

function index(): Index {
  built ??= buildIndex();
  return built;
}

function buildIndex(): Index {
  const lines = factsText.split('\n');
  const packages: GoPackage[] = [];
  const byName = new Map<string, number>();
  const byKind = new Map<string, number>();
  let goPackage: GoPackage = { package: '', group: '', version: '' };
  lines.forEach((line, number) => {
    if (line.startsWith('=')) {
      const [name = '', group = '', version = ''] = line.slice(1).split(' ');
      goPackage = { package: name, group: group === '-' ? '' : group, version: version === '-' ? '' : version };
    } else {
      const name = /^\w+/.exec(line)?.[0] ?? '';
      byName.set(`${goPackage.package}.${name}`, number);
      if (line.charAt(name.length) === '@') {
        byKind.set(kindKey(goPackage.group, goPackage.version, name), number);
      }
    }
    packages.push(goPackage);
  });
  return { lines, packages, byName, byKind };
}

function kindKey(group: string, version: string, kind: string): string {
  return `${group}/${version}/${kind}`;
}

function definitionAt(number: number): DefinitionFacts {
  const known = definitions.get(number);
  if (known !== undefined) {
    return known;
  }
  const { lines, packages } = index();
  const line = lines[number];
  const goPackage = packages[number];
  const head = /^(\w+)(@\*?)?(?:~(.))?(?: a(\w+))?/.exec(line ?? '');
  if (line === undefined || goPackage === undefined || head === null) {
    throw new Error(`No definition on line ${number} of the facts`);
  }
  const [text, short = '', mark, scalar, mapType] = head;
  const name = `${goPackage.package}.${short}`;
  const node = scalar === undefined ? new LazyObjectNode(name, line.slice(text.length), mapType) : nodeOf(scalar);
  const facts: DefinitionFacts = {
    name,
    node,
    everywhere: mark === '@*',
    ...(mark === undefined ? {} : { kind: { group: goPackage.group, version: goPackage.version, kind: short } }),
  };
  definitions.set(number, facts);
  return facts;
}

/** A class, because V8 keeps the properties of a literal with getters in a slow dictionary. */
class LazyObjectNode implements ObjectNode {
  readonly type = 'object';
  readonly definition: string;
  declare readonly mapType?: 'atomic' | 'granular';
  readonly #fieldsText: string;
  #fields: ReadonlyMap<string, Field> | undefined;
  #alwaysWritten: readonly Field[] | undefined;

  constructor(definition: string, fieldsText: string, mapType: string | undefined) {
    this.definition = definition;
    this.#fieldsText = fieldsText;
    if (mapType !== undefined) {
      this.mapType = mapType === 'atomic' ? 'atomic' : 'granular';
    }
  }

  get fields(): ReadonlyMap<string, Field> {
    this.#fields ??= new Map(this.#fieldsText.split('|').slice(1).map(parseField));
    return this.#fields;
  }

  get alwaysWritten(): readonly Field[] {
    this.#alwaysWritten ??= [...this.fields.values()].filter(isAlwaysWritten);
    return this.#alwaysWritten;
  }
}

/** Go writes null for an unset list and reads it as empty. Other values that it writes as null are left out. */
function isAlwaysWritten({ always, written, name, node }: Field): boolean {
  // A CertificateSigningRequest is never stored without its `request`, and its readers rely on a string.
  const isNullWhenEmpty =
    node.type === 'time' ||
    node.type === 'microTime' ||
    node.type === 'any' ||
    (node.type === 'bytes' && name !== 'request');
  return always || (written && !isNullWhenEmpty);
}

const nullWhenUnset: ReadonlySet<SchemaNode['type']> = new Set(['time', 'microTime', 'array']);

function parseField(text: string): [string, Field] {
  const [label = '', type = '', ...options] = text.split(' ');
  const required = label.endsWith('!');
  const name = required ? label.slice(0, -1) : label;
  const option = (letter: string): string | undefined => options.find((text) => text.startsWith(letter))?.slice(1);
  const listType = option('l');
  const mapType = option('a');
  const patchMergeKey = option('m');
  const defaultText = option('d');
  const embeddedIn = option('g');
  const node = nodeOf(type);
  const field: Field = {
    name,
    node,
    required,
    enum: option('e')?.split(',') ?? [],
    listMapKeys: option('k')?.split(',') ?? [],
    patchStrategy: option('s')?.split(',') ?? [],
    always: option('z') !== undefined,
    written: option('w') !== undefined,
    omitsZero: option('o') !== undefined,
    writesNull: option('n') !== undefined || (option('w') !== undefined && nullWhenUnset.has(node.type)),
    ...(listType === 'atomic' || listType === 'set' || listType === 'map' ? { listType } : {}),
    ...(mapType === 'atomic' || mapType === 'granular' ? { mapType } : {}),
    ...(embeddedIn === undefined ? {} : { embeddedIn }),
    ...(patchMergeKey === undefined ? {} : { patchMergeKey }),
    ...(defaultText === undefined ? {} : { default: node.type === 'integer' ? Number(defaultText) : defaultText }),
  };
  return [name, field];
}

function nodeOf(code: string): SchemaNode {
  if (code.startsWith('[]')) {
    return { type: 'array', items: nodeOf(code.slice(2)) };
  }
  if (code.startsWith('{}')) {
    return { type: 'map', values: nodeOf(code.slice(2)) };
  }
  if (code.startsWith('#')) {
    return definitionAt(Number(code.slice(1))).node;
  }
  const scalar = scalars[code];
  if (scalar !== undefined) {
    return scalar;
  }
  const definition = anyDefinitions[code];
  if (definition === undefined) {
    throw new Error(`Unknown type code ${code} in the facts`);
  }
  return { type: 'any', definition } satisfies AnyNode;
}

/** The schemas of the built-in kinds and their definitions. Results are shared and immutable. */
export const facts = {
  /** The schema of a kind; undefined if it is not built in. */
  ofKind(group: string, version: string, kind: string): ObjectNode | undefined {
    const number = index().byKind.get(kindKey(group, version, kind)) ?? index().byKind.get(kindKey('', 'v1', kind));
    if (number === undefined) {
      return undefined;
    }
    const found = definitionAt(number);
    const matches = found.everywhere || (found.kind?.group === group && found.kind.version === version);
    return matches && found.node.type === 'object' ? found.node : undefined;
  },

  /** A definition by its full name, such as `io.k8s.api.core.v1.PodSpec`. */
  definition(name: string): DefinitionFacts | undefined {
    const number = index().byName.get(name);
    return number === undefined ? undefined : definitionAt(number);
  },

  /** Full names of all definitions. */
  definitionNames(): Iterable<string> {
    return index().byName.keys();
  },

  /** The group versions in which the common kinds (DeleteOptions, WatchEvent) are registered. */
  everyGroupVersion(): readonly { readonly group: string; readonly version: string }[] {
    return everyGroupVersion.split(' ').map((text) => {
      const [group = '', version = ''] = text.split('/');
      return { group, version };
    });
  },
} as const;
