import type { Command } from 'commander';
import { CommandError } from '../../errors/command-error.ts';
import { bashScript } from './bash.ts';
import { describeCommands } from './command-info.ts';
import { fishScript } from './fish.ts';

/**
 * Generates the completion script from the registered commands.
 * @throws CommandError for an unknown shell
 */
export function completionScript(program: Command, shell: string): string {
  const infos = describeCommands(program, '');
  switch (shell) {
    case 'bash':
      return bashScript(infos);
    case 'zsh':
      return `autoload -U +X compinit && compinit\nautoload -U +X bashcompinit && bashcompinit\n${bashScript(infos)}`;
    case 'fish':
      return fishScript(infos);
    default:
      throw new CommandError(`Unsupported shell type "${shell}".`);
  }
}
