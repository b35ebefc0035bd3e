// The scale subresource of a custom resource: reading, writing and validating the fields that it maps.
// Upstream: k8s.io/apiextensions-apiserver/pkg/registry/customresource/validator.go.
import { type ApiObject, type CustomResourceDefinitionVersion, type FieldError, invalidValue } from '@wherry/api';
import { goText, isInt64, isJsonNumber, isObject, type Json, ownValue } from '@wherry/formats';

/** A field of the object, addressed by a path of property names. */
export interface ScaleField {
  /** The path as it is written in the CRD: `.spec.replicas`. */
  readonly path: string;
  readonly names: readonly string[];
}

export interface ScaleFields {
  readonly specReplicas: ScaleField;
  readonly statusReplicas: ScaleField;
  readonly selector: ScaleField | undefined;
}

export function parseScaleFields({ subresources }: CustomResourceDefinitionVersion): ScaleFields | undefined {
  const scale = subresources?.scale;
  if (scale === undefined) {
    return undefined;
  }
  const { specReplicasPath, statusReplicasPath, labelSelectorPath = '' } = scale;
  return {
    specReplicas: fieldAt(specReplicasPath),
    statusReplicas: fieldAt(statusReplicasPath),
    selector: labelSelectorPath === '' ? undefined : fieldAt(labelSelectorPath),
  };
}

function fieldAt(path: string): ScaleField {
  return { path, names: path.split('.').filter((name) => name !== '') };
}

export function readField({ names }: ScaleField, object: ApiObject): Json | undefined {
  let value = object as unknown as Json | undefined;
  for (const name of names) {
    value = isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined;
  }
  return value;
}

/** A copy of the object with the field set to `value`. */
export function withField({ names }: ScaleField, object: ApiObject, value: Json): ApiObject {
  const set = (part: Json | undefined, [name, ...rest]: readonly string[]): Json =>
    name === undefined
      ? value
      : { ...(isObject(part) ? part : {}), [name]: set(isObject(part) ? ownValue(part, name) : undefined, rest) };
  return set(object as unknown as Json, names) as unknown as ApiObject;
}

const INT32_MAX = 2 ** 31 - 1;

export function validateReplicas(errors: FieldError[], field: ScaleField, object: ApiObject): void {
  const nonObject = nonObjectOnPath(field, object);
  if (nonObject !== undefined) {
    const detail = `${field.path} accessor error: ${goText(nonObject)} is of the type ${goTypeName(nonObject)}, expected map[string]interface{}`;
    errors.push(invalidValue(field.path, 0, detail));
    return;
  }
  const replicas = readField(field, object);
  if (replicas === undefined) {
    return;
  }
  if (!isInt64(replicas)) {
    const detail = `${field.path} accessor error: ${goText(replicas)} is of the type ${goTypeName(replicas)}, expected int64`;
    errors.push(invalidValue(field.path, 0, detail));
  } else if (replicas < 0) {
    errors.push(invalidValue(field.path, replicas, 'should be a non-negative integer'));
  } else if (replicas > INT32_MAX) {
    errors.push(invalidValue(field.path, replicas, `should be less than or equal to ${INT32_MAX}`));
  }
}

export function validateSelector(errors: FieldError[], field: ScaleField | undefined, object: ApiObject): void {
  if (field === undefined) {
    return;
  }
  const selector = readField(field, object);
  if (selector === undefined || typeof selector === 'string') {
    return;
  }
  const detail = `${field.path} accessor error: ${goText(selector)} is of the type ${goTypeName(selector)}, expected string`;
  errors.push(invalidValue(field.path, '', detail));
}

/** The first value on the path to the field that is present but not an object. */
function nonObjectOnPath({ names }: ScaleField, object: ApiObject): Json | undefined {
  let value = object as unknown as Json | undefined;
  for (const name of names) {
    if (value === undefined) {
      return undefined;
    }
    if (!isObject(value)) {
      return value;
    }
    value = Object.hasOwn(value, name) ? value[name] : undefined;
  }
  return undefined;
}

function goTypeName(value: Json): string {
  if (isJsonNumber(value)) {
    return isInt64(value) ? 'int64' : 'float64';
  }
  if (typeof value === 'boolean') {
    return 'bool';
  }
  if (typeof value === 'string') {
    return 'string';
  }
  if (value === null) {
    return '<nil>';
  }
  return Array.isArray(value) ? '[]interface {}' : 'map[string]interface {}';
}
