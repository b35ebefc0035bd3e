import { isObject, ownValue } from '@wherry/formats';
import { sameQuantity } from './quantities.ts';

/**
 * Equality as the API understands it: absent, null and an empty list are the same, quantities compare by amount,
 * and fields that Go keeps by value (so that a zero cannot be told from "not set") treat their zero as absent.
 * That is what decides whether an update changed an immutable field.
 */
export function semanticEqual(left: unknown, right: unknown, field = ''): boolean {
  if (left === right) return true;
  if (isAbsent(left, field)) return isAbsent(right, field);
  if (isAbsent(right, field)) return false;
  if (typeof left === 'string' && typeof right === 'string') {
    return quantityFields.has(field) && sameQuantity(left, right);
  }
  if (Array.isArray(left)) return Array.isArray(right) && sameList(left, right, field);
  if (isObject(left) && isObject(right)) return sameRecord(left, right, field);
  return false;
}

/** One line per changed leaf, `path: old -> new`; for messages that must say what may not change. */
export function describeDifference(left: unknown, right: unknown, linesMax = 20): string {
  const lines: string[] = [];
  collectDifference(left, right, '', '', lines);
  const shown = lines.slice(0, linesMax);
  if (lines.length > linesMax) shown.push(`(and ${lines.length - linesMax} more)`);
  return shown.join('\n');
}

/** The keys under which values are quantities, directly or as a map from resource name. */
const quantityFields = new Set(['limits', 'requests', 'capacity', 'hard', 'overhead', 'sizeLimit', 'divisor']);

/** Struct or scalar fields without a pointer in upstream's types: their zero value means "not set". */
const zeroIsAbsent = new Set([
  'resources',
  'labels',
  'annotations',
  'nodeSelector',
  'limits',
  'requests',
  'matchLabels',
  'parameters',
  'metadata',
  'strategy',
  'updateStrategy',
  'hostNetwork',
  'hostPID',
  'hostIPC',
  'hostname',
  'subdomain',
  'nodeName',
  'priorityClassName',
  'schedulerName',
  'stdin',
  'stdinOnce',
  'tty',
  'readOnly',
  'subPath',
  'subPathExpr',
  'workingDir',
  'value',
  'prefix',
  'initialDelaySeconds',
  'hostPort',
  'hostIP',
  'minReadySeconds',
  'volumeName',
  'paused',
]);

function isAbsent(value: unknown, field: string): boolean {
  if (value === undefined || value === null) return true;
  if (Array.isArray(value)) return value.length === 0;
  if (value === '' || value === false || value === 0) return zeroIsAbsent.has(field);
  return typeof value === 'object' && zeroIsAbsent.has(field) && Object.keys(value).length === 0;
}

function sameList(left: readonly unknown[], right: readonly unknown[], field: string): boolean {
  if (left.length !== right.length) return false;
  for (let i = 0; i < left.length; i++) {
    if (!semanticEqual(left[i], right[i], field)) return false;
  }
  return true;
}

function sameRecord(
  left: Readonly<Record<string, unknown>>,
  right: Readonly<Record<string, unknown>>,
  field: string,
): boolean {
  const isPod = 'containers' in left;
  const fieldOf = (key: string, value: unknown): string => {
    // Entries of a quantity map are quantities whatever their key is called.
    if (quantityFields.has(field) && typeof value === 'string') return field;
    // Those of a container are always there, those of a pod as a whole are not.
    return isPod && key === 'resources' ? 'podResources' : key;
  };
  for (const key in left) {
    if (!semanticEqual(left[key], ownValue(right, key), fieldOf(key, left[key]))) return false;
  }
  for (const key in right) {
    if (!Object.hasOwn(left, key) && !isAbsent(right[key], fieldOf(key, right[key]))) return false;
  }
  return true;
}

function collectDifference(left: unknown, right: unknown, field: string, path: string, lines: string[]): void {
  if (semanticEqual(left, right, field)) return;
  if (isObject(left) && isObject(right)) {
    const keys = new Set([...Object.keys(left), ...Object.keys(right)]);
    for (const key of keys)
      collectDifference(ownValue(left, key), ownValue(right, key), key, path === '' ? key : `${path}.${key}`, lines);
    return;
  }
  if (Array.isArray(left) && Array.isArray(right) && left.length === right.length) {
    for (let i = 0; i < left.length; i++) collectDifference(left[i], right[i], field, `${path}[${i}]`, lines);
    return;
  }
  lines.push(`${path === '' ? '(value)' : path}: ${show(left)} -> ${show(right)}`);
}

function show(value: unknown): string {
  return value === undefined ? '(none)' : JSON.stringify(value);
}
