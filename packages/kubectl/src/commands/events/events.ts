// Upstream: k8s.io/kubectl/pkg/cmd/events/events.go.
import { type Event, resources } from '@wherry/api';
import { collectionPath } from '@wherry/client';
import type { Context } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { lastMs, seenText } from '../../objects/event-times.ts';
import { ColumnAligner } from '../../printers/columns.ts';
import { parseOutput, printObjects } from '../../printers/printer.ts';
import { type Session, withSession } from '../../session/session.ts';
import { watchOnce } from '../../session/watch-once.ts';
import type { EventFlags } from './command.ts';

export function events(context: Context, flags: EventFlags): Promise<void> {
  const unknown = flags.types?.find((type) => !['normal', 'warning'].includes(type.toLowerCase()));
  if (unknown !== undefined) {
    throw new CommandError(`valid --types are Normal or Warning, not "${unknown}"`);
  }
  return withSession(context, flags, (session) => show(session, flags));
}

async function show(session: Session, flags: EventFlags): Promise<void> {
  const scope = {
    ...(flags.allNamespaces === true ? {} : { namespace: session.namespace }),
    ...(await fieldSelector(session, flags)),
  };
  const list = await session.client.list(resources.events, scope);
  const selected = list.items.filter((event) => matchesTypes(event, flags)).sort((a, b) => lastMs(a) - lastMs(b));
  const format = parseOutput(flags.output, session.machine);
  const changes = async function* (): AsyncGenerator<Event> {
    const { namespace, ...selector } = scope;
    const query = new URLSearchParams({
      ...selector,
      watch: 'true',
      resourceVersion: list.metadata.resourceVersion ?? '',
    });
    const path = `${collectionPath(resources.events, namespace)}?${query}`;
    for await (const { type, object } of watchOnce<Event>(session, path, 'application/json')) {
      if (type !== 'DELETED' && matchesTypes(object, flags)) {
        yield object;
      }
    }
  };
  if (format.kind !== 'table') {
    const resource = await session.discovery.find('events');
    const printed = (event: Event) => ({ resource, object: { apiVersion: 'v1', kind: 'Event', ...event } });
    if (flags.watch !== true) {
      return session.terminal.write(printObjects(format, selected.map(printed), false));
    }
    let separator = '';
    for (const events of [selected, changes()]) {
      for await (const event of events) {
        await session.terminal.write(separator + printObjects(format, [printed(event)], true));
        if (format.kind === 'yaml') {
          separator = '---\n';
        }
      }
    }
    return;
  }
  if (selected.length === 0 && flags.watch !== true) {
    session.terminal.err(
      flags.allNamespaces === true ? 'No events found.' : `No events found in ${session.namespace} namespace.`,
    );
    return;
  }
  const heading = ['LAST SEEN', 'TYPE', 'REASON', 'OBJECT', 'MESSAGE'];
  if (flags.allNamespaces === true) {
    heading.unshift('NAMESPACE');
  }
  const aligner = new ColumnAligner();
  const rows = selected.map((event) => row(session, event, flags));
  for (const line of aligner.align(flags.headers ? [heading, ...rows] : rows)) {
    session.terminal.out(line);
  }
  if (flags.watch !== true) {
    return;
  }
  for await (const event of changes()) {
    for (const line of aligner.align([row(session, event, flags)])) {
      session.terminal.out(line);
    }
  }
}

async function fieldSelector(session: Session, flags: EventFlags): Promise<{ readonly fieldSelector?: string }> {
  if (flags.for === undefined) {
    return {};
  }
  const [type = '', name = ''] = flags.for.split('/');
  if (name === '') {
    throw new CommandError('--for must be in resource/name form');
  }
  const { kind } = await session.discovery.find(type);
  return { fieldSelector: `involvedObject.kind=${kind},involvedObject.name=${name}` };
}

function matchesTypes({ type = '' }: Event, flags: EventFlags): boolean {
  return flags.types === undefined || flags.types.some((allowed) => allowed.toLowerCase() === type.toLowerCase());
}

function row(context: Context, event: Event, flags: EventFlags): readonly string[] {
  const { involvedObject: object } = event;
  return [
    ...(flags.allNamespaces === true ? [event.metadata?.namespace ?? ''] : []),
    seenText(event, context.clock.now()),
    event.type ?? '',
    event.reason ?? '',
    `${object?.kind ?? ''}/${object?.name ?? ''}`,
    (event.message ?? '').trim(),
  ];
}
