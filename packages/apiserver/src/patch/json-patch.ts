import { isList, isObject, type Json, jsonEqual, privateCopy, setOwn } from '@wherry/formats';
import { isNestedTooDeeply, NESTING_MAX } from './nesting.ts';
import { PatchError } from './patch-error.ts';

/** Upstream refuses longer patches with 413. */
export const JSON_PATCH_OPERATIONS_MAX = 10_000;
/** What the `copy` operations of one patch may add, as upstream: each can double the document. */
const COPIED_BYTES_MAX = 3 * 1024 * 1024;
/** List items that the insertions and removals of one patch may move. */
const SHIFTED_ITEMS_MAX = 200_000_000;

/** An operation `test` found something else. */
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
 * JSON patch (RFC 6902).
 * @throws {PatchError} 'malformed' when the patch is no patch, 'unprocessable' when it does not fit the document.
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

/** Fields that no operation has, as upstream names them: `unknown field "[0].foo"`. */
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

/** A document while it is patched. Each list or object is copied once, when it is first changed. */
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
    } else if (!jsonEqual(lookup(this.root, path) ?? null, value)) {
      throw new FailedTest(text);
    }
  }

  /** Upstream also "replaces" members that are not there: many a webhook counts on it. */
  #put(op: 'add' | 'replace', path: readonly string[], value: Json, text: string): void {
    const name = path.at(-1);
    if (name === undefined) {
      this.root = value;
      return;
    }
    const parent = this.#parentOf(path, op, text);
    if (!Array.isArray(parent)) setOwn(parent, name, value);
    else if (op === 'replace') parent[listIndex(name, parent.length, text)] = value;
    else this.#splice(parent, name === '-' ? parent.length : listIndex(name, parent.length + 1, text), 0, value);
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
      const why = `Unable to remove nonexistent key: ${name}: missing value`;
      throw new PatchError('unprocessable', `error in remove for path: '${text}': ${why}`);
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
      const why = `the accumulated size increase of copy is ${this.#copiedBytes}, exceeding the limit ${COPIED_BYTES_MAX}`;
      throw new PatchError('unprocessable', `Unable to complete the copy, ${why}`);
    }
    return privateCopy(value);
  }

  /** What holds the end of a path, ready to be changed. */
  #parentOf(path: readonly string[], op: string, text: string): Container {
    const own = (node: Json | undefined): Container => {
      if (!isList(node) && !isObject(node)) {
        const shown = op === 'replace' ? text : `"${text}"`;
        throw new PatchError(
          'unprocessable',
          `${op} operation does not apply: doc is missing path: ${shown}: missing value`,
        );
      }
      if (this.#copies.has(node)) return node as Container;
      const copy = isList(node) ? [...node] : { ...node };
      this.#copies.add(copy);
      return copy;
    };
    let parent = own(this.root);
    this.root = parent;
    for (const name of path.slice(0, -1)) {
      const key = Array.isArray(parent) ? String(listIndex(name, parent.length, text)) : name;
      const child = own(childOf(parent, key));
      setOwn(parent as Record<string, Json>, key, child);
      parent = child;
    }
    return parent;
  }
}

function childOf(node: Json | undefined, name: string): Json | undefined {
  if (isList(node)) return node[indexOf(name, node.length)];
  return isObject(node) && Object.hasOwn(node, name) ? node[name] : undefined;
}

function lookup(document: Json, path: readonly string[]): Json | undefined {
  return path.reduce<Json | undefined>(childOf, document);
}

/** A member that is not there counts as null, as upstream, where its parent is there. */
function find(document: Json, path: readonly string[], operation: string, text: string): Json {
  const value = lookup(document, path);
  if (value === undefined && operation === 'copy' && isObject(lookup(document, path.slice(0, -1)))) {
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

/** As upstream's library reads it: with leading zeros, and from the end if negative. -1: none below `length`. */
function indexOf(name: string, length: number): number {
  const given = /^[+-]?\d+$/.test(name) ? Number(name) : Number.NaN;
  const index = given < 0 ? given + length : given;
  return index >= 0 && index < length ? index : -1;
}

function listIndex(name: string, length: number, text: string): number {
  const index = indexOf(name, length);
  if (index < 0) {
    throw new PatchError('unprocessable', `Unable to access invalid index: ${text}: invalid index referenced`);
  }
  return index;
}
