// What `kuberc set` changes. Upstream: k8s.io/kubectl/pkg/cmd/kuberc/set.go.
import { omit } from '@wherry/formats';
import { CommandError } from '../../errors/command-error.ts';
import type { OptionDefaults, Preferences } from '../../session/preferences.ts';

export interface SetFlags {
  readonly section: string;
  readonly command?: string;
  readonly name?: string;
  readonly policy?: string;
  readonly option?: readonly string[];
  readonly prependarg?: readonly string[];
  readonly appendarg?: readonly string[];
  readonly allowlistEntry?: readonly string[];
  readonly overwrite?: boolean;
}

/** @throws CommandError if the flags do not fit the section, or would replace an entry without --overwrite */
export function withPreference(preferences: Preferences, flags: SetFlags): Preferences {
  switch (flags.section) {
    case 'defaults':
      return withDefaults(preferences, flags);
    case 'aliases':
      return withAlias(preferences, flags);
    case 'credentialplugin':
      return withPolicy(preferences, flags);
    default:
      throw new CommandError(`--section must be "defaults", "aliases", or "credentialplugin", got: ${flags.section}`);
  }
}

function withDefaults(preferences: Preferences, flags: SetFlags): Preferences {
  if (flags.name) {
    throw new CommandError('--name should not be specified when --section=defaults');
  }
  if (flags.prependarg || flags.appendarg) {
    throw new CommandError('--prependarg and --appendarg are only valid for --section=aliases');
  }
  const command = commandOf(flags);
  const { defaults = [] } = preferences;
  const old = defaults.find((each) => each.command === command);
  if (old !== undefined && !flags.overwrite) {
    throw new CommandError(`defaults for command "${command}" already exist, use --overwrite to replace`);
  }
  const entry = { command, options: optionsOf(flags) ?? old?.options ?? [] };
  return { ...preferences, defaults: replacing(defaults, old, entry) };
}

function withAlias(preferences: Preferences, flags: SetFlags): Preferences {
  const { name } = flags;
  if (!name) {
    throw new CommandError('--name is required when --section=aliases');
  }
  const command = commandOf(flags);
  const { aliases = [] } = preferences;
  const old = aliases.find((each) => each.name === name);
  if (old !== undefined && !flags.overwrite) {
    throw new CommandError(`alias "${name}" already exists, use --overwrite to replace`);
  }
  const entry = {
    name,
    command,
    prependArgs: flags.prependarg ?? old?.prependArgs ?? [],
    appendArgs: flags.appendarg ?? old?.appendArgs ?? [],
    options: optionsOf(flags) ?? old?.options ?? [],
  };
  return { ...preferences, aliases: replacing(aliases, old, entry) };
}

function withPolicy(preferences: Preferences, { policy, allowlistEntry }: SetFlags): Preferences {
  if (policy !== 'AllowAll' && policy !== 'DenyAll' && policy !== 'Allowlist') {
    throw new CommandError('--section=credentialplugin needs --policy with "AllowAll", "DenyAll" or "Allowlist"');
  }
  if ((policy === 'Allowlist') !== (allowlistEntry !== undefined)) {
    throw new CommandError('--allowlist-entry and --policy=Allowlist must be given together');
  }
  // kubectl keeps a former allowlist, and then refuses the file.
  const changed = { ...omit(preferences, 'credentialPluginAllowlist'), credentialPluginPolicy: policy };
  const entries = allowlistEntry?.flatMap((text) => text.split(',')).map(allowedCommand);
  return entries === undefined ? changed : { ...changed, credentialPluginAllowlist: entries };
}

function allowedCommand(entry: string): { readonly command: string } {
  const command = /^command=(.*\S.*)$/.exec(entry)?.[1];
  if (command === undefined) {
    throw new CommandError(`improperly formatted allowlist entry: "${entry}", expected command=<program>`);
  }
  return { command };
}

function commandOf({ command }: SetFlags): string {
  if (!command) {
    throw new CommandError('--command is required when --section=aliases or --section=defaults');
  }
  return command;
}

function optionsOf({ option }: SetFlags): OptionDefaults | undefined {
  return option?.map((text) => {
    const [, name, value] = /^-*([^=]*)=(.*)$/s.exec(text) ?? [];
    if (name === undefined || value === undefined) {
      throw new CommandError(`invalid option format "${text}", expected flag=value`);
    }
    return { name, default: value };
  });
}

function replacing<T>(list: readonly T[], old: T | undefined, entry: T): readonly T[] {
  return old === undefined ? [...list, entry] : list.with(list.indexOf(old), entry);
}
