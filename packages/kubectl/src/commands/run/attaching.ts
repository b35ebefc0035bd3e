import type { CommandDefinition } from '../../command-line/context.ts';
import { defineRun } from './command.ts';

export const runCommand: CommandDefinition = (parent, context) =>
  defineRun(parent, context, async () => (await import('../exec/exec.ts')).attachOrLog);
