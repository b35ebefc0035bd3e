import { getCondition, type Pod } from '@wherry/api';
import { readBody } from '@wherry/client';
import { counted, humanDuration, messageOf } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { parseSelection } from '../../objects/selection.ts';
import { type Session, withSession } from '../../session/session.ts';
import { columnsOf, wrapRow } from '../../terminal/wrap.ts';
import { attemptText, type PlacementAttempt } from './attempt-text.ts';
import type { OpenWhySources, WhyFlags, WhySources } from './command.ts';
import { presentTroubles } from './present.ts';

const NO_RECORD =
  'No scheduler has a record of choosing this node. Either the pod named it, or the record is gone: a scheduler keeps only its latest attempts, and none after a restart.';

export function why(context: Context, words: readonly string[], flags: WhyFlags, open: OpenWhySources): Promise<void> {
  if (flags.output !== undefined && flags.output !== 'json') {
    throw new CommandError('why knows only -o json');
  }
  return withSession(context, flags, async (session) => {
    const [target, ...more] = await parseSelection(isPodName(words) ? ['pods', ...words] : words, session.discovery);
    if (target?.name === undefined || more.length > 0) {
      throw new CommandError('why explains one object: name it');
    }
    const { resource, name } = target;
    const scope = resource.namespaced ? { namespace: session.namespace } : {};
    const object = await session.client.get(resource, name, scope);
    const isPod = resource.resource === 'pods' && resource.group === '';
    const sources = await open(flags);
    const schedulers = flags.scheduler ?? sources.schedulers;
    const hasAttempts = isPod && schedulers !== undefined;
    const attempts = hasAttempts ? await fetchAttempts(session, sources, schedulers, object) : [];
    const width = columnsOf(context);
    const {
      changes: history,
      gaps,
      lines,
    } = await sources.history(resource, object, flags.all === true, width !== undefined);
    const troubles = await presentTroubles(session.client, resource, object).catch((error: unknown) => {
      session.signal.throwIfAborted();
      session.terminal.err(`Warning: what is wrong with it now is not known: ${messageOf(error)}`);
      return [];
    });
    if (flags.output === 'json') {
      return context.terminal.out(
        JSON.stringify({ troubles, attempts, history, ...(gaps.length > 0 && { gaps }) }, undefined, 2),
      );
    }
    const isRecordMissing = hasAttempts && attempts.length === 0 && Boolean((object as Pod).spec?.nodeName);
    const scheduling = isPod
      ? [
          describeScheduling(object),
          ...(isRecordMissing ? [NO_RECORD] : []),
          ...attemptLines(context, attempts, flags),
          '',
        ]
      : [];
    const present = troubles.length === 0 ? [] : ['What is wrong now:', ...troubles.map((text) => `  ${text}`), ''];
    for (const line of [...present, ...scheduling, ...lines]) {
      context.terminal.out(wrapRow(line, width));
    }
  });
}

const isPodName = (words: readonly string[]): boolean => words.length === 1 && !words[0]?.includes('/');

function attemptLines(context: Context, attempts: readonly PlacementAttempt[], flags: WhyFlags): readonly string[] {
  const shown = flags.all === true ? attempts : attempts.slice(0, 1);
  const lines = shown.flatMap((attempt) => {
    const ago = humanDuration(context.clock.now() - Date.parse(attempt.time));
    return ['', ...attemptText(attempt, ago, flags.all === true, columnsOf(context))];
  });
  const hidden = attempts.length - shown.length;
  return hidden === 0 ? lines : [...lines, '', `${counted(hidden, 'earlier attempt')} (--all shows them)`];
}

/** The scheduling state from the Pod object, which is available even if no scheduler responds. */
function describeScheduling({ metadata, spec, status }: Pod): string {
  const name = `Pod ${metadata?.namespace}/${metadata?.name}`;
  if (spec?.nodeName) {
    return `${name} is on ${spec.nodeName}`;
  }
  const gates = (spec?.schedulingGates ?? []).map((gate) => gate.name);
  if (gates.length > 0) {
    return `${name} waits until its scheduling gates are removed: ${gates.join(', ')}`;
  }
  const condition = getCondition(status?.conditions, 'PodScheduled');
  return `${name} has no node${condition?.message ? `: ${condition.message}` : ' yet'}`;
}

/** Only the leading scheduler has attempts. They are matched by UID, to exclude an earlier pod of the same name. */
async function fetchAttempts(
  session: Session,
  sources: WhySources,
  schedulers: readonly string[],
  pod: Pod,
): Promise<readonly PlacementAttempt[]> {
  const { name = '', namespace = '', uid } = pod.metadata ?? {};
  if (schedulers.length === 0) {
    session.terminal.err('Warning: no scheduler of this cluster runs on this machine; name one with --scheduler');
  }
  for (const server of schedulers) {
    const transport = await sources.connect(server, session);
    try {
      const path = `/attempts?pod=${encodeURIComponent(`${namespace}/${name}`)}`;
      const response = await transport.request({ method: 'GET', path, signal: session.signal });
      const text = (await readBody(response)).toString('utf8');
      const body = JSON.parse(text) as { attempts?: readonly PlacementAttempt[]; message?: string };
      if (body.attempts === undefined) {
        throw new Error(body.message ?? `it answers ${response.status}`);
      }
      const attempts = body.attempts.filter((attempt) => attempt.uid === uid);
      if (attempts.length > 0) {
        return attempts;
      }
    } catch (error) {
      const cause = messageOf(error);
      session.terminal.err(`Warning: scheduler ${server} returned no attempts: ${cause}`);
    } finally {
      await transport.close();
    }
  }
  return [];
}
