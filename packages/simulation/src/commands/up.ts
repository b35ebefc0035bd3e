// `up` and `down` for a simulated cluster.
import { warnOfFaults } from '@wherry/clusters';
import { failureModes } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { collect, collectArray } from '@wherry/kubectl/portable';
import {
  changeBugs,
  changeFailures,
  DEFAULT_CLUSTER,
  type ExtraFlagChanges,
  extraFlagOptions,
  type FailureChanges,
  replacedValues,
} from '@wherry/presets';
import { Command, Option } from 'commander';
import { type ClusterSettings, changeArgs } from '../daemons/settings.ts';
import type { Context } from './definition.ts';

/** The flags of `wherry up` that a simulated cluster has. */
type UpFlags = ExtraFlagChanges & FailureChanges & { readonly bug?: readonly string[] };

function upOptions(command: Command): Command {
  for (const { option } of extraFlagOptions) {
    command.option(`--${option} <flag=value>`, 'a flag for that daemon; may be repeated', collectArray);
  }
  return command
    .addOption(
      new Option('--failures <mode>', 'fail as Kubernetes does, or with every mitigation').choices(failureModes),
    )
    .option('--mitigation <names>', 'switch on mitigations, as in a,b; "name-" switches one off', collect)
    .option('--bug <names>', 'switch on deliberate bugs in the daemons, as in a,b', collect);
}

type UpSettings = Pick<ClusterSettings, 'args' | 'bugs' | 'failures' | 'mitigations'>;

function changeSettings<T extends UpSettings>(settings: T, flags: UpFlags): T {
  const args = changeArgs(settings.args, flags);
  const { failures, mitigations } = changeFailures(settings, flags);
  return { ...settings, args, failures, mitigations, bugs: changeBugs(settings.bugs, flags.bug) };
}

/** @throws Failure for flags of `wherry up` that a simulated cluster does not have */
export function parseUpArgs(args: readonly string[]): UpSettings {
  const refuse = (text: string): never => {
    throw new Failure(
      `A simulated cluster takes only --failures, --mitigation, --bug and the daemons' --…-arg of "wherry up": ${text.trim()}`,
    );
  };
  const parsed = upOptions(new Command()).configureOutput({ writeErr: refuse }).parse(args, { from: 'user' });
  return changeSettings({ args: {}, bugs: [] }, parsed.opts());
}

export function upCommand(parent: Command, context: Context): void {
  const { terminal, cluster } = context;
  upOptions(parent.command('up'))
    .description('Start the daemons that do not run, and restart those whose flags change')
    .action((flags: UpFlags) => {
      warnOfFaults(context, { ...DEFAULT_CLUSTER, faults: cluster.faults });
      for (const warning of replacedValues(flags)) {
        terminal.err(`Warning: ${warning}`);
      }
      return cluster.reconfigure(changeSettings(cluster.settings, flags));
    });
}

export function downCommand(parent: Command, { cluster }: Context): void {
  parent
    .command('down')
    .description('Stop all daemons, and keep their data')
    .action(() => cluster.down());
}
