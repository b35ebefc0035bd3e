// Conversion strategy Webhook. Each entry is converted once per version, and the result lives as long as the entry.

import type { ApiObject } from '@wherry/api';
import type { JsonObject } from '@wherry/formats';
import { type CoercionMode, SchemaCoercer, type StructuralSchema } from '@wherry/kinds';
import type { Encoding } from '../../cache/encoding.ts';
import type { Entry } from '../../cache/entry.ts';
import type { CustomConverter } from '../../resources/served-kind.ts';
import type { Convert } from './conversion-webhook.ts';

/** Objects per ConversionReview. */
const OBJECTS_PER_REVIEW = 200;

export interface CodedVersion {
  readonly encoding: Encoding;
  readonly structure: StructuralSchema;
}

export function webhookConverter(served: CodedVersion, storage: CodedVersion, convert: Convert): CustomConverter {
  const cache = new WeakMap<Entry, ApiObject>();
  const inFlight = new WeakMap<Entry, Promise<void>>();
  const isStoredInVersion = ({ bytes }: Entry): boolean => {
    const { prefix } = served.encoding;
    return bytes.compare(prefix, 0, prefix.length, 0, prefix.length) === 0;
  };
  const convertBatch = async (entries: readonly Entry[]): Promise<void> => {
    const stored = entries.map((entry) => entry.object());
    const objects = await inVersion(served, stored, convert);
    for (const [index, entry] of entries.entries()) {
      cache.set(entry, objects[index] as ApiObject);
    }
  };
  return {
    prepare: (entries) => {
      const waiting = new Set<Promise<void>>();
      const unconverted: Entry[] = [];
      for (const entry of entries) {
        if (isStoredInVersion(entry) || cache.has(entry)) {
          continue;
        }
        const pending = inFlight.get(entry);
        if (pending === undefined) {
          unconverted.push(entry);
        } else {
          waiting.add(pending);
        }
      }
      for (let start = 0; start < unconverted.length; start += OBJECTS_PER_REVIEW) {
        const batch = unconverted.slice(start, start + OBJECTS_PER_REVIEW);
        const conversion = convertBatch(batch).finally(() => {
          for (const entry of batch) {
            inFlight.delete(entry);
          }
        });
        for (const entry of batch) {
          inFlight.set(entry, conversion);
        }
        waiting.add(conversion);
      }
      return waiting.size === 0 ? undefined : Promise.all(waiting).then(() => undefined);
    },
    isStoredInVersion,
    read: (entry) => {
      const object = isStoredInVersion(entry) ? entry.object() : cache.get(entry);
      if (object === undefined) {
        throw new Error(`${entry.key} was read before its conversion finished`);
      }
      return object;
    },
    fromStored: (object) => convertOne(served, object, convert),
    // Stored objects carry the defaults of the storage version.
    toStored: (object) => convertOne(storage, object, convert, 'prune and default'),
  };
}

async function convertOne(
  version: CodedVersion,
  object: ApiObject,
  convert: Convert,
  mode?: CoercionMode,
): Promise<ApiObject> {
  if (object.apiVersion === version.encoding.apiVersion) {
    return object;
  }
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
