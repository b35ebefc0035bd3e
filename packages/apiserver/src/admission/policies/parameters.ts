import { type ApiObject, compileLabelSelector, labelsMatch, type ParamKind, type ParamRef } from '@wherry/api';
import type { Entry } from '../../cache/entry.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { prepared } from '../../resources/custom-conversion.ts';
import type { KindTable, ServedKind } from '../../resources/served-kind.ts';
import { servedObject } from '../../resources/served-object.ts';

/** Something about a policy or its binding that keeps it from being asked: its failurePolicy decides what follows. */
export class ConfigurationError extends Error {
  override readonly name = 'ConfigurationError';
}

/** Finds the objects that a binding gives its policy, to be asked about one after the other. */
export class Parameters {
  readonly #kinds: Pick<KindTable, 'all'>;
  readonly #reader: ObjectReader;

  constructor(kinds: Pick<KindTable, 'all'>, reader: ObjectReader) {
    this.#kinds = kinds;
    this.#reader = reader;
  }

  /**
   * @param namespace of the request
   * @returns `[undefined]` where there are no parameters: the policy is asked once all the same
   * @throws ConfigurationError
   */
  async of(
    served: ServedKind | undefined,
    reference: ParamRef | undefined,
    namespace: string,
  ): Promise<readonly (ApiObject | undefined)[]> {
    if (served === undefined || reference === undefined) return [undefined];
    const entries = await this.#entries(served, reference, scopeOf(served, reference, namespace));
    await prepared(served, entries);
    if (entries.length === 0 && reference.parameterNotFoundAction === 'Deny') {
      throw new ConfigurationError('no params found for policy binding with `Deny` parameterNotFoundAction');
    }
    return entries.map((entry) => servedObject(served, entry));
  }

  /** Undefined where a policy has none. @throws ConfigurationError */
  kindOf(wanted: ParamKind | undefined): ServedKind | undefined {
    if (wanted === undefined) return undefined;
    const { apiVersion = '', kind = '' } = wanted;
    for (const served of this.#kinds.all()) {
      if (served.apiVersion === apiVersion && served.resource.kind === kind && served.stored !== undefined)
        return served;
    }
    throw new ConfigurationError(`failed to find resource referenced by paramKind: '${apiVersion}, Kind=${kind}'`);
  }

  async #entries(
    { resource }: ServedKind,
    { name = '', selector }: ParamRef,
    namespace: string,
  ): Promise<readonly Entry[]> {
    const cache = this.#reader.cacheOf(resource);
    if (name !== '') {
      // A parameter may be younger than the cache.
      await this.#reader.readFresh(resource, namespace, name);
      const entry = cache.get(namespace, name);
      return entry === undefined ? [] : [entry];
    }
    const filter = compileLabelSelector(selector ?? {});
    return [...cache.entries(namespace)].filter((entry) => labelsMatch(filter, entry.object().metadata?.labels));
  }
}

/** Where to look: in the namespace that the binding names, or in the request's. */
function scopeOf({ resource }: ServedKind, { namespace = '' }: ParamRef, requested: string): string {
  if (!resource.namespaced) {
    if (namespace === '') return '';
    throw new ConfigurationError('paramRef.namespace must not be provided for a cluster-scoped `paramKind`');
  }
  if (namespace !== '') return namespace;
  if (requested !== '') return requested;
  throw new ConfigurationError(
    'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources',
  );
}
