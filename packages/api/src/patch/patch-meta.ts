import type { Field, ObjectNode, SchemaNode } from '../schema/nodes.ts';
import type { MergeField, PatchMeta } from './strategic-merge.ts';

const cache = new WeakMap<ObjectNode, PatchMeta>();

/** A kind's patch strategies and merge keys, derived from its schema. */
export function patchMeta(node: ObjectNode): PatchMeta {
  return cache.get(node) ?? cacheMeta(node);
}

/** Fields are resolved on first use, because schemas can be recursive. */
function cacheMeta(node: ObjectNode): PatchMeta {
  const fields = new Map<string, MergeField>();
  const meta: PatchMeta = {
    field(name) {
      const field = node.fields.get(name);
      if (field !== undefined && !fields.has(name)) {
        fields.set(name, mergeField(field));
      }
      return fields.get(name);
    },
  };
  cache.set(node, meta);
  return meta;
}

function mergeField(field: Field): MergeField {
  return {
    meta: nestedMeta(field.node),
    mergeKey: field.patchMergeKey,
    merge: field.patchStrategy.includes('merge'),
    replace: field.patchStrategy.includes('replace'),
    retainKeys: field.patchStrategy.includes('retainKeys'),
    isNullIfEmpty: field.writesNull === true,
  };
}

function nestedMeta(node: SchemaNode): PatchMeta | undefined {
  switch (node.type) {
    case 'object':
      return patchMeta(node);
    case 'array':
      return nestedMeta(node.items);
    case 'map':
      return withoutFields(() => 'merging an object in json but data type is not struct, instead is: map');
    case 'any': {
      const struct = node.definition?.split('.').at(-1) ?? 'RawExtension';
      return withoutFields((name) => `unable to find api field in struct ${struct} for the json field "${name}"`);
    }
    case 'string':
    case 'bytes':
    case 'integer':
    case 'number':
    case 'boolean':
    case 'intOrString':
    case 'quantity':
    case 'time':
    case 'microTime':
      return undefined;
  }
}

/** Upstream looks strategies up in Go's structs, so it can merge only the top level of a map or of free-form JSON. */
function withoutFields(refusal: (name: string) => string): PatchMeta {
  return { field: () => undefined, refusal };
}
