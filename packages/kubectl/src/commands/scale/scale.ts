// Upstream: k8s.io/kubectl/pkg/cmd/scale/scale.go.

import type { Scale } from '@wherry/api';
import { objectPath } from '@wherry/client';
import { declareWait } from '@wherry/daemon';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { parseInteger } from '../../command-line/integers.ts';
import { CommandError } from '../../errors/command-error.ts';
import { report } from '../../objects/report.ts';
import { fetchTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import { recorded, writeOptions } from '../../objects/write.ts';
import { getJson } from '../../session/get-json.ts';
import { deadlineAfter, pollUntilDeadline } from '../../session/poll.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { ScaleFlags } from './command.ts';

const REPLICAS_POLL = declareWait({
  id: 'kubectl-scale-poll',
  ms: 1_000,
  upstream: {
    source: 'staging/src/k8s.io/kubectl/pkg/cmd/scale/scale.go, RunScale',
    length: 'every second, with --timeout',
  },
  standing: {
    kind: 'unchecked',
    why: "Experiments run Wherry's commands, also on the official programs, so none of them measures kubectl.",
  },
});

export function scale(context: Context, args: readonly string[], flags: ScaleFlags): Promise<void> {
  const replicas = parseInteger('--replicas', flags.replicas);
  if (replicas < 0) {
    throw new CommandError(`The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0`);
  }
  return withSession(context, flags, async (session) => {
    const errors = new ErrorReporter(context);
    const targets = await resolveTargets(session, args, flags);
    if (targets.length === 0) {
      throw new CommandError('no objects passed to scale');
    }
    for (const target of targets) {
      await errors.attempt(() => scaleOne(session, target, replicas, flags));
    }
  });
}

async function scaleOne(session: Session, target: Target, replicas: number, flags: ScaleFlags): Promise<void> {
  const { resource, namespace, name } = target;
  const object = await fetchTarget(session, target);
  const expected = parseInteger('--current-replicas', flags.currentReplicas);
  // Like kubectl, the command prints the object that it has read. It knows the field of the replicas only in the
  // built-in kinds.
  const { spec } = object as { readonly spec?: object };
  const scaled = ['', 'apps'].includes(resource.group) ? { ...object, spec: { ...spec, replicas } } : object;
  if (flags.dryRun === 'client') {
    return report(session, flags, resource, scaled, 'scaled');
  }
  let { resourceVersion } = flags;
  if (expected !== -1) {
    const current = await getJson<Scale>(session.client, objectPath(resource, name, namespace, 'scale'));
    const actual = current.spec?.replicas ?? 0;
    if (expected !== actual) {
      throw new CommandError(`Expected replicas to be ${expected}, was ${actual}`);
    }
    // The precondition must still hold at the write.
    resourceVersion ??= current.metadata?.resourceVersion;
  }
  const options = { ...writeOptions(flags, namespace), type: 'merge' } as const;
  const patch = { metadata: { resourceVersion }, spec: { replicas } };
  await session.client.patch(resource, name, patch, { ...options, subresource: 'scale' });
  if (flags.changeCause !== undefined) {
    await session.client.patch(resource, name, recorded({}, flags), options);
  }
  const untilMs = deadlineAfter(session, flags.timeout);
  if (Number.isFinite(untilMs) && flags.dryRun === 'none') {
    await waitUntilScaled(session, target, replicas, untilMs);
  }
  await report(session, flags, resource, scaled, 'scaled');
}

/** The wait also ends when another client has changed the replicas. */
function waitUntilScaled(session: Session, target: Target, replicas: number, untilMs: number): Promise<void> {
  const { resource, namespace, name } = target;
  return pollUntilDeadline(
    session,
    { everyMs: REPLICAS_POLL.ms, untilMs, awaited: `"${name}" to be synced` },
    async () => {
      const { spec, status } = await getJson<Scale>(session.client, objectPath(resource, name, namespace, 'scale'));
      return (spec?.replicas ?? 0) !== replicas || (status?.replicas ?? 0) === replicas;
    },
  );
}
