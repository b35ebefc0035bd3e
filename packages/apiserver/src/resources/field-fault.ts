import type { ApiObject } from '@wherry/api';
import { faultBook } from '@wherry/daemon';
import type { StoredKind } from './served-kind.ts';

/** For experiments: what the store gets has one field that nobody wrote, as after a defect or a bad memory cell. */
export function asDamaged({ resource }: StoredKind, object: ApiObject, book = faultBook()): ApiObject {
  if (book === undefined) return object;
  const { namespace, name } = object.metadata ?? {};
  const own = [resource, namespace, name].filter((part) => part !== undefined).join('/');
  const fault = book.all('field').find((each) => each.object === own);
  return fault === undefined ? object : (withField(object, fault.path, fault.value) as ApiObject);
}

/** Copies only what leads to the field. What the path does not find stays as it is. */
function withField(holder: unknown, [name = '', ...rest]: readonly string[], value: unknown): unknown {
  if (typeof holder !== 'object' || holder === null) return holder;
  const inner = rest.length === 0 ? value : withField(Reflect.get(holder, name), rest, value);
  if (!Array.isArray(holder)) return { ...holder, [name]: inner };
  return name in holder ? holder.with(Number(name), inner) : holder;
}
