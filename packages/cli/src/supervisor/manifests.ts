import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type ApiObject, isConditionTrue, resources } from '@wherry/api';
import { unlessNotFound } from '@wherry/client';
import type { Context } from '@wherry/clusters/home';
import { CommandError, errorText, isServerError } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import {
  Discovery,
  type Manifest,
  mapManifest,
  parseManifest,
  readManifests,
  type Session,
  scopeOf,
  withSession,
} from '@wherry/kubectl/lazy';
import type { ManifestSource } from '../library/protocol.ts';

/**
 * Polls `isDone` until it returns true.
 * @param what completes "waiting for"
 */
export type Wait = (what: string, isDone: (signal: AbortSignal) => Promise<boolean>) => Promise<void>;

interface Definition {
  readonly spec?: { readonly versions?: readonly { readonly name: string; readonly served: boolean }[] };
  readonly status?: {
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
  };
}

/** @throws CommandError that names the invalid file or object */
export async function loadManifests(sources: readonly ManifestSource[]): Promise<readonly Manifest[]> {
  const lists = sources.map(async (given) => {
    if (typeof given === 'string') {
      rejectKustomization(given, 'name the files in it, or what "kustomize build" prints');
      return readManifests([given]);
    }
    const { object, source } = given;
    return parseManifest(JSON.stringify(object), source).map((each) => ({ object: each, source }));
  });
  return (await Promise.all(lists)).flat();
}

/**
 * A folder with a kustomization, such as Kubebuilder's config/crd, has files that are no objects.
 * @param advice what to do with any such folder
 * @throws Failure for such a folder
 */
export function rejectKustomization(folder: string, advice: string): void {
  if (!['kustomization.yaml', 'kustomization.yml'].some((name) => existsSync(join(folder, name)))) {
    return;
  }
  const bases = join(folder, 'bases');
  const first = existsSync(bases) ? `for the plain manifests name ${bases}; otherwise ` : '';
  throw new Failure(`Cannot apply ${folder}, which is a kustomization: ${first}${advice}`);
}

/**
 * Applies Namespaces and CustomResourceDefinitions first, then the rest in order.
 * @param hasAccounts whether a controller makes each namespace's ServiceAccount `default`. Pods are rejected until then,
 * so this waits for it
 * @throws Failure at the first object that is rejected
 */
export function applyManifests(
  context: Context,
  manifests: readonly Manifest[],
  wait: Wait,
  hasAccounts = true,
): Promise<void> {
  const namespaces = manifests.filter(({ object }) => object.apiVersion === 'v1' && object.kind === 'Namespace');
  const definitions = manifests.filter(
    ({ object }) => object.apiVersion === 'apiextensions.k8s.io/v1' && object.kind === 'CustomResourceDefinition',
  );
  const first = new Set([...namespaces, ...definitions]);
  return withSession(context, {}, async (session) => {
    const waitFor = (what: string, isDone: (session: Session) => Promise<boolean>): Promise<void> =>
      wait(what, (signal) => isDone({ ...session, signal }));
    const names = ['default'];
    for (const manifest of namespaces) {
      names.push(nameOf(await send(session, manifest)));
    }
    for (const manifest of definitions) {
      await send(session, manifest);
    }
    if (hasAccounts) {
      for (const name of names) {
        await waitFor(`ServiceAccount "default" in namespace "${name}"`, (each) => hasAccount(each, name));
      }
    }
    for (const { object } of definitions) {
      await waitFor(`CustomResourceDefinition "${nameOf(object)}"`, (each) => isServed(each, object));
    }
    const withNewKinds = { ...session, discovery: new Discovery(session.client) };
    for (const manifest of manifests) {
      if (!first.has(manifest)) {
        await send(withNewKinds, manifest);
      }
    }
  });
}

async function send(session: Session, { object, source }: Manifest): Promise<ApiObject> {
  try {
    const placed = await mapManifest(session, object);
    const { signal } = session;
    const options = {
      ...scopeOf(placed.namespace),
      fieldManager: 'wherry',
      fieldValidation: 'Strict',
      signal,
    } as const;
    // Apply needs a name, so an object with generateName is created instead.
    return object.metadata?.name === undefined
      ? await session.client.create(placed.resource, placed.object, options)
      : await session.client.apply(placed.resource, placed.object, { ...options, force: true });
  } catch (error) {
    if (!isServerError(error) && !(error instanceof CommandError)) {
      throw error;
    }
    throw new Failure(`Cannot apply ${object.kind} "${nameOf(object)}" of ${source}: ${errorText(error)}`);
  }
}

async function hasAccount({ client, signal }: Session, namespace: string): Promise<boolean> {
  return (await unlessNotFound(client.get(resources.serviceaccounts, 'default', { namespace, signal }))) !== undefined;
}

async function isServed({ client, signal }: Session, definition: ApiObject): Promise<boolean> {
  const name = nameOf(definition);
  const { spec, status } = (await client.get(resources.customresourcedefinitions, name, { signal })) as Definition;
  const conflict = status?.conditions?.find((each) => each.type === 'NamesAccepted' && each.status === 'False');
  if (conflict !== undefined) {
    throw new Failure(`Cannot apply CustomResourceDefinition "${name}": ${conflict.message}`);
  }
  if (!isConditionTrue(status?.conditions, 'Established')) {
    return false;
  }
  const found = (await new Discovery(client).all()).filter(({ resource, group }) => `${resource}.${group}` === name);
  return (spec?.versions ?? []).every((each) => !each.served || found.some(({ version }) => version === each.name));
}

const nameOf = (object: ApiObject): string => object.metadata?.name ?? '';
