// Upstream: k8s.io/kubectl/pkg/cmd/wait/wait.go.

import { type ApiObject, groupVersion } from '@wherry/api';
import { unlessNotFound } from '@wherry/client';
import { declareWait } from '@wherry/daemon';
import type { Context } from '../../command-line/context.ts';
import { durationMs } from '../../command-line/durations.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { conditionOn, fetchTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import { displayName, parseOutput, printObjects } from '../../printers/printer.ts';
import { pollUntilDeadline } from '../../session/poll.ts';
import { type Session, withSession } from '../../session/session.ts';
import { watchUntil } from '../../session/watch-until.ts';
import type { WaitFlags } from './command.ts';
import { isMet, parseCondition, type WaitCondition } from './condition.ts';

const CREATION_POLL = declareWait({
  id: 'kubectl-creation-poll',
  ms: 500,
  upstream: {
    source: 'staging/src/k8s.io/kubectl/pkg/cmd/wait/wait.go, RunWait',
    length: 'every 500 ms, for --for=create',
  },
  standing: { kind: 'short' },
});

const WEEK_MS = 7 * 24 * 60 * 60 * 1000;

export function wait(context: Context, args: readonly string[], flags: WaitFlags): Promise<void> {
  const conditions = (flags.for ?? ['']).map(parseCondition);
  const timeoutMs = durationMs('--timeout', flags.timeout);
  const untilMs = context.clock.monotonicMs() + (timeoutMs < 0 ? WEEK_MS : timeoutMs);
  const isDeletion = conditions.some(({ kind }) => kind === 'delete');
  const isCreation = conditions.some(({ kind }) => kind === 'create');
  return withSession(context, flags, async (session) => {
    let targets: readonly Target[] = [];
    await pollUntilDeadline(session, { everyMs: CREATION_POLL.ms, untilMs }, async () => {
      targets = await resolveTargets(session, args, flags);
      return targets.length > 0 || !isCreation;
    });
    if (targets.length === 0 && !isDeletion) {
      throw new CommandError('no matching resources found');
    }
    const errors = new ErrorReporter(context);
    for (const target of targets) {
      await errors.attempt(async () => {
        const request = fetchTarget(session, target);
        const first = await (isDeletion || isCreation ? unlessNotFound(request) : request);
        if (first === undefined && !isCreation) {
          return;
        }
        const progress = new Progress(conditions);
        if (!progress.advance(first)) {
          if (timeoutMs === 0) {
            throw new CommandError(`condition not met for ${target.resource.resource}/${target.name}`);
          }
          await watchUntil(session, target, { untilMs, awaited: conditionOn(target) }, (state) =>
            progress.advance(state),
          );
        }
        // kubectl prints the object once for each condition.
        for (const _ of conditions) {
          await printMet(session, target, progress.lastSeen, flags);
        }
      });
    }
  });
}

/** Follows one object through the conditions, in their order. */
class Progress {
  readonly #unmet: WaitCondition[];
  /** The last state in which the object existed. */
  lastSeen: ApiObject | undefined;

  constructor(conditions: readonly WaitCondition[]) {
    this.#unmet = [...conditions];
  }

  /** @returns whether all conditions have been met */
  advance(object: ApiObject | undefined): boolean {
    const isReplaced = this.lastSeen !== undefined && object?.metadata?.uid !== this.lastSeen.metadata?.uid;
    this.lastSeen = object ?? this.lastSeen;
    for (const next of [...this.#unmet]) {
      // A new object with the same name shows that the old one was deleted.
      const state = next.kind === 'delete' && isReplaced ? undefined : object;
      if (!isMet(next, state)) {
        return false;
      }
      this.#unmet.shift();
    }
    return true;
  }
}

async function printMet(
  { terminal, machine }: Session,
  { resource, name }: Target,
  object: ApiObject | undefined,
  flags: WaitFlags,
): Promise<void> {
  const format = parseOutput(flags.output, machine);
  if (format.kind === 'table' || object === undefined) {
    return terminal.out(`${displayName(resource, name)} condition met`);
  }
  // The items of a list may lack these.
  const typed = { apiVersion: groupVersion(resource), kind: resource.kind, ...object };
  await terminal.write(printObjects(format, [{ resource, object: typed }], true));
}
