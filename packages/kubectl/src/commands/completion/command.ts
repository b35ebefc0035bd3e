import type { CommandDefinition } from '../../command-line/context.ts';

export const completionCommand: CommandDefinition = (parent, context) => {
  parent
    .command('completion')
    .description('Print a shell completion script: source <(wherry completion bash)')
    .argument('<shell>', 'bash, zsh or fish')
    .action(async (shell: string) => {
      const { completionScript } = await import('./completion.ts');
      context.terminal.out(completionScript(parent, shell));
    });
};
