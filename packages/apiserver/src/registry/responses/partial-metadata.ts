import type { ApiObject } from '@wherry/api';
import type { Representation } from '../../codecs/negotiate.ts';
import type { RequestContext } from '../context.ts';

/** `meta.k8s.io` in the version that the client asked for. */
export function metaApiVersion(representation: Representation): string {
  return `meta.k8s.io/${representation.metaVersion}`;
}

export function partialOf(object: ApiObject, representation: Representation): ApiObject {
  return { kind: 'PartialObjectMetadata', apiVersion: metaApiVersion(representation), metadata: object.metadata ?? {} };
}

/** The name of upstream's internal Go type, which appears in error messages. */
export function goType({ kind }: RequestContext): string {
  const { group, kind: name } = kind.resource;
  return `*${group === '' ? 'core' : (group.split('.')[0] ?? '')}.${name}`;
}
