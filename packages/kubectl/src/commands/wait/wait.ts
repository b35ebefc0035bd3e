// Upstream: k8s.io/kubectl/pkg/cmd/wait/wait.go.

import type { ApiObject } from '@wherry/api';
import { pollUntil, unlessNotFound } from '@wherry/client';
import type { Context } from '../../command-line/context.ts';
import { durationMs } from '../../command-line/durations.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { fetchTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import { displayName, parseOutput, printObjects } from '../../printers/printer.ts';
import { pollUntilDeadline } from '../../session/poll.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { WaitFlags } from './command.ts';
import { isMet, parseCondition, type WaitCondition } from './condition.ts';

const POLL_MS = 200;
const WEEK_MS = 7 * 24 * 60 * 60 * 1000;

export function wait(context: Context, args: readonly string[], flags: WaitFlags): Promise<void> {
  const conditions = (flags.for ?? ['']).map(parseCondition);
  const timeoutMs = durationMs('--timeout', flags.timeout);
  const untilMs = context.clock.monotonicMs() + (timeoutMs < 0 ? WEEK_MS : timeoutMs);
  return withSession(context, flags, async (session) => {
    const isDeletion = conditions.some(({ kind }) => kind === 'delete');
    const targets = await waitForTargets(session, args, flags, conditions, untilMs);
    if (targets.length === 0 && !isDeletion) throw new CommandError('no matching resources found');
    const errors = new ErrorReporter(context);
    for (const target of targets) {
      await errors.attempt(async () => {
        let object: ApiObject | undefined;
        // Remember the object's uid. If it is already gone, there is nothing to wait for.
        const before = isDeletion ? await unlessNotFound(fetchTarget(session, target)) : undefined;
        if (isDeletion && before === undefined) return;
        for (const condition of conditions)
          object = await waitUntilMet(session, target, condition, untilMs, before?.metadata?.uid);
        const format = parseOutput(flags.output, context.machine);
        const shown = object ?? before;
        if (format.kind === 'table' || shown === undefined) {
          context.terminal.out(`${displayName(target.resource, target.name)} condition met`);
        } else {
          await context.terminal.write(printObjects(format, [{ resource: target.resource, object: shown }], true));
        }
      });
    }
  });
}

/** Resolves the targets. With --for=create, polls until the selector matches something. */
async function waitForTargets(
  session: Session,
  args: readonly string[],
  flags: WaitFlags,
  conditions: readonly WaitCondition[],
  untilMs: number,
): Promise<readonly Target[]> {
  const { clock, signal } = session;
  let targets = await resolveTargets(session, args, flags);
  if (!conditions.some(({ kind }) => kind === 'create')) return targets;
  await pollUntil(clock, POLL_MS, signal, async () => {
    if (targets.length > 0 || clock.monotonicMs() >= untilMs) return true;
    targets = await resolveTargets(session, args, flags);
    return targets.length > 0;
  });
  return targets;
}

/** @param uid of the object whose deletion is awaited; a new object with the same name counts as deleted */
async function waitUntilMet(
  session: Session,
  target: Target,
  condition: WaitCondition,
  untilMs: number,
  uid: string | undefined,
): Promise<ApiObject | undefined> {
  let object: ApiObject | undefined;
  const mayBeMissing = condition.kind === 'create' || condition.kind === 'delete';
  const on = `${target.resource.resource}/${target.name}`;
  await pollUntilDeadline(session, { everyMs: POLL_MS, untilMs, on }, async () => {
    object = mayBeMissing ? await unlessNotFound(fetchTarget(session, target)) : await fetchTarget(session, target);
    if (uid !== undefined && object !== undefined && object.metadata?.uid !== uid) object = undefined;
    return isMet(condition, object);
  });
  return object;
}
