// Upstream: k8s.io/kubectl/pkg/cmd/rollout/rollout.go and its subcommands.
import type { ApiObject, DaemonSet, Deployment, StatefulSet } from '@wherry/api';
import { pollUntil } from '@wherry/client';
import { rfc3339 } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { parseDryRun } from '../../command-line/dry-run.ts';
import { durationMs } from '../../command-line/durations.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { scopeOf } from '../../objects/manifest-mapping.ts';
import { report } from '../../objects/report.ts';
import { parseSelection } from '../../objects/selection.ts';
import { fetchTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { RolloutFlags } from './command.ts';
import { history, undo } from './revisions.ts';
import { rolloutStatus } from './status.ts';

const POLL_MS = 250;
const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

type Subcommand = (context: Context, session: Session, target: Target, flags: RolloutFlags) => Promise<void>;

export function rollout(
  context: Context,
  verb: keyof typeof subcommands,
  args: readonly string[],
  flags: RolloutFlags,
): Promise<void> {
  return withSession(context, flags, async (session) => {
    if (args.length === 0 && flags.filename === undefined) throw new CommandError('required resource not specified');
    const errors = new ErrorReporter(context);
    for (const target of await rolloutTargets(session, args, flags)) {
      await errors.attempt(() => subcommands[verb](context, session, target, flags));
    }
  });
}

/** A type without names selects all objects of that type. */
async function rolloutTargets(
  session: Session,
  args: readonly string[],
  flags: RolloutFlags,
): Promise<readonly Target[]> {
  if (flags.filename !== undefined || flags.selector !== undefined) return resolveTargets(session, args, flags);
  const selections = await parseSelection(args, session.discovery);
  const selectsAll = selections.some(({ name }) => name === undefined);
  return resolveTargets(session, args, selectsAll ? { ...flags, all: true } : flags);
}

const status: Subcommand = async (context, session, target, flags) => {
  const { clock, signal } = context;
  const timeoutMs = durationMs('--timeout', flags.timeout);
  const untilMs = timeoutMs > 0 ? clock.monotonicMs() + timeoutMs : Number.POSITIVE_INFINITY;
  let lastMessage = '';
  const done = await pollUntil(clock, POLL_MS, signal, async () => {
    const object = await fetchTarget<Deployment & DaemonSet & StatefulSet>(session, target);
    const { message, complete } = rolloutStatus(target.resource.kind, object);
    if (message !== lastMessage) context.terminal.out(message);
    lastMessage = message;
    if (complete || String(flags.watch) === 'false') return true;
    if (clock.monotonicMs() >= untilMs) throw new CommandError('timed out waiting for the condition');
    return false;
  });
  if (!done) signal.throwIfAborted();
};

const restart: Subcommand = async (context, session, target, flags) => {
  const { resource, name } = target;
  if (!['Deployment', 'DaemonSet', 'StatefulSet'].includes(resource.kind)) {
    throw new CommandError(`${resource.resource} "${name}" restarting is not supported`);
  }
  const object = await fetchTarget<Deployment>(session, target);
  if (object.spec?.paused === true) {
    throw new CommandError(`${qualified(target)} can't restart paused deployment (run rollout resume first)`);
  }
  const restartedAt = rfc3339(context.clock.now());
  if (object.spec?.template?.metadata?.annotations?.[RESTARTED_AT] === restartedAt) {
    throw new CommandError(
      `failed to create patch for ${name}: if restart has already been triggered within the past second, please wait before attempting to trigger another`,
    );
  }
  const patch = { spec: { template: { metadata: { annotations: { [RESTARTED_AT]: restartedAt } } } } };
  await patchAndReport(context, session, target, object, patch, flags, 'restarted');
};

function setPaused(paused: boolean): Subcommand {
  return async (context, session, target, flags) => {
    const { resource, name } = target;
    const done = paused ? 'paused' : 'resumed';
    if (resource.kind !== 'Deployment') {
      throw new CommandError(`${resource.resource} "${name}" ${paused ? 'pausing' : 'resuming'} is not supported`);
    }
    const object = await fetchTarget<Deployment>(session, target);
    if ((object.spec?.paused ?? false) === paused) {
      throw new CommandError(`${qualified(target)} is ${paused ? 'already' : 'not'} paused`);
    }
    await patchAndReport(context, session, target, object, { spec: { paused } }, flags, done);
  };
}

async function patchAndReport(
  context: Context,
  session: Session,
  { resource, namespace, name }: Target,
  object: ApiObject,
  patch: unknown,
  flags: RolloutFlags,
  done: string,
): Promise<void> {
  const strategy = parseDryRun(flags.dryRun);
  const options = { ...scopeOf(namespace), type: 'strategic', dryRun: strategy === 'server' } as const;
  const patched =
    strategy === 'client' ? object : await session.client.patch<ApiObject>(resource, name, patch, options);
  await report(context, flags, resource, patched, done);
}

/** `deployments.apps "web"`. */
function qualified({ resource, name }: Target): string {
  return `${resource.resource}${resource.group === '' ? '' : `.${resource.group}`} "${name}"`;
}

const subcommands = { status, history, undo, restart, pause: setPaused(true), resume: setPaused(false) };
