// Upstream: k8s.io/kubectl/pkg/cmd/apply/apply_view_last_applied.go.
import { goJson } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { LAST_APPLIED, lastAppliedOf } from '../../objects/last-applied.ts';
import { fetchTarget, forEachTarget } from '../../objects/targets.ts';
import { patchAndReport } from '../../objects/write.ts';
import { toYaml } from '../../printers/printer.ts';
import type { SetLastAppliedFlags, ViewLastAppliedFlags } from './command.ts';

export function viewLastApplied(context: Context, args: readonly string[], flags: ViewLastAppliedFlags): Promise<void> {
  const { output } = flags;
  if (output !== 'yaml' && output !== 'json') {
    throw new CommandError(`Unexpected -o output mode: ${output}, the flag 'output' must be one of yaml|json`);
  }
  return forEachTarget(context, args, flags, async (session, target) => {
    const applied = lastAppliedOf(await fetchTarget(session, target));
    if (applied === undefined) {
      throw new CommandError(`no last-applied-configuration annotation found on resource: ${target.name}`);
    }
    await context.terminal.write(output === 'json' ? `${goJson(applied, 2)}\n` : toYaml(applied));
  });
}

export function setLastApplied(context: Context, flags: SetLastAppliedFlags): Promise<void> {
  return forEachTarget(context, [], flags, async (session, target) => {
    const object = await fetchTarget(session, target);
    if (lastAppliedOf(object) === undefined && flags.createAnnotation !== true) {
      throw new CommandError(
        `no last-applied-configuration annotation found on resource: ${target.name}, to create the annotation, run the command with --create-annotation`,
      );
    }
    const body = { metadata: { annotations: { [LAST_APPLIED]: `${goJson(target.manifest)}\n` } } };
    await patchAndReport(session, target, flags, { object, patch: { type: 'merge', body }, done: 'configured' });
  });
}
