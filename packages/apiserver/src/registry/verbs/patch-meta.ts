import type { Field, ObjectNode, SchemaNode } from '@wherry/api';
import type { MergeField, PatchMeta } from '../../patch/strategic-merge.ts';

const cache = new WeakMap<ObjectNode, PatchMeta>();

/** A kind's patch strategies and merge keys, derived from its schema. */
export function patchMeta(node: ObjectNode): PatchMeta {
  let meta = cache.get(node);
  if (meta === undefined) {
    const fields = new Map<string, MergeField>();
    meta = {
      field(name) {
        const field = node.fields.get(name);
        if (field === undefined) {
          return undefined;
        }
        const merged = fields.get(name) ?? mergeField(field);
        fields.set(name, merged);
        return merged;
      },
    };
    cache.set(node, meta);
  }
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
    default:
      return undefined;
  }
}
