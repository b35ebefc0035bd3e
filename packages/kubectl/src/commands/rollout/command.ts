import type { CommandDefinition } from '../../command-line/context.ts';
import { type SelectorFlags, type WriteFlags, withWrite } from '../../command-line/flags.ts';
import { type ObjectFlags, targetCommand } from '../../command-line/object-command.ts';

export interface RolloutFlags extends ObjectFlags, SelectorFlags, WriteFlags {
  readonly toRevision: string;
  readonly revision: string;
  readonly watch: string | boolean;
  readonly timeout: string;
}
type Verb = 'status' | 'history' | 'undo' | 'restart' | 'pause' | 'resume';

export const rolloutCommand: CommandDefinition = (parent, context) => {
  const rollout = parent.command('rollout').description('Watch, pause, restart or undo the rollout of a workload');
  const define = (name: Verb, description: string) =>
    targetCommand(rollout, name)
      .description(description)
      .option('-l, --selector <labels>', 'label selector')
      .action(async (type: string | undefined, names: readonly string[], flags: RolloutFlags) =>
        (await import('./rollout.ts')).rollout(context, name, type === undefined ? [] : [type, ...names], flags),
      );
  define('status', 'Wait until the rollout is complete')
    .option('-w, --watch <boolean>', 'wait for completion; false prints the status and exits', 'true')
    .option('--revision <number>', 'fail if another revision is being rolled out; 0 is the latest', '0')
    .option('--timeout <duration>', 'give up after this long, for example 2m; 0s waits forever', '0s');
  define('history', 'Show the revisions of a workload')
    .option('--revision <number>', 'show this revision’s pod template', '0')
    .option('-o, --output <format>', 'json, yaml, name or jsonpath=…: print the ReplicaSets or ControllerRevisions');
  withWrite(define('undo', 'Roll back to an earlier revision')).option(
    '--to-revision <number>',
    'revision to roll back to; 0 is the previous one',
    '0',
  );
  withWrite(define('restart', 'Restart all pods with a rolling update'));
  withWrite(define('pause', 'Pause the rollout of a deployment'));
  withWrite(define('resume', 'Resume a paused deployment'));
};
