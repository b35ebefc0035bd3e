import type { ApiObject } from '@wherry/api';
import { CommandError } from '../errors/command-error.ts';
import type { DiscoveredResource } from '../session/discovery.ts';
import type { Session } from '../session/session.ts';
import { type Manifest, parseManifest, readManifests } from './manifests.ts';

export { type Manifest, parseManifest, readManifests };

export interface MappedObject {
  readonly resource: DiscoveredResource;
  readonly namespace: string | undefined;
  readonly object: ApiObject;
}

/**
 * Finds the resource and namespace of a manifest's object.
 * @throws CommandError if --namespace and the manifest specify different namespaces
 */
export async function mapManifest(session: Session, object: ApiObject, source?: string): Promise<MappedObject> {
  const resource = await session.discovery.ofObject(object, source);
  if (!resource.namespaced) return { resource, namespace: undefined, object };
  const declared = object.metadata?.namespace;
  if (session.namespaceGiven && declared !== undefined && declared !== session.namespace) {
    throw new CommandError(
      `the namespace from the provided object "${declared}" does not match the namespace "${session.namespace}". You must pass '--namespace=${declared}' to perform this operation.`,
    );
  }
  const namespace = declared ?? session.namespace;
  return { resource, namespace, object: { ...object, metadata: { ...object.metadata, namespace } } };
}

export function scopeOf(namespace: string | undefined): { readonly namespace?: string } {
  return namespace === undefined ? {} : { namespace };
}

/** Removes the resourceVersion, which the server rejects in a create. */
export function withoutVersion(object: ApiObject): ApiObject {
  const { resourceVersion: _, ...metadata } = object.metadata ?? {};
  return { ...object, metadata };
}
