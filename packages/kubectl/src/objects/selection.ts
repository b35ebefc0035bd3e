// Upstream: k8s.io/cli-runtime/pkg/resource/builder.go, ResourceTypeOrNameArgs.
import { CommandError } from '../errors/command-error.ts';
import type { DiscoveredResource, Discovery } from '../session/discovery.ts';

/** What a command's arguments select: one object by name, or a collection. */
export interface Selection {
  readonly resource: DiscoveredResource;
  /** Undefined selects all objects that match the selectors. */
  readonly name?: string;
  /** The namespace from a manifest; otherwise the session's applies. */
  readonly namespace?: string;
}

/** Parses `pods`, `pods a b`, `pod/a deploy/b`, `pods,services` and `all`. */
export async function parseSelection(args: readonly string[], discovery: Discovery): Promise<readonly Selection[]> {
  const [first, ...rest] = args;
  if (first === undefined) {
    throw new CommandError('You must specify the type of resource, for example: pods, deployment/web, all');
  }
  if (first.includes('/')) return Promise.all(args.map((argument) => parseTypeAndName(argument, discovery)));
  const types = (await Promise.all(first.split(',').map((type) => expandType(type, discovery)))).flat();
  if (rest.length === 0) return types.map((resource) => ({ resource }));
  const slashed = rest.find((name) => name.includes('/'));
  if (slashed !== undefined)
    throw new CommandError(
      `there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'`,
    );
  return types.flatMap((resource) => rest.map((name) => ({ resource, name })));
}

async function parseTypeAndName(argument: string, discovery: Discovery): Promise<Selection> {
  const [type = '', name = '', ...more] = argument.split('/');
  if (type === '' || name === '' || more.length > 0)
    throw new CommandError(`arguments in resource/name form may not have more than one slash`);
  return { resource: await discovery.find(type), name };
}

async function expandType(type: string, discovery: Discovery): Promise<readonly DiscoveredResource[]> {
  const category = await discovery.category(type);
  return category.length > 0 ? category : [await discovery.find(type)];
}
