// Names that an earlier release exported. They stay so that programs which import them keep working.
import { isObject, ownValue } from '@wherry/formats';
import { sameQuantity } from './validation/quantities.ts';

/**
 * @deprecated Use `schemaOf(resource).equal`. This function guesses a field's type from its name, so it can miss a
 * change to a map whose keys are spelled like fields.
 * @param field the name of the field that holds the values
 */
export function semanticEqual(left: unknown, right: unknown, field = ''): boolean {
  if (left === right) return true;
  if (isAbsent(left, field)) return isAbsent(right, field);
  if (isAbsent(right, field)) return false;
  if (typeof left === 'string' && typeof right === 'string') {
    return quantityFields.has(field) && sameQuantity(left, right);
  }
  if (Array.isArray(left)) return Array.isArray(right) && listsEqual(left, right, field);
  if (isObject(left) && isObject(right)) return recordsEqual(left, right, field);
  return false;
}

/** Fields whose value is a quantity, or a map from resource name to quantity. */
const quantityFields = new Set(['limits', 'requests', 'capacity', 'hard', 'overhead', 'sizeLimit', 'divisor']);

/** Struct and scalar fields that are not pointers in upstream's Go types, so their zero value means "not set". */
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

function listsEqual(left: readonly unknown[], right: readonly unknown[], field: string): boolean {
  if (left.length !== right.length) return false;
  for (let i = 0; i < left.length; i++) {
    if (!semanticEqual(left[i], right[i], field)) return false;
  }
  return true;
}

function recordsEqual(
  left: Readonly<Record<string, unknown>>,
  right: Readonly<Record<string, unknown>>,
  field: string,
): boolean {
  const isPod = 'containers' in left;
  const effectiveField = (key: string, value: unknown): string => {
    // The entries of a resource list are quantities, whatever their keys.
    if (quantityFields.has(field) && typeof value === 'string') return field;
    // A container's `resources` is a struct in Go, but a pod's is a pointer: there, empty differs from absent.
    return isPod && key === 'resources' ? 'podResources' : key;
  };
  for (const key in left) {
    if (!semanticEqual(left[key], ownValue(right, key), effectiveField(key, left[key]))) return false;
  }
  for (const key in right) {
    if (!Object.hasOwn(left, key) && !isAbsent(right[key], effectiveField(key, right[key]))) return false;
  }
  return true;
}
