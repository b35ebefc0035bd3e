import type { ApiObject } from '@wherry/api';
import { goEscaped } from '@wherry/formats';
import { decodeProtobuf } from '../codecs/protobuf/decode.ts';
import { MAGIC } from '../codecs/protobuf/encode.ts';
import { parseWithEntries } from '../managedfields/entries-json.ts';

export interface StoredObject {
  readonly json: Buffer;
  readonly object: ApiObject;
}

/**
 * Decodes a stored value. Wherry writes JSON, but kube-apiserver writes built-in kinds as protobuf and may have served
 * the cluster before.
 * @throws Error that names the key
 */
export function readStored(key: string, value: Buffer): StoredObject {
  try {
    if (value.compare(MAGIC, 0, MAGIC.length, 0, MAGIC.length) !== 0) {
      return { json: value, object: parseWithEntries(value.toString()) };
    }
    const object = decodeProtobuf(value) as ApiObject;
    return { json: Buffer.from(goEscaped(JSON.stringify(object))), object };
  } catch (cause) {
    const { message } = cause as Error;
    throw new Error(`Cannot read the value of ${key}: ${message}`, { cause });
  }
}
