import type { ApiObject } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';
import type { Context } from '../command-line/context.ts';
import { ErrorReporter } from '../command-line/error-reporter.ts';
import type { ConnectionFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';
import type { DiscoveredResource } from '../session/discovery.ts';
import { type Session, withSession } from '../session/session.ts';
import { scopeOf } from './manifest-mapping.ts';
import type { SelectionFlags } from './selection.ts';
import { resolveSelections } from './selection.ts';

/** One object that a command operates on. */
export interface Target {
  readonly resource: DiscoveredResource;
  /** Undefined for a cluster-scoped resource. */
  readonly namespace: string | undefined;
  readonly name: string;
  /** The manifest that names the object. */
  readonly manifest?: ApiObject;
}

type TargetsFlags = SelectionFlags & {
  /** A type without names selects all of its objects, even without --all. */
  readonly impliesAll?: boolean;
};

const NO_RESOURCE_MESSAGE = `You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`;

/** Opens a session and runs `work` on each target. A target that fails is reported, and does not stop the others. */
export function forEachTarget(
  context: Context,
  args: readonly string[],
  flags: ConnectionFlags & TargetsFlags,
  work: (session: Session, target: Target) => Promise<void>,
): Promise<void> {
  return withSession(context, flags, async (session) => {
    const errors = new ErrorReporter(context);
    for (const target of await resolveTargets(session, args, flags)) {
      await errors.attempt(() => work(session, target));
    }
  });
}

/** Resolves manifests, names or selectors to targets. Objects given by name are not checked for existence. */
export async function resolveTargets(
  session: Session,
  args: readonly string[],
  flags: TargetsFlags,
): Promise<readonly Target[]> {
  const targets: Target[] = [];
  if (args.length === 0 && flags.filename === undefined) {
    throw new CommandError(NO_RESOURCE_MESSAGE);
  }
  for (const { name, ...selection } of await resolveSelections(session, args, flags)) {
    const { resource } = selection;
    const namespace = resource.namespaced ? (selection.namespace ?? session.namespace) : undefined;
    if (name !== undefined) {
      targets.push({ ...selection, namespace, name });
    } else {
      targets.push(...(await listTargets(session, resource, namespace, flags)));
    }
  }
  return targets;
}

async function listTargets(
  session: Session,
  resource: DiscoveredResource,
  namespace: string | undefined,
  flags: TargetsFlags,
): Promise<readonly Target[]> {
  const { selector, fieldSelector, all, allNamespaces } = flags;
  // An empty selector, as from an unset variable of the shell, must not select everything.
  if (!selector && !fieldSelector && all !== true && flags.impliesAll !== true) {
    throw new CommandError('resource(s) were provided, but no name was specified');
  }
  const { items } = await session.client.list(resource, {
    ...(allNamespaces === true ? {} : scopeOf(namespace)),
    ...withoutUndefined({ labelSelector: selector, fieldSelector }),
  });
  return items.map(({ metadata }) => ({
    resource,
    namespace: resource.namespaced ? (metadata.namespace ?? namespace) : undefined,
    name: metadata.name,
  }));
}

/** Gets the current object, with apiVersion and kind. */
export function fetchTarget<T extends ApiObject = ApiObject>(session: Session, target: Target): Promise<T> {
  if (session.isLocal) {
    return Promise.resolve(target.manifest as T);
  }
  return session.client.get(target.resource, target.name, scopeOf(target.namespace)) as Promise<T>;
}

/** What `wait` and `delete` have waited for, in the message of a timeout. */
export function conditionOn({ resource, name }: Target): string {
  return `the condition on ${resource.resource}/${name}`;
}
