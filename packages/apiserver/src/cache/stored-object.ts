import { type ApiObject, jsonKind, quote } from '@wherry/api';
import { goEscaped, jsonSyntaxProblem } from '@wherry/formats';
import { decodeProtobuf } from '../codecs/protobuf/decode.ts';
import { MAGIC } from '../codecs/protobuf/encode.ts';
import { parseWithEntries } from '../managedfields/entries-json.ts';
import { FieldsV1 } from '../managedfields/fields-v1.ts';

export interface StoredObject {
  readonly json: Buffer;
  readonly object: ApiObject;
}

/**
 * Decodes a stored value. Wherry writes JSON, but kube-apiserver writes built-in kinds as protobuf and may have served
 * the cluster before.
 * @throws Error if it is neither an object in JSON nor one in protobuf
 */
export function readStored(value: Buffer): StoredObject {
  if (value.subarray(0, MAGIC.length).equals(MAGIC)) {
    const object = decodeProtobuf(value) as ApiObject;
    return { json: Buffer.from(goEscaped(JSON.stringify(object))), object };
  }
  const text = value.toString();
  const object = parseStored(text);
  // In a watch, a line break ends an event.
  return { json: text.includes('\n') ? Buffer.from(text.replaceAll('\n', '')) : value, object };
}

function parseStored(text: string): ApiObject {
  let object: ApiObject;
  try {
    object = parseWithEntries(text);
    checkFieldSets(object);
  } catch {
    // The parser's own error quotes the text, which may be a Secret's.
    throw new Error(`couldn't get version/kind; json parse error: ${jsonSyntaxProblem(text) ?? 'invalid JSON'}`);
  }
  if (jsonKind(object) !== 'object') throw new Error(`it is a JSON ${jsonKind(object)}, not an object`);
  return object;
}

/**
 * Field sets are left as text and sent to clients as they are, so nothing else would notice their damage.
 * @throws SyntaxError
 */
function checkFieldSets(object: ApiObject | null): void {
  const entries = object?.metadata?.managedFields;
  if (!Array.isArray(entries)) return;
  for (const entry of entries) {
    if (entry?.fieldsV1 instanceof FieldsV1) JSON.parse(entry.fieldsV1.text);
  }
}

/**
 * Clients would take such an object for the one that it names.
 * @throws Error if the object is not the one that its key names
 */
export function checkIdentity({ metadata }: ApiObject, path: string, isNamespaced: boolean): void {
  const parts = isNamespaced ? [metadata?.namespace, metadata?.name] : [metadata?.name];
  const named = parts.join('/');
  if (named !== path || !parts.every(Boolean))
    throw new Error(`its metadata names ${quote(named)}, not ${quote(path)}`);
}
