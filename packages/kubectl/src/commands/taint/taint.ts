// Upstream: k8s.io/kubectl/pkg/cmd/taint/taint.go.
import type { Node } from '@wherry/api';
import type { Context } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { distinctKind } from '../../objects/kinds.ts';
import { fetchTarget, forEachTarget, type Target } from '../../objects/targets.ts';
import { patchAndReport } from '../../objects/write.ts';
import type { Session } from '../../session/session.ts';
import type { TaintFlags } from './command.ts';
import { changedTaints, parseTaints, type TaintChanges } from './taints.ts';

export function taint(context: Context, type: string, args: readonly string[], flags: TaintFlags): Promise<void> {
  const isChange = (arg: string) => /[=:]|-$/.test(arg);
  const changes = parseTaints(args.filter(isChange));
  if (changes.set.length + changes.removed.length === 0) {
    throw new CommandError('at least one taint update is required');
  }
  const names = args.filter((arg) => !isChange(arg));
  return forEachTarget(context, [type, ...names], flags, (session, target) =>
    taintOne(session, target, changes, flags),
  );
}

async function taintOne(session: Session, target: Target, changes: TaintChanges, flags: TaintFlags): Promise<void> {
  if (distinctKind(target.resource) !== 'Node') {
    throw new CommandError(`invalid resource type ${target.resource.resource}, only node types are supported`);
  }
  const node = await fetchTarget<Node>(session, target);
  const taints = changedTaints(target.name, node.spec?.taints ?? [], changes, flags.overwrite === true);
  // Taints have no merge key, so the patch replaces the list. As kubectl's it has no resourceVersion, since controllers
  // and the kubelet write to a Node all the time.
  const body = { spec: { taints } };
  const done =
    flags.overwrite === true || changes.set.length * changes.removed.length > 0
      ? 'modified'
      : changes.set.length > 0
        ? 'tainted'
        : 'untainted';
  await patchAndReport(session, target, flags, {
    object: node,
    patch: { type: 'merge', body },
    manager: 'wherry-taint',
    done,
  });
}
