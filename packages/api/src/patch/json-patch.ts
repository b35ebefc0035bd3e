// Follows gopkg.in/evanphx/json-patch.v4, upstream's library, where that departs from RFC 6902.
import { isList, isObject, type Json, jsonEqual, privateCopy, setOwn } from '@wherry/formats';
import { isNestedTooDeeply, NESTING_MAX } from './nesting.ts';
import { PatchError } from './patch-error.ts';

/** Upstream rejects longer patches with 413. */
export const JSON_PATCH_OPERATIONS_MAX = 10_000;
/** Upstream's limit on the bytes that `copy` operations add, since each can double the document. */
const COPIED_BYTES_MAX = 3 * 1024 * 1024;
/** Limit on the list items that the insertions and removals of one patch shift. */
const SHIFTED_ITEMS_MAX = 200_000_000;

/** A `test` operation did not match. */
export class FailedTest extends PatchError {
  constructor(path: string) {
    super('unprocessable', `testing value ${path} failed: test failed`);
  }
}

interface Operation {
  readonly op: string;
  readonly path: readonly string[];
  readonly text: string;
  readonly from?: readonly string[];
  readonly value?: Json;
}

/**
 * Applies a JSON patch (RFC 6902) without mutating the document.
 * @throws {PatchError} 'malformed' for an invalid patch, 'unprocessable' when it does not apply to the document
 */
export function applyJsonPatch(document: Json, patch: Json): Json {
  if (!isList(patch)) {
    throw new PatchError('malformed', 'json: cannot unmarshal object into Go value of type jsonpatch.Patch');
  }
  if (patch.length > JSON_PATCH_OPERATIONS_MAX) {
    throw new PatchError(
      'tooLarge',
      `The allowed maximum operations in a JSON patch is ${JSON_PATCH_OPERATIONS_MAX}, got ${patch.length}`,
    );
  }
  checkNesting(patch);
  const draft = new Draft(document);
  for (const item of patch) {
    draft.apply(parseOperation(item));
  }
  checkNesting(draft.root);
  return draft.root;
}

function checkNesting(value: Json): void {
  if (isNestedTooDeeply(value)) {
    throw new PatchError('malformed', `the patched object is nested deeper than ${NESTING_MAX} levels`);
  }
}

const operationFields = new Set(['op', 'path', 'from', 'value']);

/** Strict decoding errors for unknown fields of operations: `unknown field "[0].foo"`. */
export function unknownOperationFields(patch: Json): readonly string[] {
  return (isList(patch) ? patch : []).flatMap((item, index) =>
    Object.keys(isObject(item) ? item : {})
      .filter((field) => !operationFields.has(field))
      .map((field) => `unknown field "[${index}].${field}"`),
  );
}

function parseOperation(item: Json): Operation {
  if (!isObject(item) || typeof item['op'] !== 'string') {
    throw new PatchError('unprocessable', 'Unexpected kind: a JSON patch operation needs an "op"');
  }
  const op = item['op'];
  const path = item['path'];
  if (typeof path !== 'string') {
    throw new PatchError('unprocessable', `operation ${op} missing path`);
  }
  const needsFrom = op === 'move' || op === 'copy';
  const from = item['from'];
  if (needsFrom && typeof from !== 'string') {
    throw new PatchError('unprocessable', `operation ${op} missing from`);
  }
  const value = item['value'];
  return {
    op,
    text: path,
    path: parsePointer(path),
    ...(needsFrom ? { from: parsePointer(String(from)) } : {}),
    ...(value === undefined ? {} : { value }),
  };
}

function parsePointer(pointer: string): readonly string[] {
  if (pointer === '') {
    return [];
  }
  if (!pointer.startsWith('/')) {
    throw new PatchError('unprocessable', `invalid JSON pointer "${pointer}": it must start with "/"`);
  }
  return pointer
    .slice(1)
    .split('/')
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
}

type Container = Json[] | Record<string, Json>;

/** A copy-on-write document: each list or object is copied once, on its first change. */
class Draft {
  root: Json;
  readonly #copies = new Set<Json>();
  #copiedBytes = 0;
  #shiftedItems = 0;

  constructor(root: Json) {
    this.root = root;
  }

  apply({ op, path, text, from = [], value = null }: Operation): void {
    if (op === 'add' || op === 'replace') {
      this.#put(op, path, value, text);
    } else if (op === 'remove') {
      this.#remove(path, text);
    } else if (op === 'move') {
      const moved = find(this.root, from, op, text);
      this.#remove(from, text);
      this.#put('add', path, moved, text);
    } else if (op === 'copy') {
      this.#put('add', path, this.#copyOf(find(this.root, from, op, text)), text);
    } else if (op !== 'test') {
      throw new PatchError('unprocessable', `Unexpected kind: ${op}`);
    } else if (!jsonEqual(find(this.root, path, op, text), value)) {
      throw new FailedTest(text);
    }
  }

  /** As upstream, `replace` also sets a missing member, which many webhooks rely on. */
  #put(op: 'add' | 'replace', path: readonly string[], value: Json, text: string): void {
    const name = path.at(-1);
    if (name === undefined) {
      this.root = value;
      return;
    }
    const parent = this.#parentOf(path, op, text);
    if (!Array.isArray(parent)) {
      setOwn(parent, name, value);
    } else if (op === 'replace') {
      parent[listIndex(name, parent.length, text)] = value;
    } else {
      const index = name === '-' ? parent.length : listIndex(name, parent.length + 1, text);
      this.#splice(parent, index, 0, value);
    }
  }

  #remove(path: readonly string[], text: string): void {
    const name = path.at(-1);
    if (name === undefined) {
      this.root = null;
      return;
    }
    const parent = this.#parentOf(path, 'remove', text);
    if (Array.isArray(parent)) {
      this.#splice(parent, listIndex(name, parent.length, text), 1);
    } else if (Object.hasOwn(parent, name)) {
      delete parent[name];
    } else {
      const reason = `Unable to remove nonexistent key: ${name}: missing value`;
      throw new PatchError('unprocessable', `error in remove for path: '${text}': ${reason}`);
    }
  }

  #splice(list: Json[], index: number, removed: number, ...added: Json[]): void {
    this.#shiftedItems += list.length - index;
    if (this.#shiftedItems > SHIFTED_ITEMS_MAX) {
      throw new PatchError('tooLarge', `A JSON patch may move at most ${SHIFTED_ITEMS_MAX} items within lists`);
    }
    list.splice(index, removed, ...added);
  }

  #copyOf(value: Json): Json {
    checkNesting(value);
    this.#copiedBytes += Buffer.byteLength(JSON.stringify(value));
    if (this.#copiedBytes > COPIED_BYTES_MAX) {
      const reason = `the accumulated size increase of copy is ${this.#copiedBytes}, exceeding the limit ${COPIED_BYTES_MAX}`;
      throw new PatchError('unprocessable', `Unable to complete the copy, ${reason}`);
    }
    return privateCopy(value);
  }

  /** The writable container of the path's last segment. */
  #parentOf(path: readonly string[], op: string, text: string): Container {
    const writable = (node: Json | undefined): Container => {
      if (!isList(node) && !isObject(node)) {
        const pathText = op === 'replace' ? text : `"${text}"`;
        throw new PatchError(
          'unprocessable',
          `${op} operation does not apply: doc is missing path: ${pathText}: missing value`,
        );
      }
      if (this.#copies.has(node)) {
        return node as Container;
      }
      const copy = isList(node) ? [...node] : { ...node };
      this.#copies.add(copy);
      return copy;
    };
    let parent = writable(this.root);
    this.root = parent;
    for (const name of path.slice(0, -1)) {
      const key = Array.isArray(parent) ? String(listIndex(name, parent.length, text)) : name;
      const child = writable(childOf(parent, key));
      setOwn(parent as Record<string, Json>, key, child);
      parent = child;
    }
    return parent;
  }
}

function childOf(node: Json | undefined, name: string): Json | undefined {
  if (isList(node)) {
    return node[indexOf(name, node.length)];
  }
  return isObject(node) && Object.hasOwn(node, name) ? node[name] : undefined;
}

function lookup(document: Json, path: readonly string[]): Json | undefined {
  return path.reduce<Json | undefined>(childOf, document);
}

/** As upstream, `copy` and `test` treat a missing member of an existing object as null. */
function find(document: Json, path: readonly string[], operation: string, text: string): Json {
  const value = lookup(document, path);
  if (value === undefined && operation !== 'move' && isObject(lookup(document, path.slice(0, -1)))) {
    return null;
  }
  if (value === undefined) {
    throw new PatchError(
      'unprocessable',
      `${operation} operation does not apply: doc is missing key: ${text}: missing value`,
    );
  }
  return value;
}

/** As upstream, allows leading zeros and counts negative indexes from the end. -1 if out of range. */
function indexOf(name: string, length: number): number {
  const parsed = /^[+-]?\d+$/.test(name) ? Number(name) : Number.NaN;
  const index = parsed < 0 ? parsed + length : parsed;
  return index >= 0 && index < length ? index : -1;
}

function listIndex(name: string, length: number, text: string): number {
  const index = indexOf(name, length);
  if (index < 0) {
    throw new PatchError('unprocessable', `Unable to access invalid index: ${text}: invalid index referenced`);
  }
  return index;
}
