import type { ApiObject } from '@wherry/api';
import type { FaultRegistry } from '@wherry/daemon';
import type { StoredKind } from './served-kind.ts';

/** The `field` fault of the failure lab: corrupts one field of an object on its way to the store. */
export function withFieldFault(
  { resource }: StoredKind,
  object: ApiObject,
  faults: FaultRegistry | undefined,
): ApiObject {
  if (faults === undefined) {
    return object;
  }
  const { namespace, name } = object.metadata ?? {};
  const objectPath = [resource, namespace, name].filter((part) => part !== undefined).join('/');
  let result = object;
  for (const fault of faults.all('field').filter((each) => each.object === objectPath)) {
    const changed = withField(result, fault.path, fault.value) as ApiObject;
    if (changed !== result) {
      faults.countHit(fault);
    }
    result = changed;
  }
  return result;
}

/** Copies only the objects along the path. Returns `parent` itself if the path does not exist. */
function withField(parent: unknown, [name = '', ...rest]: readonly string[], value: unknown): unknown {
  if (typeof parent !== 'object' || parent === null) {
    return parent;
  }
  const before: unknown = Reflect.get(parent, name);
  const inner = rest.length === 0 ? value : withField(before, rest, value);
  if (rest.length > 0 && inner === before) {
    return parent;
  }
  if (!Array.isArray(parent)) {
    return { ...parent, [name]: inner };
  }
  return name in parent ? parent.with(Number(name), inner) : parent;
}
