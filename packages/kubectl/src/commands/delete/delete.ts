// Upstream: k8s.io/kubectl/pkg/cmd/delete/delete.go.

import { type ApiObject, isNotFound } from '@wherry/api';
import type { DeleteOptions, PropagationPolicy } from '@wherry/client';
import type { Context } from '../../command-line/context.ts';
import { type DryRun, dryRunSuffix, parseDryRun } from '../../command-line/dry-run.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { scopeOf } from '../../objects/manifest-mapping.ts';
import { fetchTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import { waitUntilGone } from '../../objects/wait-for-deletion.ts';
import { displayName, qualifiedName } from '../../printers/printer.ts';
import { deadlineAfter } from '../../session/poll.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { DeleteFlags } from './command.ts';

type Deleted = Target & { readonly uid: string | undefined };

const PROPAGATION: Readonly<Record<string, PropagationPolicy>> = {
  background: 'Background',
  foreground: 'Foreground',
  orphan: 'Orphan',
  true: 'Background',
  false: 'Orphan',
};

export function remove(context: Context, args: readonly string[], flags: DeleteFlags): Promise<void> {
  const options = deleteOptions(flags);
  const strategy = parseDryRun(flags.dryRun);
  return withSession(context, flags, async (session) => {
    if (flags.force === true && Number(flags.gracePeriod) <= 0) {
      context.terminal.err(
        'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.',
      );
    }
    const targets = await resolveTargets(session, args, flags);
    if (targets.length === 0) context.terminal.out('No resources found');
    const errors = new ErrorReporter(context);
    const deleted: Deleted[] = [];
    for (const target of targets) {
      const result = await errors.attempt(() => deleteOne(session, target, flags, options, strategy));
      if (result === undefined || result === 'missing') continue;
      context.terminal.out(deletedText(target, flags, options, strategy));
      if (strategy === 'none') deleted.push(result);
    }
    if (String(flags.wait) !== 'true') return;
    const untilMs = deadlineAfter(context, flags.timeout);
    for (const result of deleted) await errors.attempt(async () => waitUntilGone(session, result, untilMs));
  });
}

function deletedText(target: Target, flags: DeleteFlags, options: DeleteOptions, strategy: DryRun): string {
  if (flags.output === 'name') return displayName(target.resource, target.name);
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
    const request = { ...scopeOf(target.namespace), ...options, dryRun: strategy === 'server' };
    const response = await session.client.delete(target.resource, target.name, request);
    const uid = 'details' in response ? response.details?.uid : (response as ApiObject).metadata?.uid;
    return { ...target, uid };
  } catch (error) {
    if (flags.ignoreNotFound === true && isNotFound(error)) return 'missing';
    // An object that --all or a selector found may have been deleted since the list.
    if (isNotFound(error) && (flags.all === true || flags.selector !== undefined)) return 'missing';
    throw error;
  }
}

function deleteOptions(flags: DeleteFlags): DeleteOptions {
  const propagationPolicy = PROPAGATION[String(flags.cascade)];
  if (propagationPolicy === undefined) {
    throw new CommandError(
      `invalid cascade value (${String(flags.cascade)}). Must be "background", "foreground", or "orphan"`,
    );
  }
  const gracePeriod = Number(flags.gracePeriod);
  if (!Number.isInteger(gracePeriod))
    throw new CommandError(`invalid argument "${flags.gracePeriod}" for "--grace-period" flag`);
  if (flags.now === true && gracePeriod >= 0)
    throw new CommandError('--now and --grace-period cannot be specified together');
  if (flags.force === true && gracePeriod > 0)
    throw new CommandError('--force and --grace-period greater than 0 cannot be specified together');
  const seconds = flags.now === true ? 1 : flags.force === true ? 0 : gracePeriod;
  // Zero requires --force. Without it, send 1, so that the kubelet still confirms the termination.
  const sent = seconds === 0 && flags.force !== true ? 1 : seconds;
  return { propagationPolicy, ...(sent < 0 ? {} : { gracePeriodSeconds: sent }) };
}
