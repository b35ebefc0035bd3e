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
      if (field !== undefined && !fields.has(name)) fields.set(name, mergeField(field));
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
  };
}

function nestedMeta(node: SchemaNode): PatchMeta | undefined {
  switch (node.type) {
    case 'object':
      return patchMeta(node);
    case 'array':
      return nestedMeta(node.items);
    case 'map': {
      const values = nestedMeta(node.values);
      return values === undefined
        ? undefined
        : { field: () => ({ meta: values, mergeKey: undefined, merge: false, replace: false, retainKeys: false }) };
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
    case 'any':
      return undefined;
  }
}
