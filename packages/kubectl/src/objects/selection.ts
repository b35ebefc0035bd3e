// Upstream: k8s.io/cli-runtime/pkg/resource/builder.go, ResourceTypeOrNameArgs.
import type { ApiObject } from '@wherry/api';
import type { FileFlags, SelectorFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';
import type { DiscoveredResource, Discovery } from '../session/discovery.ts';
import type { Session } from '../session/session.ts';
import { mapManifests, nameOf, scopeOf, selectManifests } from './manifest-mapping.ts';

/** What a command's arguments select: one object by name, or a collection. */
export interface Selection {
  readonly resource: DiscoveredResource;
  /** Undefined selects all objects that match the selectors. */
  readonly name?: string;
  /** The namespace from a manifest; otherwise the session's applies. */
  readonly namespace?: string;
  /** The manifest that names the object. */
  readonly manifest?: ApiObject;
}

/** Parses `pods`, `pods a b`, `pod/a deploy/b`, `pods,services` and `all`. */
export async function parseSelection(args: readonly string[], discovery: Discovery): Promise<readonly Selection[]> {
  const [first, ...rest] = args;
  if (first === undefined) {
    throw new CommandError('You must specify the type of resource, for example: pods, deployment/web, all');
  }
  const slashed = args.filter((argument) => argument.includes('/'));
  if (slashed.length === args.length) {
    return Promise.all(args.map((argument) => parseTypeAndName(argument, discovery)));
  }
  if (slashed.length > 0) {
    throw new CommandError(
      `there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'`,
    );
  }
  if (rest.includes('')) {
    throw new CommandError('resource name may not be empty');
  }
  const types = (await Promise.all([...new Set(first.split(','))].map((type) => expandType(type, discovery)))).flat();
  if (rest.length === 0) {
    return types.map((resource) => ({ resource }));
  }
  return types.flatMap((resource) => rest.map((name) => ({ resource, name })));
}

async function parseTypeAndName(argument: string, discovery: Discovery): Promise<Selection> {
  const [type = '', name = '', ...more] = argument.split('/');
  if (more.length > 0) {
    throw new CommandError('arguments in resource/name form may not have more than one slash');
  }
  if (type === '' || name === '' || type.includes(',')) {
    throw new CommandError('arguments in resource/name form must have a single resource and name');
  }
  return { resource: await discovery.find(type), name };
}

async function expandType(type: string, discovery: Discovery): Promise<readonly DiscoveredResource[]> {
  const category = await discovery.category(type);
  return category.length > 0 ? category : [await discovery.find(type)];
}

export type SelectionFlags = FileFlags &
  SelectorFlags & { readonly allNamespaces?: boolean; readonly fieldSelector?: string };

/**
 * What the arguments or -f select.
 * @throws CommandError if a flag contradicts them, since it must not be ignored
 */
export async function resolveSelections(
  session: Session,
  args: readonly string[],
  flags: SelectionFlags,
): Promise<readonly Selection[]> {
  const hasSelector = Boolean(flags.selector || flags.fieldSelector);
  if (flags.all === true && hasSelector) {
    throw new CommandError('cannot set --all and a selector at the same time');
  }
  if (flags.filename !== undefined) {
    if (args.length > 0) {
      throw new CommandError(
        'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
      );
    }
    if (flags.fieldSelector) {
      throw new CommandError('--field-selector cannot be used with -f');
    }
    const mapped = await mapManifests(session, await selectManifests(session, flags));
    return mapped.map(({ resource, namespace, object }) => ({
      resource,
      ...scopeOf(namespace),
      name: nameOf(object),
      manifest: object,
    }));
  }
  if (session.isLocal) {
    throw new CommandError('you must specify resources by --filename when --local is set');
  }
  const selections = await parseSelection(args, session.discovery);
  const named = selections.filter(({ name }) => name !== undefined);
  if (named.length > 0 && (hasSelector || flags.all === true)) {
    throw new CommandError('name cannot be provided when a selector is specified');
  }
  if (flags.allNamespaces === true && named.some(({ resource }) => resource.namespaced)) {
    throw new CommandError('a resource cannot be retrieved by name across all namespaces');
  }
  return selections;
}
