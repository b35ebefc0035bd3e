import type { ApiObject } from '@wherry/api';
import { getOrInsert } from '@wherry/formats';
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
    if (this.#object?.metadata === undefined) {
      return undefined;
    }
    return this.#request.view === undefined ? (this.#object.metadata.labels ?? {}) : {};
  }

  /**
   * Null when there is no object.
   * @throws StatusError when the conversion fails
   */
  object(target: TargetVersion): Promise<ApiObject | null> {
    return getOrInsert(this.#objects, target.served, async () =>
      this.#object === undefined ? null : await toTargetVersion(target, this.#request, this.#object),
    );
  }

  /**
   * The object as JSON.
   * @throws StatusError when the conversion fails
   */
  text(target: TargetVersion): Promise<string> {
    return getOrInsert(this.#texts, target.served, async () => JSON.stringify(await this.object(target)));
  }
}

/** A request with its object in one state. A mutation starts a new one. */
export interface Subject {
  readonly request: AdmissionRequest;
  /** The object as admission plugins see it. */
  readonly object: ApiObject | undefined;
  readonly next: VersionedObject;
  readonly old: VersionedObject;
}

export function subjectOf(
  request: AdmissionRequest,
  object: ApiObject | undefined,
  old = versionedOld(request),
): Subject {
  return { request, object, next: new VersionedObject(request, object), old };
}

/**
 * The request's oldObject. For evictions and the like, `old` is the pod, which is not an earlier state of the object.
 */
function versionedOld(request: AdmissionRequest): VersionedObject {
  const isSameKind = request.view !== undefined || isResourceKind(request.original);
  return new VersionedObject(request, isSameKind ? request.attributes.old : undefined);
}
