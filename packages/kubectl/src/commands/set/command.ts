import type { CommandDefinition } from '../../command-line/context.ts';
import type { SubjectFlags } from '../../command-line/flags.ts';
import {
  collect,
  collectArray,
  type SelectorFlags,
  type WriteFlags,
  withLocal,
  withRecord,
  withSelector,
  withSubjects,
  withWrite,
} from '../../command-line/flags.ts';
import { type ObjectFlags, objectCommand } from '../../command-line/object-command.ts';

export interface SetFlags extends ObjectFlags, SelectorFlags, WriteFlags {}
export interface SetEnvFlags extends SetFlags {
  readonly env?: readonly string[];
  readonly containers: string;
  readonly list?: boolean;
  readonly overwrite: boolean;
  readonly from?: string;
  readonly keys?: readonly string[];
  readonly prefix: string;
}
export interface SetResourcesFlags extends SetFlags {
  readonly limits?: string;
  readonly requests?: string;
  readonly containers: string;
}
export interface SetSelectorFlags extends SetFlags {
  readonly resourceVersion?: string;
}

export const setCommand: CommandDefinition = (parent, context) => {
  const set = parent
    .command('set')
    .description(
      'Set a workload’s image, env, resources or serviceaccount, a Service’s selector, or a binding’s subjects',
    );
  const load = () => import('./set.ts');
  const define = (name: string, description: string) =>
    withRecord(withLocal(withWrite(withSelector(objectCommand(set, name)))))
      .description(description)
      .argument('[args...]', 'type/name or type and names, then what to set');
  define('image', 'Change images: wherry set image deployment/web web=example/web:2; * means all containers').action(
    async (args: readonly string[], flags: SetFlags) => (await load()).setImage(context, args, flags),
  );
  define('env', 'Change environment variables: wherry set env deployment/web LEVEL=debug OLD-')
    .option('-e, --env <name=value>', 'environment variable; may be repeated', collectArray)
    .option('-c, --containers <names>', 'container names; * means all', '*')
    .option('--from <type/name>', 'add a variable for each key of this ConfigMap or Secret')
    .option('--keys <keys>', 'with --from: only these keys', collect)
    .option('--prefix <text>', 'prefix of the variables’ names', '')
    .option('--list', 'list the variables')
    .option('--no-overwrite', 'fail if a variable is already set')
    .action(async (args: readonly string[], flags: SetEnvFlags) =>
      (await import('./env.ts')).setEnv(context, args, flags),
    );
  define('resources', 'Change requests and limits: wherry set resources deployment/web --limits=cpu=1,memory=512Mi')
    .option('--limits <amounts>', 'for example cpu=200m,memory=512Mi')
    .option('--requests <amounts>', 'for example cpu=100m,memory=256Mi')
    .option('-c, --containers <names>', 'container names; * means all', '*')
    .action(async (args: readonly string[], flags: SetResourcesFlags) =>
      (await load()).setResources(context, args, flags),
    );
  define('selector', 'Replace the selector of a Service: wherry set selector service/web app=web,track=green')
    .option('--resource-version <version>', 'fail unless the Service has this resourceVersion')
    .action(async (args: readonly string[], flags: SetSelectorFlags) =>
      (await import('./selector.ts')).setSelector(context, args, flags),
    );
  withSubjects(define('subject', 'Add to a role binding: wherry set subject rolebinding/readers --user=ann')).action(
    async (args: readonly string[], flags: SetFlags & SubjectFlags) => (await load()).setSubject(context, args, flags),
  );
  define('serviceaccount', 'Change the service account: wherry set serviceaccount deployment/web reader')
    .alias('sa')
    .action(async (args: readonly string[], flags: SetFlags) => (await load()).setServiceAccount(context, args, flags));
};
