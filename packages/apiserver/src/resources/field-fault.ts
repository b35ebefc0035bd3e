import type { ApiObject } from '@wherry/api';
import type { FaultRegistry } from '@wherry/daemon';
import type { StoredKind } from './served-kind.ts';

/** The `field` fault of the failure lab: corrupts one field of an object on its way to the store. */
export function withFieldFault(
  { resource }: StoredKind,
  object: ApiObject,
  faults: FaultRegistry | undefined,
): ApiObject {
  if (faults === undefined) return object;
  const { namespace, name } = object.metadata ?? {};
  const objectPath = [resource, namespace, name].filter((part) => part !== undefined).join('/');
  const fault = faults.all('field').find((each) => each.object === objectPath);
  return fault === undefined ? object : (withField(object, fault.path, fault.value) as ApiObject);
}

/** Copies only the objects along the path. A path that does not exist changes nothing. */
function withField(parent: unknown, [name = '', ...rest]: readonly string[], value: unknown): unknown {
  if (typeof parent !== 'object' || parent === null) return parent;
  const inner = rest.length === 0 ? value : withField(Reflect.get(parent, name), rest, value);
  if (!Array.isArray(parent)) return { ...parent, [name]: inner };
  return name in parent ? parent.with(Number(name), inner) : parent;
}
