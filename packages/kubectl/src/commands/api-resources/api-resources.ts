// Upstream: k8s.io/kubectl/pkg/cmd/apiresources/apiresources.go and apiversions.go.
import { groupVersion, qualified } from '@wherry/api';
import { byBytes } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import type { ConnectionFlags } from '../../command-line/flags.ts';
import { CommandError } from '../../errors/command-error.ts';
import { alignColumns } from '../../printers/columns.ts';
import type { DiscoveredResource } from '../../session/discovery.ts';
import { getJson } from '../../session/get-json.ts';
import { withSession } from '../../session/session.ts';
import type { ApiResourcesFlags } from './command.ts';

export function apiResources(context: Context, flags: ApiResourcesFlags): Promise<void> {
  const { output, sortBy } = flags;
  if (output !== undefined && output !== 'wide' && output !== 'name') {
    throw new CommandError(`--output ${output} is not available`);
  }
  if (sortBy !== undefined && sortBy !== 'name' && sortBy !== 'kind') {
    throw new CommandError('--sort-by accepts only name or kind');
  }
  return withSession(context, flags, async ({ discovery }) => {
    const shown = preferred(await discovery.all()).filter((resource) => matchesFilters(resource, flags));
    const key = sortBy === 'name' ? 'resource' : sortBy;
    shown.sort((a, b) =>
      key === undefined ? byBytes(a.group, b.group) || byBytes(a.resource, b.resource) : byBytes(a[key], b[key]),
    );
    if (output === 'name') {
      for (const resource of shown) {
        context.terminal.out(qualified(resource));
      }
      return discovery.requireComplete();
    }
    const isWide = output === 'wide';
    const rows = shown.map((resource) => row(resource, isWide));
    const heading = ['NAME', 'SHORTNAMES', 'APIVERSION', 'NAMESPACED', 'KIND'];
    if (isWide) {
      heading.push('VERBS', 'CATEGORIES');
    }
    for (const line of alignColumns(flags.headers ? [heading, ...rows] : rows)) {
      context.terminal.out(line);
    }
    await discovery.requireComplete();
  });
}

function row(
  { resource, shortNames, group, version, namespaced, kind, verbs, categories }: DiscoveredResource,
  isWide: boolean,
) {
  return [
    resource,
    shortNames.join(','),
    groupVersion({ group, version }),
    String(namespaced),
    kind,
    ...(isWide ? [verbs.toSorted().join(','), categories.join(',')] : []),
  ];
}

/** Returns each resource once, in the first version that the server lists for its group, which is the preferred one. */
function preferred(all: readonly DiscoveredResource[]): DiscoveredResource[] {
  const versions = new Map<string, DiscoveredResource>();
  for (const resource of all) {
    const key = `${resource.resource}.${resource.group}`;
    if (!versions.has(key)) {
      versions.set(key, resource);
    }
  }
  return [...versions.values()];
}

function matchesFilters(resource: DiscoveredResource, flags: ApiResourcesFlags): boolean {
  if (flags.apiGroup !== undefined && resource.group !== flags.apiGroup) {
    return false;
  }
  if (flags.namespaced !== undefined && String(resource.namespaced) !== String(flags.namespaced)) {
    return false;
  }
  if (flags.verbs?.every((verb) => resource.verbs.includes(verb)) === false) {
    return false;
  }
  return flags.categories?.every((category) => resource.categories.includes(category)) !== false;
}

export function apiVersions(context: Context, flags: ConnectionFlags): Promise<void> {
  return withSession(context, flags, async ({ client }) => {
    const core = await getJson<{ readonly versions?: readonly string[] }>(client, '/api');
    const { groups = [] } = await getJson<{
      readonly groups?: readonly { readonly versions: readonly { readonly groupVersion: string }[] }[];
    }>(client, '/apis');
    const all = [
      ...(core.versions ?? []),
      ...groups.flatMap(({ versions }) => versions.map((version) => version.groupVersion)),
    ];
    for (const version of all.sort(byBytes)) {
      context.terminal.out(version);
    }
  });
}
