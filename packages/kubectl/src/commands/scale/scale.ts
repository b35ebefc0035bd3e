// Upstream: k8s.io/kubectl/pkg/cmd/scale/scale.go.

import type { ApiObject, Scale } from '@wherry/api';
import { objectPath, pollUntil } from '@wherry/client';
import type { Context } from '../../command-line/context.ts';
import { parseDryRun } from '../../command-line/dry-run.ts';
import { durationMs } from '../../command-line/durations.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { scopeOf } from '../../objects/manifest-mapping.ts';
import { report } from '../../objects/report.ts';
import { fetchTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import { getJson } from '../../session/get-json.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { ScaleFlags } from './command.ts';

const POLL_MS = 250;

export function scale(context: Context, args: readonly string[], flags: ScaleFlags): Promise<void> {
  const replicas = Number(flags.replicas);
  if (!Number.isInteger(replicas) || replicas < 0) {
    throw new CommandError(`The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0`);
  }
  return withSession(context, flags, async (session) => {
    const errors = new ErrorReporter(context);
    const targets = await resolveTargets(session, args, flags);
    if (targets.length === 0) throw new CommandError('no objects passed to scale');
    for (const target of targets) await errors.attempt(() => scaleOne(context, session, target, replicas, flags));
  });
}

async function scaleOne(
  context: Context,
  session: Session,
  target: Target,
  replicas: number,
  flags: ScaleFlags,
): Promise<void> {
  const { resource, namespace, name } = target;
  const strategy = parseDryRun(flags.dryRun);
  const path = objectPath(resource, name, namespace, 'scale');
  const current = await getJson<Scale>(session.client, path);
  const actual = current.spec?.replicas ?? 0;
  const expected = Number(flags.currentReplicas);
  if (expected !== -1 && expected !== actual) {
    throw new CommandError(`Expected replicas to be ${expected}, was ${actual}`);
  }
  if (strategy !== 'client') {
    const { resourceVersion } = flags;
    const patch = { ...(resourceVersion === undefined ? {} : { metadata: { resourceVersion } }), spec: { replicas } };
    await session.client.patch<ApiObject>(resource, name, patch, {
      ...scopeOf(namespace),
      subresource: 'scale',
      type: 'merge',
      dryRun: strategy === 'server',
    });
  }
  const timeoutMs = durationMs('--timeout', flags.timeout);
  if (timeoutMs > 0) await waitUntilScaled(context, session, target, replicas, timeoutMs);
  await report(context, flags, resource, await fetchTarget(session, target), 'scaled');
}

async function waitUntilScaled(
  context: Context,
  session: Session,
  target: Target,
  replicas: number,
  timeoutMs: number,
): Promise<void> {
  const { clock, signal } = context;
  const untilMs = clock.monotonicMs() + timeoutMs;
  const done = await pollUntil(clock, POLL_MS, signal, async () => {
    const { metadata, status } = await fetchTarget<
      ApiObject & { status?: { observedGeneration?: number; replicas?: number } }
    >(session, target);
    if ((status?.observedGeneration ?? 0) >= (metadata?.generation ?? 0) && (status?.replicas ?? 0) === replicas)
      return true;
    if (clock.monotonicMs() >= untilMs) throw new CommandError('timed out waiting for the condition');
    return false;
  });
  if (!done) signal.throwIfAborted();
}
