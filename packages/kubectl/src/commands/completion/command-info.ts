import type { Command } from 'commander';

/** What the script needs to know about one command, identified by its path such as `rollout status`. */
export interface CommandInfo {
  readonly path: string;
  readonly commands: readonly string[];
  readonly flags: readonly string[];
  /** Flags that take the next argument as their value. */
  readonly valueFlags: readonly string[];
  /** What its arguments are: `type` is a resource type followed by names, `target` is a pod. */
  readonly argumentKind: 'type' | 'target' | 'none';
}

export function describeCommands(command: Command, path: string): readonly CommandInfo[] {
  const children = command.commands;
  const [first] = command.registeredArguments;
  const visible = command.options.filter(({ hidden }) => !hidden);
  const self: CommandInfo = {
    path,
    commands: children.map((child) => child.name()),
    flags: [...visible.flatMap(({ short, long }) => [long, short]), '--help'].filter(
      (flag) => flag !== undefined && flag !== null,
    ),
    valueFlags: visible
      .filter(({ required }) => required)
      .flatMap(({ short, long }) => [long, short])
      .filter((flag) => flag !== undefined && flag !== null),
    argumentKind: first?.name() === 'type' ? 'type' : first?.name() === 'target' ? 'target' : 'none',
  };
  return [self, ...children.flatMap((child) => describeCommands(child, `${path} ${child.name()}`.trim()))];
}
