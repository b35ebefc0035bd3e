import type { ApiObject } from '@wherry/api';
import { isObject, jsonEqual, omit, pick } from '@wherry/formats';

type Fields = Readonly<Record<string, unknown>>;

/** The merge patch that takes a change back. It has only the fields that changed, so other writers keep theirs. */
export function reversePatch(before: ApiObject, after: ApiObject): object {
  return difference(writable(after), writable(before));
}

function writable(object: ApiObject): Fields {
  const metadata = pick(object.metadata ?? {}, 'labels', 'annotations', 'finalizers', 'ownerReferences');
  return { ...omit(object as Fields, 'status'), metadata };
}

function difference(from: Fields, to: Fields): Fields {
  const patch: [string, unknown][] = [];
  for (const key of new Set([...Object.keys(from), ...Object.keys(to)])) {
    const present = from[key];
    const wanted = to[key];
    if (jsonEqual(present, wanted)) {
      continue;
    }
    // A map of labels that the change has begun may have got more of them since.
    const isMap = ['labels', 'annotations', 'data'].includes(key) && wanted === undefined;
    const inner = isMap ? {} : wanted;
    patch.push([key, isObject(present) && isObject(inner) ? difference(present, inner) : (wanted ?? null)]);
  }
  return Object.fromEntries(patch);
}
