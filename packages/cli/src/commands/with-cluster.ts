import type { CommandDefinition } from '@wherry/clusters/home';
import { collect, type FileFlags, withFiles } from '@wherry/kubectl';
import { Exit } from '@wherry/kubectl/failure';
import { type Command, Option } from 'commander';
import { USE_USUAL_TOOLS } from '../clusters/on-machines.ts';
import { openCluster } from '../clusters/open.ts';
import type { UpFlags } from '../state/config.ts';
import { clusterCommand } from './options.ts';

/** The exit code when wherry itself fails, as in `env`, `timeout` and `docker run`. */
const OWN_FAILURE = 125;

/** The flags of `up` that the help lists. */
const described: Readonly<Record<string, string>> = {
  'hollow-nodes': 'number of hollow nodes, on which pods get Ready and no container runs (default: 0)',
  nodes: 'number of nodes that run containers; they need Docker (default: 0)',
  failures: 'upstream fails as Kubernetes does; mitigated fails more gently (default: upstream)',
};

/** Takes over the flags of `up`, which must be registered before it. */
export const withClusterCommand: CommandDefinition = (parent, context) => {
  const command = withFiles(parent.command('with-cluster'))
    .description('run a command, such as a test suite, against a cluster that is removed afterwards')
    .usage('[options] -- <command> [args...]')
    .argument('[command...]')
    .option(
      '--controllers <names>',
      'run only these controllers, and those that nodes need; "none", or "*,-job" for all but one (default: all)',
      collect,
    )
    .option('--keep-logs <folder>', "if anything fails, copy the daemons' logs to a new folder in this one")
    .addHelpText('after', help)
    .exitOverride(({ exitCode }) => {
      throw new Exit(exitCode === 0 ? 0 : OWN_FAILURE);
    });
  const upArgs: string[] = [];
  copyUpOptions(parent, command, (argument) => upArgs.push(argument));
  command.action(async (words: readonly string[], flags: UpFlags & FileFlags & { readonly keepLogs?: string }) => {
    // Without the separator, flags of the command would be taken for ours, and a second file for the command.
    const separator = parent.args.indexOf('--');
    const wordsAfterSeparator = separator < 0 ? 0 : parent.args.length - separator - 1;
    if (words.length === 0 || words.length !== wordsAfterSeparator) {
      command.error(
        'error: give the command after "--", as in: wherry with-cluster -f config/crd/bases -- go test ./...',
      );
    }
    const { withCluster } = await import('../supervisor/with-cluster.ts');
    throw new Exit((await withCluster(context, words, flags, upArgs)) ?? OWN_FAILURE);
  });
};

/** @param onArgument receives each of these options that the user gives, as an argument for `up` */
function copyUpOptions(parent: Command, command: Command, onArgument: (argument: string) => void): void {
  const up = parent.commands.find((each) => each.name() === 'up');
  for (const option of up?.options ?? []) {
    if (option.name() === 'name') {
      continue;
    }
    const description = described[option.name()];
    const appearance = description ? { description, helpGroupHeading: undefined } : { hidden: true };
    command.addOption(Object.assign(new Option(option.flags), option, appearance));
    command.on(`option:${option.name()}`, (value?: string | null) => {
      onArgument(typeof value === 'string' ? `${option.long}=${value}` : `${option.long}`);
    });
  }
}

const help = `
Every other flag of "wherry up" works too, except --name. The command gets KUBECONFIG, WHERRY_CLUSTER and
USE_EXISTING_CLUSTER=true, which makes controller-runtime's envtest use the cluster.

The exit code is the command's, or 128 plus the number of the signal that ended it; 127 if there is no such command,
126 if it cannot be run, and 125 if wherry itself failed.`;

export const superviseCommand: CommandDefinition = (parent, context) => {
  clusterCommand(parent, 'supervise', 'manage a cluster on behalf of "with-cluster" or startCluster()', {
    hidden: true,
  }).action(async ({ name }, command) => {
    await openCluster(context, command).requireOwnDaemons(command, USE_USUAL_TOOLS);
    await (await import('../supervisor/supervise.ts')).supervise(context, name);
  });
};

/** envtest waits for the server's exit while the suite's watches may be open, and has no kube-proxy. */
const envtestServerFlags = ['--shutdown-watch-termination-grace-period=1ms', '--enable-aggregator-routing=true'];

/** `wherry envtest`, and the hidden commands that the scripts in its folder run. */
export const envtestCommand: CommandDefinition = (parent, context) => {
  const command = parent
    .command('envtest')
    .description("print a folder for KUBEBUILDER_ASSETS, with which controller-runtime's envtest runs on Wherry")
    .option('--bin-dir <folder>', "make it as k8s/wherry in this folder (default: in the user's cache)")
    .addHelpText('after', '\nExample:\n  KUBEBUILDER_ASSETS="$(wherry envtest)" go test ./...')
    .action(async ({ binDir }: { readonly binDir?: string }) => {
      const { writeAssets } = await import('../envtest/assets.ts');
      context.terminal.out(await writeAssets(context, binDir));
    });
  for (const name of ['etcd', 'kube-apiserver']) {
    command
      .command(`${name} [flags...]`, { hidden: true })
      .helpOption(false)
      .allowUnknownOption()
      .action(async (args: readonly string[]) => {
        const { execDaemon } = await import('../daemons/exec.ts');
        // A suite's own flags come later, so they win.
        const common = ['--stand-in', '--max-startup-wait=0s'];
        if (name === 'etcd') {
          await execDaemon(context, 'store', [...common, '--allow-unsafe-tls=false', ...args]);
        } else {
          await execDaemon(context, 'apiserver', [...common, ...envtestServerFlags, ...args]);
        }
      });
  }
};
