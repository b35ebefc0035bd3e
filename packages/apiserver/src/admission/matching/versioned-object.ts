import type { ApiObject } from '@wherry/api';
import type { ServedKind } from '../../resources/served-kind.ts';
import { type AdmissionRequest, isResourceKind, type TargetVersion, toTargetVersion } from './admission-request.ts';

/** An object that is converted and serialized at most once per version, however many webhooks or policies see it. */
export class VersionedObject {
  readonly #request: AdmissionRequest;
  readonly #object: ApiObject | undefined;
  readonly #objects = new Map<ServedKind, Promise<ApiObject | null>>();
  readonly #texts = new Map<ServedKind, Promise<string>>();

  /** @param object as plugins see it */
  constructor(request: AdmissionRequest, object: ApiObject | undefined) {
    this.#request = request;
    this.#object = object;
  }

  /** A subresource view, such as a Scale, has no labels. */
  get labels(): Readonly<Record<string, string>> | undefined {
    if (this.#object?.metadata === undefined) return undefined;
    return this.#request.view === undefined ? (this.#object.metadata.labels ?? {}) : {};
  }

  /** Null when there is no object. @throws StatusError when the conversion fails */
  object(target: TargetVersion): Promise<ApiObject | null> {
    return once(this.#objects, target, async () =>
      this.#object === undefined ? null : await toTargetVersion(target, this.#request, this.#object),
    );
  }

  /** The object as JSON. @throws StatusError when the conversion fails */
  text(target: TargetVersion): Promise<string> {
    return once(this.#texts, target, async () => JSON.stringify(await this.object(target)));
  }
}

function once<T>(cache: Map<ServedKind, Promise<T>>, { served }: TargetVersion, compute: () => Promise<T>): Promise<T> {
  let result = cache.get(served);
  if (result === undefined) {
    result = compute();
    cache.set(served, result);
  }
  return result;
}

/**
 * The request's oldObject. For evictions and the like, `old` is the pod, which is not an earlier state of the object.
 */
export function versionedOld(request: AdmissionRequest): VersionedObject {
  const isSameKind = request.view !== undefined || isResourceKind(request.original);
  return new VersionedObject(request, isSameKind ? request.attributes.old : undefined);
}
