// Upstream: k8s.io/kubectl/pkg/cmd/rollout/rollout.go and its subcommands.
import { type DaemonSet, type Deployment, qualified, type StatefulSet } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { parseInteger } from '../../command-line/integers.ts';
import { CommandError } from '../../errors/command-error.ts';
import { distinctKind } from '../../objects/kinds.ts';
import { fetchTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import { patchAndReport } from '../../objects/write.ts';
import { deadlineAfter } from '../../session/poll.ts';
import { type Session, withSession } from '../../session/session.ts';
import { watchUntil } from '../../session/watch-until.ts';
import type { RolloutFlags } from './command.ts';
import { history, REVISION, undo } from './revisions.ts';
import { rolloutStatus } from './status.ts';

const FIELD_MANAGER = 'wherry-rollout';
const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

type Workload = Deployment & DaemonSet & StatefulSet;
type Subcommand = (session: Session, target: Target, flags: RolloutFlags) => Promise<void>;

export function rollout(
  context: Context,
  verb: keyof typeof subcommands,
  args: readonly string[],
  flags: RolloutFlags,
): Promise<void> {
  return withSession(context, flags, async (session) => {
    if (args.length === 0 && flags.filename === undefined) {
      throw new CommandError('required resource not specified');
    }
    const errors = new ErrorReporter(context);
    // A type without names selects all objects of that type.
    const targets = await resolveTargets(session, args, { ...flags, impliesAll: true });
    if (targets.length === 0) {
      context.terminal.err(`No resources found in ${session.namespace} namespace.`);
    }
    for (const target of targets) {
      await errors.attempt(() => subcommands[verb](session, target, flags));
    }
  });
}

const status: Subcommand = async (session, target, flags) => {
  const wanted = parseInteger('--revision', flags.revision);
  if (wanted < 0) {
    throw new CommandError(`revision must be a positive integer: ${wanted}`);
  }
  const untilMs = deadlineAfter(session, flags.timeout);
  let lastMessage = '';
  const isComplete = (object: Workload | undefined): boolean => {
    if (object === undefined) {
      throw new CommandError('object has been deleted');
    }
    const running = object.metadata?.annotations?.[REVISION];
    if (wanted > 0 && distinctKind(target.resource) === 'Deployment' && wanted !== Number(running)) {
      throw new CommandError(`desired revision (${wanted}) is different from the running revision (${running ?? 0})`);
    }
    const { message, complete } = rolloutStatus(distinctKind(target.resource), object);
    if (message !== lastMessage) {
      session.terminal.out(message);
    }
    lastMessage = message;
    return complete;
  };
  if (isComplete(await fetchTarget<Workload>(session, target)) || String(flags.watch) === 'false') {
    return;
  }
  await watchUntil(session, target, { untilMs }, isComplete);
};

const restart: Subcommand = async (session, target, flags) => {
  const { resource, name } = target;
  if (!['Deployment', 'DaemonSet', 'StatefulSet'].includes(distinctKind(resource))) {
    throw new CommandError(`${resource.resource} "${name}" restarting is not supported`);
  }
  const object = await fetchTarget<Deployment>(session, target);
  if (object.spec?.paused === true) {
    throw new CommandError(
      `${qualified(resource)} "${name}" can't restart paused deployment (run rollout resume first)`,
    );
  }
  const restartedAt = rfc3339(session.clock.now());
  if (object.spec?.template?.metadata?.annotations?.[RESTARTED_AT] === restartedAt) {
    throw new CommandError(
      `failed to create patch for ${name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
    );
  }
  const body = { spec: { template: { metadata: { annotations: { [RESTARTED_AT]: restartedAt } } } } };
  await patchAndReport(session, target, flags, {
    object,
    patch: { type: 'strategic', body },
    manager: FIELD_MANAGER,
    done: 'restarted',
  });
};

function setPaused(paused: boolean): Subcommand {
  return async (session, target, flags) => {
    const { resource, name } = target;
    const done = paused ? 'paused' : 'resumed';
    if (distinctKind(resource) !== 'Deployment') {
      throw new CommandError(`${resource.resource} "${name}" ${paused ? 'pausing' : 'resuming'} is not supported`);
    }
    const object = await fetchTarget<Deployment>(session, target);
    if ((object.spec?.paused ?? false) === paused) {
      throw new CommandError(`${qualified(resource)} "${name}" is ${paused ? 'already' : 'not'} paused`);
    }
    const body = { spec: { paused: paused || null } };
    await patchAndReport(session, target, flags, {
      object,
      patch: { type: 'strategic', body },
      manager: FIELD_MANAGER,
      done,
    });
  };
}

const subcommands = { status, history, undo, restart, pause: setPaused(true), resume: setPaused(false) };
