// Upstream: k8s.io/kubectl/pkg/cmd/delete/delete.go.
import { isNotFound } from '@wherry/api';
import type { DeleteOptions } from '@wherry/client';
import { type Context, outcomeOf } from '../../command-line/context.ts';
import { type DryRun, dryRunSuffix, parseDryRun } from '../../command-line/dry-run.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { parseInteger } from '../../command-line/integers.ts';
import { CommandError } from '../../errors/command-error.ts';
import { deleteOptions, deleteTarget, waitUntilGone } from '../../objects/deletion.ts';
import { fetchTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import { sendRaw } from '../../objects/write.ts';
import { displayName, qualifiedName } from '../../printers/printer.ts';
import { deadlineAfter } from '../../session/poll.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { DeleteFlags } from './command.ts';

type Deleted = Target & { readonly uid: string | undefined };

export function remove(context: Context, args: readonly string[], flags: DeleteFlags): Promise<void> {
  const gracePeriod = parseInteger('--grace-period', flags.gracePeriod);
  if (flags.force === true && gracePeriod > 0) {
    throw new CommandError('--force and --grace-period greater than 0 cannot be specified together');
  }
  if (flags.output && flags.output !== 'name') {
    throw new CommandError(`unexpected -o output mode: ${flags.output}. We only support '-o name'`);
  }
  const isImmediate = flags.force === true && flags.now !== true;
  const options = deleteOptions(isImmediate ? { ...flags, gracePeriod: '0' } : flags);
  const strategy = parseDryRun(flags.dryRun);
  return withSession(context, flags, async (session) => {
    if (flags.raw !== undefined) {
      if (args.length > 0 || strategy !== 'none') {
        throw new CommandError('--raw takes neither arguments nor --dry-run');
      }
      return sendRaw(session, 'DELETE', flags.raw, flags);
    }
    if (isImmediate) {
      context.terminal.err(
        'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.',
      );
    }
    const targets = await resolveTargets(session, args, flags);
    if (targets.length === 0 && !outcomeOf(context).exitCode) {
      context.terminal.out('No resources found');
    }
    if (flags.interactive === true && !(await isConfirmed(context, targets))) {
      return context.terminal.out('deletion is cancelled');
    }
    const errors = new ErrorReporter(context);
    const deleted: Deleted[] = [];
    for (const target of targets) {
      const result = await errors.attempt(() => deleteOne(session, target, flags, options, strategy));
      if (result === undefined || result === 'missing') {
        continue;
      }
      context.terminal.out(deletedText(target, flags, options, strategy));
      if (strategy === 'none') {
        deleted.push(result);
      }
    }
    if (String(flags.wait) !== 'true') {
      return;
    }
    const untilMs = deadlineAfter(context, flags.timeout);
    for (const result of deleted) {
      await errors.attempt(async () => waitUntilGone(session, result, untilMs));
    }
  });
}

async function isConfirmed({ terminal, machine }: Context, targets: readonly Target[]): Promise<boolean> {
  terminal.out(`You are about to delete the following ${targets.length} resource(s):`);
  for (const { resource, name } of targets) {
    terminal.out(displayName(resource, name));
  }
  await terminal.write('Do you want to continue? (y/N): ');
  return (await machine.readLine())?.trim().toLowerCase() === 'y';
}

function deletedText(target: Target, flags: DeleteFlags, options: DeleteOptions, strategy: DryRun): string {
  if (flags.output === 'name') {
    return displayName(target.resource, target.name);
  }
  const forced = options.gracePeriodSeconds === 0 ? 'force ' : '';
  return `${qualifiedName(target.resource)} "${target.name}" ${forced}deleted${dryRunSuffix(strategy)}`;
}

async function deleteOne(
  session: Session,
  target: Target,
  flags: DeleteFlags,
  options: DeleteOptions,
  strategy: DryRun,
): Promise<Deleted | 'missing'> {
  try {
    if (strategy === 'client') {
      await fetchTarget(session, target);
      return { ...target, uid: undefined };
    }
    return await deleteTarget(session, target, { ...options, dryRun: strategy === 'server' });
  } catch (error) {
    if (flags.ignoreNotFound === true && isNotFound(error)) {
      return 'missing';
    }
    // An object that --all or a selector found may have been deleted since the list.
    if (isNotFound(error) && (flags.all === true || flags.selector || flags.fieldSelector)) {
      return 'missing';
    }
    throw error;
  }
}
