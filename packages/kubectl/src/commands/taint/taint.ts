// Upstream: k8s.io/kubectl/pkg/cmd/taint/taint.go.
import { type Node, resources } from '@wherry/api';
import type { Context } from '../../command-line/context.ts';
import { parseDryRun } from '../../command-line/dry-run.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { report } from '../../objects/report.ts';
import { fetchTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { TaintFlags } from './command.ts';
import { changedTaints, parseTaints, type TaintChanges } from './taints.ts';

export function taint(context: Context, type: string, args: readonly string[], flags: TaintFlags): Promise<void> {
  const isChange = (arg: string) => /[=:]|-$/.test(arg);
  const changes = parseTaints(args.filter(isChange));
  if (changes.set.length + changes.removed.length === 0)
    throw new CommandError('at least one taint update is required');
  return withSession(context, flags, async (session) => {
    const errors = new ErrorReporter(context);
    const names = args.filter((arg) => !isChange(arg));
    for (const target of await resolveTargets(session, [type, ...names], flags)) {
      await errors.attempt(() => taintOne(context, session, target, changes, flags));
    }
  });
}

async function taintOne(
  context: Context,
  session: Session,
  target: Target,
  changes: TaintChanges,
  flags: TaintFlags,
): Promise<void> {
  if (target.resource.resource !== 'nodes')
    throw new CommandError(`invalid resource type ${target.resource.resource}, only node types are supported`);
  const node = await fetchTarget<Node>(session, target);
  const taints = changedTaints(target.name, node.spec?.taints ?? [], changes, flags.overwrite === true);
  const strategy = parseDryRun(flags.dryRun);
  // Taints have no merge key, so the patch replaces the list, guarded by the resourceVersion.
  const patch = { metadata: { resourceVersion: node.metadata?.resourceVersion }, spec: { taints } };
  const changed =
    strategy === 'client'
      ? node
      : await session.client.patch(resources.nodes, target.name, patch, {
          type: 'merge',
          dryRun: strategy === 'server',
        });
  const done =
    flags.overwrite === true || changes.set.length * changes.removed.length > 0
      ? 'modified'
      : changes.set.length > 0
        ? 'tainted'
        : 'untainted';
  await report(context, flags, target.resource, changed, done);
}
