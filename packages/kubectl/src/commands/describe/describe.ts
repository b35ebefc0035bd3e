// Upstream: k8s.io/kubectl/pkg/cmd/describe/describe.go.

import { type ApiObject, type Event, groupVersion, isNotFound, qualified, resources } from '@wherry/api';
import { byBytes } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { describeGeneric } from '../../describers/generic.ts';
import { describers, withoutEvents } from '../../describers/index.ts';
import { Outline } from '../../describers/outline.ts';
import { CommandError } from '../../errors/command-error.ts';
import { seenText } from '../../objects/event-times.ts';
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
    for (const target of await resolveTargets(session, args, { ...flags, impliesAll: true })) {
      const texts = await errors.attempt(async () => {
        const objects = await findObjects(session, target);
        return Promise.all(objects.map((object) => describe(session, target.resource, object, flags)));
      });
      if (texts === undefined) failed++;
      for (const text of texts ?? []) {
        if (described++ > 0) await context.terminal.write('\n\n');
        await context.terminal.write(text);
      }
    }
    if (described + failed > 0) return;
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
    if (!isNotFound(error)) throw error;
    const { items } = await session.client.list(target.resource, scopeOf(target.namespace));
    const found = items.filter(({ metadata }) => metadata?.name?.startsWith(target.name) === true);
    if (found.length === 0) throw error;
    const { resource } = target;
    return found.map((item) => ({ apiVersion: groupVersion(resource), kind: resource.kind, ...item }));
  }
}

async function describe(
  session: Session,
  resource: DiscoveredResource,
  object: ApiObject,
  flags: DescribeFlags,
): Promise<string> {
  const outline = new Outline();
  const nowMs = session.clock.now();
  const key = qualified(resource);
  const describer = describers[key] ?? describeGeneric;
  await describer(object, outline, { client: session.client, nowMs });
  if (String(flags.showEvents) === 'true' && !withoutEvents.has(key)) {
    describeEvents(outline, await listEvents(session, resource, object), nowMs);
  }
  return outline.text();
}

async function listEvents(
  session: Session,
  { kind, namespaced }: DiscoveredResource,
  { metadata }: ApiObject,
): Promise<readonly Event[]> {
  const fields = [`involvedObject.name=${metadata?.name}`, `involvedObject.kind=${kind}`];
  // Kubelets put the node's name in the uid field, so the uid is matched only for namespaced objects.
  if (namespaced && metadata?.uid !== undefined) fields.push(`involvedObject.uid=${metadata.uid}`);
  const { items } = await session.client.list(resources.events, {
    ...scopeOf(metadata?.namespace),
    fieldSelector: fields.join(','),
  });
  // Sorted by lastTimestamp alone, as in kubectl. The scheduler's events have none and come first.
  return items.toSorted((a, b) => byBytes(a.lastTimestamp ?? '', b.lastTimestamp ?? ''));
}

function describeEvents(outline: Outline, events: readonly Event[], nowMs: number): void {
  const rows = events.map((event) => {
    const { type = '', reason = '', message = '', source } = event;
    const component = source?.component ?? event.reportingComponent ?? '';
    return [type, reason, seenText(event, nowMs), component, message.trim()];
  });
  if (rows.length === 0) outline.field('Events', '<none>');
  else {
    // kubectl underlines Age with four dashes.
    const underline = ['----', '------', '----', '----', '-------'];
    outline.block('Events', (inner) => {
      inner.row('Type', 'Reason', 'Age', 'From', 'Message').row(...underline);
      for (const row of rows) inner.row(...row);
    });
  }
}
