// Drops the fields of the features that the API server does not have, by the table of gates.
// Upstream: the dropDisabledFields of each strategy, such as that in pkg/api/pod/util.go.
import type { ApiObject, ObjectNode, SchemaNode } from '@wherry/api';
import { type Gated, type GateName, gateNames, gateTable, hasFeature, isObject } from '@wherry/formats';

/** Stands for each element of a list, and for each value of a map. */
const EACH = '*';

type Path = readonly string[];

/** Upstream also removes these objects if the dropped field was their only one. */
const removedIfEmptied: ReadonlySet<string> = new Set(['lifecycle']);

export class GatedFields {
  /** The keys are the values of `Definition.field`. */
  readonly #disabled = new Map<string, GateName>();
  readonly #pathsOfKinds = new Map<ObjectNode, ReadonlyMap<GateName, readonly Path[]>>();

  constructor(gated: Gated) {
    for (const name of gateNames().filter((each) => !hasFeature('kube-apiserver', gated, each))) {
      for (const field of gateTable[name].fields ?? []) {
        this.#disabled.set(field, name);
      }
    }
  }

  /**
   * An object that is stored with any field of a feature keeps all of them, so that switching a gate off loses nothing.
   * @param node the schema of a built-in kind, in the version that is stored
   * @returns `next` itself if it has none of the fields
   */
  drop<T extends ApiObject>(node: ObjectNode, next: T, old: T | undefined): T {
    let kept: unknown = next;
    for (const paths of this.#pathsIn(node).values()) {
      const used = paths.filter((path) => has(next, path, 0));
      if (used.length > 0 && !paths.some((path) => has(old, path, 0))) {
        kept = used.reduce(without, kept);
      }
    }
    return kept as T;
  }

  #pathsIn(kind: ObjectNode): ReadonlyMap<GateName, readonly Path[]> {
    const known = this.#pathsOfKinds.get(kind);
    if (known !== undefined) {
      return known;
    }
    const found = new Map<GateName, Path[]>();
    // `outer` ends the search in a definition that contains itself, as the schema of a CustomResourceDefinition does.
    const search = (node: SchemaNode, path: Path, outer: readonly SchemaNode[]): void => {
      if (node.type === 'array' || node.type === 'map') {
        search(node.type === 'array' ? node.items : node.values, [...path, EACH], outer);
      } else if (node.type === 'object' && !outer.includes(node)) {
        const definition = node.definition.slice(node.definition.lastIndexOf('.') + 1);
        // Upstream leaves the status of a StatefulSet's claim templates as it is.
        if (definition === 'PersistentVolumeClaimStatus' && path.length > 1) {
          return;
        }
        for (const field of node.fields.values()) {
          const gate = this.#disabled.get(`${definition}.${field.name}`);
          if (gate === undefined) {
            search(field.node, [...path, field.name], [...outer, node]);
          } else {
            found.set(gate, [...(found.get(gate) ?? []), [...path, field.name]]);
          }
        }
      }
    };
    search(kind, [], []);
    this.#pathsOfKinds.set(kind, found);
    return found;
  }
}

function has(value: unknown, path: Path, depth: number): boolean {
  const step = path[depth];
  if (step === undefined) {
    return value !== undefined;
  }
  if (step === EACH && Array.isArray(value)) {
    return value.some((element) => has(element, path, depth + 1));
  }
  if (!isObject(value)) {
    return false;
  }
  if (step === EACH) {
    return Object.values(value).some((element) => has(element, path, depth + 1));
  }
  return has(value[step], path, depth + 1);
}

/** Copies only the objects and lists that contain the field. */
function without(value: unknown, path: Path): unknown {
  const [step, ...rest] = path;
  if (step === undefined) {
    return undefined;
  }
  if (!has(value, path, 0)) {
    return value;
  }
  if (Array.isArray(value)) {
    return value.map((element) => without(element, rest));
  }
  const entries = Object.entries(value as object).flatMap(([key, inner]) => {
    if (step !== EACH && key !== step) {
      return [[key, inner]];
    }
    const kept = without(inner, rest);
    const isEmptied = removedIfEmptied.has(step) && isObject(kept) && Object.keys(kept).length === 0;
    return kept === undefined || isEmptied ? [] : [[key, kept]];
  });
  return Object.fromEntries(entries);
}
