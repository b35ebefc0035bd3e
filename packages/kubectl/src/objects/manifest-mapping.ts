import type { ApiObject, LabelFilter } from '@wherry/api';
import { labelsMatch, parseLabelSelector, SelectorError } from '@wherry/api';
import type { Context } from '../command-line/context.ts';
import { ErrorReporter } from '../command-line/error-reporter.ts';
import type { FileFlags, SelectorFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';
import type { DiscoveredResource } from '../session/discovery.ts';
import type { Session } from '../session/session.ts';
import { loadManifests, type Manifest, parseManifest } from './manifests.ts';

export { loadManifests, type Manifest, parseManifest };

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
  if (session.isLocal) {
    return { resource, namespace: undefined, object };
  }
  const { namespace: written, ...metadata } = object.metadata ?? {};
  if (!resource.namespaced) {
    return { resource, namespace: undefined, object: { ...object, metadata } };
  }
  const declared = written || undefined;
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

/** The objects of -f that match --selector. */
export async function selectManifests(
  { machine, environment }: Context,
  flags: FileFlags & SelectorFlags,
): Promise<readonly Manifest[]> {
  if (flags.filename === undefined) {
    throw new CommandError('must specify one of -f and -k');
  }
  const selector = parseSelector(flags.selector ?? '');
  const manifests = await loadManifests(machine, flags.filename, flags.recursive, environment);
  return manifests.filter(({ object }) => labelsMatch(selector, object.metadata?.labels));
}

/** Maps each manifest. One that cannot be mapped is reported, and left out. */
export async function mapManifests(
  session: Session,
  manifests: readonly Manifest[],
): Promise<readonly (MappedObject & Manifest)[]> {
  const errors = new ErrorReporter(session);
  const all: (MappedObject & Manifest)[] = [];
  for (const { object, source } of manifests) {
    const mapped = await errors.attempt(() => mapManifest(session, object, source));
    if (mapped !== undefined) {
      all.push({ ...mapped, source });
    }
  }
  return all;
}

export function parseSelector(text: string): LabelFilter {
  try {
    return parseLabelSelector(text);
  } catch (cause) {
    if (!(cause instanceof SelectorError)) {
      throw cause;
    }
    throw new CommandError(`the provided selector "${text}" is not valid: ${cause.message}`, { cause });
  }
}

export function nameOf({ metadata }: ApiObject): string {
  if (metadata?.name) {
    return metadata.name;
  }
  const prefix = metadata?.generateName;
  throw new CommandError(
    prefix === undefined
      ? 'resource name may not be empty'
      : `from ${prefix}: cannot use generate name with this command`,
  );
}

/** A generated object names its namespace only if --namespace was given, so that a printed manifest fits any. */
export function withGivenNamespace<T extends ApiObject>({ namespace, namespaceGiven }: Session, object: T): T {
  return namespaceGiven ? { ...object, metadata: { namespace, ...object.metadata } } : object;
}
