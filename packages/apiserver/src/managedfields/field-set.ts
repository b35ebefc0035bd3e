// Upstream: sigs.k8s.io/structured-merge-diff/fieldpath/set.go.
import { canonicalElement, compareElements, isKnownElement, SELF } from './path-element.ts';

/**
 * A set of fields, held directly in fieldsV1 form: an object whose keys are path elements. A node without children is a
 * member; one with children is a member if it has the key `.`. The root is never a member, so an empty root is the
 * empty set. Keys are in upstream's order. Sets are immutable and share equal subtrees.
 */
export interface FieldSet {
  readonly [element: string]: FieldSet;
}

type Draft = Record<string, FieldSet>;

/** The empty set; as a child, a member without children. */
export const leaf: FieldSet = Object.freeze({});

export function isEmpty(node: FieldSet): boolean {
  for (const _element in node) {
    return false;
  }
  return true;
}

function isMember(node: FieldSet): boolean {
  return node[SELF] !== undefined || isEmpty(node);
}

export function withSelf(node: FieldSet): FieldSet {
  return isMember(node) ? node : { [SELF]: leaf, ...node };
}

/** Builds a node from children in any order. */
export function nodeOf(children: readonly (readonly [string, FieldSet])[], member: boolean): FieldSet {
  const sorted = children.length > 1 ? [...children].sort(([left], [right]) => compareElements(left, right)) : children;
  const node: Draft = {};
  if (member && sorted.length > 0) {
    node[SELF] = leaf;
  }
  for (const [element, child] of sorted) {
    node[element] = child;
  }
  return node;
}

export function setOf(...paths: readonly (readonly string[])[]): FieldSet {
  return paths.reduce<FieldSet>((set, path) => union(set, pathSet(path)), leaf);
}

function pathSet(path: readonly string[]): FieldSet {
  return path.reduceRight<FieldSet>((node, element) => ({ [element]: node }), leaf);
}

export function has(set: FieldSet, path: readonly string[]): boolean {
  let node: FieldSet | undefined = set;
  for (const element of path) {
    node = node?.[element];
  }
  return path.length > 0 && node !== undefined && isMember(node);
}

/** The subtree under a path element; empty if there is none. */
export function below(set: FieldSet, element: string): FieldSet {
  return set[element] ?? leaf;
}

export function hasChildren(node: FieldSet): boolean {
  for (const element in node) {
    if (element !== SELF) {
      return true;
    }
  }
  return false;
}

/** Returns `left` itself if `right` adds nothing. */
export function union(left: FieldSet, right: FieldSet): FieldSet {
  if (isEmpty(left)) {
    return right;
  }
  return isEmpty(right) || left === right ? left : mergeNodes(left, right);
}

function unionNodes(left: FieldSet, right: FieldSet): FieldSet {
  if (left === right) {
    return left;
  }
  if (isEmpty(right)) {
    return withSelf(left);
  }
  return isEmpty(left) ? withSelf(right) : mergeNodes(left, right);
}

function mergeNodes(left: FieldSet, right: FieldSet): FieldSet {
  let changed: Draft | undefined;
  let added = false;
  for (const element in right) {
    const leftChild = left[element];
    const rightChild = right[element] as FieldSet;
    const merged = leftChild === undefined ? rightChild : unionNodes(leftChild, rightChild);
    if (merged !== leftChild) {
      changed ??= {};
      changed[element] = merged;
      added ||= leftChild === undefined;
    }
  }
  if (changed === undefined) {
    return left;
  }
  return added ? sorted({ ...left, ...changed }) : { ...left, ...changed };
}

function sorted(node: Draft): FieldSet {
  const ordered: Draft = {};
  for (const element of Object.keys(node).sort(compareElements)) {
    ordered[element] = node[element] as FieldSet;
  }
  return ordered;
}

/**
 * The members of `left` that are not in `right`. Removing a parent does not remove its children, nor the reverse.
 * Returns `left` itself if nothing is removed.
 */
export function difference(left: FieldSet, right: FieldSet): FieldSet {
  return subtract(left, right, false) ?? leaf;
}

/** Like `difference`, but removing a field also removes its children. */
export function recursiveDifference(left: FieldSet, right: FieldSet): FieldSet {
  return subtract(left, right, true) ?? leaf;
}

/** Undefined when no child is left. */
function subtract(left: FieldSet, right: FieldSet, recursive: boolean): FieldSet | undefined {
  let changed: Map<string, FieldSet | undefined> | undefined;
  for (const element in right) {
    const leftChild = left[element];
    if (leftChild === undefined || element === SELF) {
      continue;
    }
    const kept = subtractNodes(leftChild, right[element] as FieldSet, recursive);
    if (kept !== leftChild) {
      changed = (changed ?? new Map<string, FieldSet | undefined>()).set(element, kept);
    }
  }
  if (changed === undefined) {
    return left;
  }
  const node: Draft = {};
  let children = false;
  for (const element in left) {
    const child = changed.has(element) ? changed.get(element) : left[element];
    if (child === undefined) {
      continue;
    }
    node[element] = child;
    children ||= element !== SELF;
  }
  return children ? node : undefined;
}

function subtractNodes(left: FieldSet, right: FieldSet, recursive: boolean): FieldSet | undefined {
  const isRemoved = isMember(right);
  if (isRemoved && recursive) {
    return undefined;
  }
  if (isEmpty(left)) {
    return isRemoved ? undefined : left;
  }
  const member = left[SELF] !== undefined && !isRemoved;
  const kept = subtract(left, right, recursive);
  if (kept === undefined) {
    return member ? leaf : undefined;
  }
  if (member || kept[SELF] === undefined) {
    return kept;
  }
  const { [SELF]: _self, ...children } = kept;
  return children;
}

export function intersection(left: FieldSet, right: FieldSet): FieldSet {
  const node: Draft = {};
  for (const element in left) {
    const rightChild = right[element];
    if (rightChild === undefined || element === SELF) {
      continue;
    }
    const common = intersectNodes(left[element] as FieldSet, rightChild);
    if (common !== undefined) {
      node[element] = common;
    }
  }
  return node;
}

function intersectNodes(left: FieldSet, right: FieldSet): FieldSet | undefined {
  if (left === right) {
    return left;
  }
  const member = isMember(left) && isMember(right);
  const common = intersection(left, right);
  if (isEmpty(common)) {
    return member ? leaf : undefined;
  }
  return member ? withSelf(common) : common;
}

export function memberCount(set: FieldSet): number {
  let count = 0;
  for (const [element, child] of Object.entries(set)) {
    if (element === SELF) {
      continue;
    }
    if (isMember(child)) {
      count += 1;
    }
    count += memberCount(child);
  }
  return count;
}

/** The paths of all members, in upstream's order: a node's members before their descendants. */
export function* pathsOf(set: FieldSet, prefix: readonly string[] = []): Generator<readonly string[]> {
  for (const element in set) {
    if (element !== SELF && isMember(set[element] as FieldSet)) {
      yield [...prefix, element];
    }
  }
  for (const element in set) {
    if (element !== SELF) {
      yield* pathsOf(set[element] as FieldSet, [...prefix, element]);
    }
  }
}

/**
 * Parses and canonicalizes a client's fieldsV1.
 * @throws Error for a malformed path element
 */
export function readFieldSet(fields: unknown): FieldSet {
  if (fields === undefined || fields === null) {
    return leaf;
  }
  const { node } = readNode(fields);
  return node;
}

function readNode(value: unknown): { readonly node: FieldSet; readonly member: boolean } {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    throw new Error('fieldsV1 must consist of objects');
  }
  const children = new Map<string, FieldSet>();
  let member = false;
  for (const [element, below] of Object.entries(value)) {
    if (element === SELF) {
      member = true;
    } else if (isKnownElement(element)) {
      const child = readNode(below);
      const node = child.member ? withSelf(child.node) : child.node;
      const canonical = canonicalElement(element);
      const existing = children.get(canonical);
      children.set(canonical, existing === undefined ? node : unionNodes(existing, node));
    }
  }
  return { node: nodeOf([...children], false), member: member || children.size === 0 };
}
