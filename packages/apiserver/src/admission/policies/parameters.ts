import { type ApiObject, compileLabelSelector, labelsMatch, type ParamKind, type ParamRef } from '@wherry/api';
import type { Entry } from '../../cache/entry.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { awaitConversion } from '../../resources/custom-conversion.ts';
import type { KindTable, ServedKind } from '../../resources/served-kind.ts';
import { servedObject } from '../../resources/served-object.ts';

/** A policy or binding is misconfigured; the policy's failurePolicy decides what follows. */
export class ConfigurationError extends Error {
  override readonly name = 'ConfigurationError';
}

/** Resolves a binding's paramRef. The policy is evaluated once per parameter object. */
export class Parameters {
  readonly #kinds: Pick<KindTable, 'ofKind'>;
  readonly #reader: ObjectReader;

  constructor(kinds: Pick<KindTable, 'ofKind'>, reader: ObjectReader) {
    this.#kinds = kinds;
    this.#reader = reader;
  }

  /**
   * @param namespace of the request
   * @returns `[undefined]` for a policy without parameters, which is evaluated once
   * @throws ConfigurationError
   */
  async of(
    served: ServedKind | undefined,
    reference: ParamRef | undefined,
    namespace: string,
  ): Promise<readonly (ApiObject | undefined)[]> {
    if (served === undefined || reference === undefined) {
      return [undefined];
    }
    const entries = await this.#entries(served, reference, scopeOf(served, reference, namespace));
    await awaitConversion(served, entries);
    if (entries.length === 0 && reference.parameterNotFoundAction === 'Deny') {
      throw new ConfigurationError('no params found for policy binding with `Deny` parameterNotFoundAction');
    }
    return entries.map((entry) => servedObject(served, entry));
  }

  /**
   * Undefined for a policy without a paramKind.
   * @throws ConfigurationError
   */
  kindOf(paramKind: ParamKind | undefined): ServedKind | undefined {
    if (paramKind === undefined) {
      return undefined;
    }
    const { apiVersion = '', kind = '' } = paramKind;
    const served = this.#kinds.ofKind(apiVersion, kind);
    if (served?.storedKind !== undefined) {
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
    if (cache.unreadable.findNeverRead(namespace, name || undefined) !== undefined) {
      throw new ConfigurationError(`paramKind kind \`${resource.kind}\` not yet synced to use for admission`);
    }
    if (name !== '') {
      // The parameter may have been created a moment ago.
      await this.#reader.readFresh(resource, namespace, name);
      const entry = cache.get(namespace, name);
      return entry === undefined ? [] : [entry];
    }
    const filter = compileLabelSelector(selector ?? {});
    return [...cache.entries(namespace)].filter((entry) => labelsMatch(filter, entry.object().metadata?.labels));
  }
}

/** The namespace of the parameters: the one in the paramRef, or else the request's. */
function scopeOf({ resource }: ServedKind, { namespace = '' }: ParamRef, requested: string): string {
  if (!resource.namespaced) {
    if (namespace === '') {
      return '';
    }
    throw new ConfigurationError('paramRef.namespace must not be provided for a cluster-scoped `paramKind`');
  }
  if (namespace !== '') {
    return namespace;
  }
  if (requested !== '') {
    return requested;
  }
  throw new ConfigurationError(
    'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources',
  );
}
