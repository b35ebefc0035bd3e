import { type ApiObject, jsonKind, quote } from '@wherry/api';
import { readYaml } from '@wherry/client';
import { jsonSyntaxProblem } from '@wherry/formats';
import { yamlOf } from '../codecs/indented.ts';
import { decodeProtobuf } from '../codecs/protobuf/decode.ts';
import { encodeObject, MAGIC } from '../codecs/protobuf/encode.ts';
import { parseWithEntries } from '../managedfields/entries-json.ts';
import { FieldsV1 } from '../managedfields/fields-v1.ts';

/** The values of --storage-media-type. */
export const storageMediaTypes = [
  'application/json',
  'application/vnd.kubernetes.protobuf',
  'application/yaml',
] as const;
export type StorageMediaType = (typeof storageMediaTypes)[number];

/** The value to store for an object that has its kind and no resourceVersion. */
export function writeStored(object: object, mediaType: StorageMediaType = 'application/json'): Buffer {
  switch (mediaType) {
    case 'application/json':
      return Buffer.from(JSON.stringify(object));
    case 'application/vnd.kubernetes.protobuf':
      return encodeObject(object);
    case 'application/yaml':
      return Buffer.from(yamlOf(object));
  }
}

export interface StoredObject {
  readonly mediaType: StorageMediaType;
  /** The value as JSON. It is set only if JSON is the stored media type. */
  readonly json?: Buffer;
  readonly object: ApiObject;
}

/**
 * Decodes a stored value of any media type, since the server that wrote it may have had another one.
 * @throws Error if it is no object
 */
export function readStored(value: Buffer): StoredObject {
  if (value.subarray(0, MAGIC.length).equals(MAGIC)) {
    return { mediaType: 'application/vnd.kubernetes.protobuf', object: decodeProtobuf(value) as ApiObject };
  }
  const text = value.toString();
  if (/^\w+:\s/.test(text)) {
    return { mediaType: 'application/yaml', object: parseStoredYaml(text) };
  }
  const object = parseStored(text);
  // In a watch, a line break ends an event.
  const json = text.includes('\n') ? Buffer.from(text.replaceAll('\n', '')) : value;
  return { mediaType: 'application/json', json, object };
}

function parseStoredYaml(text: string): ApiObject {
  try {
    return readYaml(text).value as ApiObject;
  } catch {
    // The parser's own error quotes the text, which may be a Secret's.
    throw new Error('error converting YAML to JSON');
  }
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
  if (jsonKind(object) !== 'object') {
    throw new Error(`it is a JSON ${jsonKind(object)}, not an object`);
  }
  return object;
}

/**
 * Field sets are left as text and sent to clients as they are, so nothing else would notice their damage.
 * @throws SyntaxError
 */
function checkFieldSets(object: ApiObject | null): void {
  const entries = object?.metadata?.managedFields;
  if (!Array.isArray(entries)) {
    return;
  }
  for (const entry of entries) {
    if (entry?.fieldsV1 instanceof FieldsV1) {
      JSON.parse(entry.fieldsV1.text);
    }
  }
}

/**
 * Clients would take such an object for the one that it names.
 * @throws Error if the object is not the one that its key names
 */
export function checkIdentity({ metadata }: ApiObject, path: string, isNamespaced: boolean): void {
  const parts = isNamespaced ? [metadata?.namespace, metadata?.name] : [metadata?.name];
  const named = parts.join('/');
  if (named !== path || !parts.every(Boolean)) {
    throw new Error(`its metadata names ${quote(named)}, not ${quote(path)}`);
  }
}
