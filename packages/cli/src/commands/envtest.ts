import type { CommandDefinition } from '../context/context.ts';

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
        const { apiserverFlags, storeFlags } = await import('../envtest/daemon-flags.ts');
        const { execDaemon } = await import('../daemons/exec.ts');
        if (name === 'etcd') await execDaemon(context, 'store', storeFlags(args));
        else await execDaemon(context, 'apiserver', apiserverFlags(args));
      });
  }
};
