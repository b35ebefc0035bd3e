// Validates an applied configuration against its schema. Any field may be missing, but none may be unknown.
// Upstream: sigs.k8s.io/structured-merge-diff/typed/validate.go.
import { goText, isJsonNumber } from '@wherry/formats';
import { itemElement } from './list-items.ts';
import { elementText, fieldElement } from './path-element.ts';
import {
  type ArrayShape,
  fieldOf,
  type ListShape,
  type ScalarShape,
  type SetShape,
  type Shape,
  type StructShape,
} from './shape.ts';
import { type Fields, isFields } from './values.ts';

/** The path elements from the root, last first; undefined for the root. Only a problem's path is ever made into text. */
type Path = { readonly element: string; readonly parent: Path } | undefined;

const pathText = (path: Path): string => (path === undefined ? '' : pathText(path.parent) + elementText(path.element));

interface Problem {
  readonly path: Path;
  readonly text: string;
}

/** Upstream's error message; undefined if the value is valid. */
export function problemsOf(shape: StructShape, value: unknown): string | undefined {
  const problems: Problem[] = [];
  check(shape, value, undefined, problems);
  if (problems.length === 0) {
    return undefined;
  }
  const texts = problems.map(({ path, text }) => (path === undefined ? text : `${pathText(path)}: ${text}`));
  return texts.length === 1 ? texts[0] : ['errors:', ...texts.map((text) => `  ${text}`)].join('\n');
}

function check(shape: Shape, value: unknown, path: Path, problems: Problem[]): void {
  switch (shape.kind) {
    case 'scalar':
      checkScalar(shape, value, path, problems);
      return;
    case 'atomic':
      check(shape.inner, value, path, problems);
      return;
    case 'struct':
    case 'map':
      if (value === null) {
        return;
      }
      if (!isFields(value)) {
        problems.push({ path, text: `expected map, got ${goPointer(value)}` });
      } else if (shape.kind === 'struct') {
        checkFields(shape, value, path, problems);
      } else {
        for (const name in value) {
          check(shape.values, value[name], { element: fieldElement(name), parent: path }, problems);
        }
      }
      return;
    case 'any':
      return;
    case 'list':
    case 'set':
    case 'array':
      if (value === null) {
        return;
      }
      if (Array.isArray(value)) {
        checkItems(shape, value, path, problems);
      } else {
        problems.push({ path, text: `expected list, got ${goPointer(value)}` });
      }
  }
}

/** As upstream, stops at the first field that is not known. */
function checkFields(shape: StructShape, value: Fields, path: Path, problems: Problem[]): void {
  for (const name in value) {
    const field = fieldOf(shape, name);
    const fieldPath = { element: field?.element ?? fieldElement(name), parent: path };
    if (field === undefined) {
      problems.push({ path: fieldPath, text: 'field not declared in schema' });
      return;
    }
    check(field.shape, value[name], fieldPath, problems);
  }
}

function checkItems(
  shape: ListShape | SetShape | ArrayShape,
  list: readonly unknown[],
  path: Path,
  problems: Problem[],
): void {
  const seen = new Set<string>();
  for (const [position, item] of list.entries()) {
    let element = `i:${position}`;
    if (shape.kind !== 'array') {
      const encoded = itemElement(shape, item);
      if ('problem' in encoded) {
        problems.push({ path, text: `element ${position}: ${encoded.problem}` });
        return;
      }
      element = encoded.element;
      if (seen.has(element)) {
        problems.push({ path, text: `duplicate entries for key ${elementText(element)}` });
      }
      seen.add(element);
    }
    check(shape.items, item, { element, parent: path }, problems);
  }
}

function checkScalar({ scalar }: ScalarShape, value: unknown, path: Path, problems: Problem[]): void {
  if (value === null) {
    return;
  }
  const type = typeof value;
  switch (scalar) {
    case 'numeric':
      if (!isJsonNumber(value)) {
        problems.push({ path, text: `expected numeric (int or float), got ${goType(value)}` });
      }
      return;
    case 'string':
      if (type !== 'string') {
        problems.push({ path, text: `expected string, got &value.valueUnstructured{Value:${goSyntax(value)}}` });
      }
      return;
    case 'boolean':
      if (type !== 'boolean') {
        problems.push({ path, text: `expected boolean, got ${goPointer(value)}` });
      }
      return;
    case 'untyped':
      if (type === 'object') {
        problems.push({ path, text: `expected any scalar, got ${goPointer(value)}` });
      }
      return;
    case 'unchecked':
      return;
  }
}

function goType(value: unknown): string {
  if (Array.isArray(value)) {
    return '[]interface {}';
  }
  if (isFields(value)) {
    return 'map[string]interface {}';
  }
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

/** Go's `%v` of a pointer to the value. */
function goPointer(value: unknown): string {
  return `&{${goText(value)}}`;
}

/** Go's `%#v`. */
function goSyntax(value: unknown): string {
  if (value === null) {
    return 'interface {}(nil)';
  }
  if (Array.isArray(value)) {
    return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  }
  if (!isFields(value)) {
    return JSON.stringify(value);
  }
  const entries = Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1));
  return `map[string]interface {}{${entries.map(([name, item]) => `${JSON.stringify(name)}:${goSyntax(item)}`).join(', ')}}`;
}
