// Between the versions of a custom kind whose objects a webhook converts. What it made of an entry is kept with the entry.
import type { ApiObject } from '@wherry/api';
import type { JsonObject } from '@wherry/formats';
import type { StructuralSchema } from '@wherry/kinds';
import { type CoercionMode, SchemaCoercer } from '@wherry/kinds';
import type { Encoding } from '../../cache/encoding.ts';
import type { Entry } from '../../cache/entry.ts';
import type { Recoding } from '../../resources/custom-conversion.ts';
import type { Convert } from './conversion-webhook.ts';

/** So many objects go to the webhook at once. */
const OBJECTS_PER_REVIEW = 200;

export interface CodedVersion {
  readonly encoding: Encoding;
  readonly structure: StructuralSchema;
}

export function webhookRecoding(served: CodedVersion, storage: CodedVersion, convert: Convert): Recoding {
  const known = new WeakMap<Entry, ApiObject>();
  const underway = new WeakMap<Entry, Promise<void>>();
  const isPlain = ({ bytes }: Entry): boolean => {
    const { prefix } = served.encoding;
    return bytes.compare(prefix, 0, prefix.length, 0, prefix.length) === 0;
  };
  const learn = async (entries: readonly Entry[]): Promise<void> => {
    const objects = await inVersion(
      served,
      entries.map((entry) => entry.object()),
      convert,
    );
    for (const [index, entry] of entries.entries()) known.set(entry, objects[index] as ApiObject);
  };
  return {
    prepare: (entries) => {
      const waiting = new Set<Promise<void>>();
      const unknown: Entry[] = [];
      for (const entry of entries) {
        if (isPlain(entry) || known.has(entry)) continue;
        const other = underway.get(entry);
        if (other === undefined) unknown.push(entry);
        else waiting.add(other);
      }
      for (let from = 0; from < unknown.length; from += OBJECTS_PER_REVIEW) {
        const some = unknown.slice(from, from + OBJECTS_PER_REVIEW);
        const learning = learn(some).finally(() => {
          for (const entry of some) underway.delete(entry);
        });
        for (const entry of some) underway.set(entry, learning);
        waiting.add(learning);
      }
      return waiting.size === 0 ? undefined : Promise.all(waiting).then(() => undefined);
    },
    isPlain,
    read: (entry) => {
      const object = isPlain(entry) ? entry.object() : known.get(entry);
      if (object === undefined) throw new Error(`Nobody waited for the conversion of ${entry.key}`);
      return object;
    },
    show: (object) => one(served, object, convert),
    // What is read from the store has the defaults of the stored version.
    write: (object) => one(storage, object, convert, 'prune and default'),
  };
}

async function one(
  version: CodedVersion,
  object: ApiObject,
  convert: Convert,
  mode?: CoercionMode,
): Promise<ApiObject> {
  if (object.apiVersion === version.encoding.apiVersion) return object;
  const [converted] = await inVersion(version, [object], convert, mode);
  return converted as ApiObject;
}

async function inVersion(
  { encoding, structure }: CodedVersion,
  objects: readonly ApiObject[],
  convert: Convert,
  mode: CoercionMode = 'prune',
): Promise<readonly ApiObject[]> {
  const converted = await convert(objects, encoding.apiVersion);
  return converted.map(({ metadata, ...rest }) => {
    const pruned = new SchemaCoercer(mode).root(structure, rest as JsonObject as Record<string, never>);
    return { ...pruned, ...(metadata === undefined ? {} : { metadata }) } as ApiObject;
  });
}
