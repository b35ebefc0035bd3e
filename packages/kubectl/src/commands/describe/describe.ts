// Upstream: k8s.io/kubectl/pkg/cmd/describe/describe.go.

import { type ApiObject, groupVersion, isNotFound, qualified } from '@wherry/api';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { describeEvents } from '../../describers/events.ts';
import { describeGeneric } from '../../describers/generic.ts';
import { describers, withoutEvents } from '../../describers/index.ts';
import { Outline } from '../../describers/outline.ts';
import { CommandError } from '../../errors/command-error.ts';
import { scopeOf } from '../../objects/manifest-mapping.ts';
import { fetchTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import type { DiscoveredResource } from '../../session/discovery.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { DescribeFlags } from './command.ts';

export function describeAll(context: Context, args: readonly string[], flags: DescribeFlags): Promise<void> {
  if (args.length === 0 && flags.filename === undefined) {
    throw new CommandError(
      'You must specify the type of resource to describe. Use "wherry api-resources" for a complete list of supported resources.',
    );
  }
  return withSession(context, flags, async (session) => {
    const errors = new ErrorReporter(context);
    let described = 0;
    let failed = 0;
    // A type without names selects all objects of that type.
    const targets = await resolveTargets(session, args, { ...flags, impliesAll: true });
    for (const target of targets) {
      const text = await errors.attempt(async () => {
        const objects = await findObjects(session, target);
        const isByPrefix = objects[0]?.metadata?.name !== target.name;
        const showsEvents = String(flags.showEvents ?? (targets.length === 1 && !isByPrefix)) === 'true';
        const texts = await Promise.all(
          objects.map((object) => describe(session, target.resource, object, showsEvents)),
        );
        // kubectl ends the description of each object that it found by a prefix with an empty line.
        return texts.map((each) => (isByPrefix ? `${each}\n` : each)).join('');
      });
      if (text === undefined) {
        failed++;
      } else {
        await context.terminal.write(described++ > 0 ? `\n\n${text}` : text);
      }
    }
    if (described + failed > 0) {
      return;
    }
    context.terminal.err(
      flags.allNamespaces === true ? 'No resources found' : `No resources found in ${session.namespace} namespace.`,
    );
  });
}

/** The object with this name, or else all objects that have it as a name prefix. */
async function findObjects(session: Session, target: Target): Promise<readonly ApiObject[]> {
  try {
    return [await fetchTarget(session, target)];
  } catch (error) {
    if (!isNotFound(error)) {
      throw error;
    }
    const { items } = await session.client.list(target.resource, scopeOf(target.namespace));
    const found = items.filter(({ metadata }) => metadata?.name?.startsWith(target.name) === true);
    if (found.length === 0) {
      throw error;
    }
    const { resource } = target;
    return found.map((item) => ({ apiVersion: groupVersion(resource), kind: resource.kind, ...item }));
  }
}

async function describe(
  session: Session,
  resource: DiscoveredResource,
  object: ApiObject,
  showsEvents: boolean,
): Promise<string> {
  const outline = new Outline();
  const context = { client: session.client, nowMs: session.clock.now() };
  const key = qualified(resource);
  const describer = describers[key] ?? describeGeneric;
  await describer(object, outline, context);
  if (showsEvents && !withoutEvents.has(key)) {
    await describeEvents(object, outline, context);
  }
  return outline.text();
}
