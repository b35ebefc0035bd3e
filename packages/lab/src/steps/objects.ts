// The objects that steps name, of built-in kinds and of custom resources.
import {
  type ApiObject,
  type CustomResourceDefinition,
  groupVersion,
  isConditionTrue,
  parseGroupVersion,
  type Resource,
  resources,
  StatusError,
  type Stored,
} from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { ownValue } from '@wherry/formats';
import type { Step } from '../experiments/experiment.ts';

/** How long an object waits for a definition that was applied just before it. */
const ESTABLISHED_MS_MAX = 10_000;
const POLL_MS = 100;

export async function applyAll(
  client: ApiClient,
  { objects, fails }: Step & { kind: 'apply' },
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  try {
    for (const object of objects) {
      const resource = await resourceOf(client, object, clock, signal);
      const options = { fieldManager: 'wherry-lab', signal, ...placeOf(resource, object) };
      // A Binding is never stored, so there is nothing to apply it to.
      if (resource === resources.bindings) {
        await client.create(resource, object, options);
      } else {
        await client.apply(resource, object, { ...options, force: true });
      }
    }
  } catch (error) {
    if (fails && error instanceof StatusError) {
      return;
    }
    throw error;
  }
  if (fails) {
    throw new Error('nothing was refused');
  }
}

export function placeOf({ namespaced }: Resource, { metadata }: ApiObject): { readonly namespace?: string } {
  return namespaced ? { namespace: metadata?.namespace ?? 'default' } : {};
}

/**
 * Finds what `resource/name` or `resource/namespace/name` means. A custom resource is named by its plural, with or
 * without its group.
 * @throws Error for an unknown resource
 */
export async function findObject(
  client: ApiClient,
  text: string,
  signal: AbortSignal,
): Promise<{ readonly resource: Resource; readonly name: string; readonly namespace?: string }> {
  const [plural = '', first = '', second] = text.split('/');
  const resource = ownValue<Resource>(resources, plural) ?? (await customResourceNamed(client, plural, signal));
  const name = second ?? first;
  const namespace = second === undefined ? 'default' : first;
  return resource.namespaced ? { resource, name, namespace } : { resource, name };
}

async function customResourceNamed(client: ApiClient, plural: string, signal: AbortSignal): Promise<Resource> {
  const { items } = await client.list(resources.customresourcedefinitions, { signal });
  const [definition, second] = items.filter(({ metadata, spec }) =>
    [metadata.name, spec.names.plural].includes(plural),
  );
  if (definition === undefined) {
    throw new Error(`There is no resource "${plural}"`);
  }
  if (second !== undefined) {
    throw new Error(`Several groups have "${plural}": write ${definition.metadata.name}`);
  }
  return definedBy(definition, definition.spec.versions.find(({ served }) => served)?.name ?? '');
}

/** Waits for a definition that is not established yet. */
export async function resourceOf(
  client: ApiClient,
  object: ApiObject,
  clock: Clock,
  signal: AbortSignal,
): Promise<Resource> {
  const builtIn = builtInResourceOf(object);
  if (builtIn !== undefined) {
    return builtIn;
  }
  const endMs = clock.monotonicMs() + ESTABLISHED_MS_MAX;
  for (;;) {
    const definition = await definitionOf(client, object, signal);
    if (definition === undefined) {
      throw new Error(`There is no kind ${object.kind} in ${object.apiVersion ?? ''}`);
    }
    if (isConditionTrue(definition.status?.conditions, 'Established')) {
      return definedBy(definition, versionOf(object));
    }
    if (clock.monotonicMs() > endMs) {
      throw new Error(`The definition ${definition.metadata.name} is not established`);
    }
    await clock.sleep(POLL_MS, signal);
  }
}

/** @returns undefined if the cluster does not have the object's kind yet */
export async function knownResourceOf(
  client: ApiClient,
  object: ApiObject,
  signal: AbortSignal,
): Promise<Resource | undefined> {
  const builtIn = builtInResourceOf(object);
  if (builtIn !== undefined) {
    return builtIn;
  }
  const definition = await definitionOf(client, object, signal);
  return definition && definedBy(definition, versionOf(object));
}

function builtInResourceOf({ apiVersion, kind }: ApiObject): Resource | undefined {
  const all: readonly Resource[] = Object.values(resources);
  return all.find((each) => each.kind === kind && groupVersion(each) === apiVersion);
}

const versionOf = ({ apiVersion = '' }: ApiObject): string => parseGroupVersion(apiVersion)?.version ?? '';

async function definitionOf(
  client: ApiClient,
  { apiVersion = '', kind }: ApiObject,
  signal: AbortSignal,
): Promise<Stored<CustomResourceDefinition> | undefined> {
  const { group } = parseGroupVersion(apiVersion) ?? {};
  const { items } = await client.list(resources.customresourcedefinitions, { signal });
  return items.find(({ spec }) => spec.group === group && spec.names.kind === kind);
}

function definedBy({ spec: { group, names, scope } }: CustomResourceDefinition, version: string): Resource {
  return { group, version, resource: names.plural, kind: names.kind, namespaced: scope === 'Namespaced' };
}
