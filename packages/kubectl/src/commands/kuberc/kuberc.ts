// Upstream: k8s.io/kubectl/pkg/cmd/kuberc.
import { existsSync } from 'node:fs';
import { messageOf, withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { type KubercLocation, locateKuberc } from '../../command-line/kuberc-location.ts';
import { parseOutput } from '../../command-line/output-format.ts';
import { CommandError } from '../../errors/command-error.ts';
import { printDocument, toYaml } from '../../printers/printer.ts';
import { PREFERENCE, type Preferences, readPreferences } from '../../session/preferences.ts';
import { replaceFile } from '../../session/replace-file.ts';
import { type SetFlags, withPreference } from './set.ts';

const RECOMMENDED: Preferences = {
  defaults: [
    { command: 'apply', options: [{ name: 'server-side', default: 'true' }] },
    { command: 'delete', options: [{ name: 'interactive', default: 'true' }] },
  ],
};

export async function view(context: Context, output: string): Promise<void> {
  const { terminal, machine } = context;
  const format = parseOutput(output, machine);
  if (format.kind === 'table' || format.kind === 'name' || format.kind === 'custom-columns') {
    throw new CommandError(`--output must be yaml, json or a template, not "${output}"`);
  }
  const { path, isExplicit } = locate(context);
  if (existsSync(path)) {
    await terminal.write(printDocument(format, documentOf(read(path), [])));
    return;
  }
  if (isExplicit) {
    throw new CommandError(`kuberc file not found at ${path}`);
  }
  terminal.out(`kuberc file not found at ${path}`);
  await terminal.write('Would you like to generate a default kuberc file with recommended options? (y/N): ');
  if ((await machine.readLine())?.trim().toLowerCase() === 'y') {
    await save(context, path, RECOMMENDED);
  }
}

export async function set(context: Context, flags: SetFlags): Promise<void> {
  const { path } = locate(context);
  await save(context, path, withPreference(existsSync(path) ? read(path) : {}, flags));
}

function locate(context: Context): KubercLocation {
  const location = locateKuberc(context);
  if (location === undefined) {
    throw new CommandError('preferences are switched off by KUBERC or KUBECTL_KUBERC, or HOME is not set');
  }
  return location;
}

/** An unknown field is an error here, since a rewrite of the file would lose it. */
function read(path: string): Preferences {
  try {
    const unknown: string[] = [];
    const preferences = readPreferences(path, (problem) => unknown.push(problem));
    if (unknown.length > 0) {
      throw new Error(unknown.join(', '));
    }
    return preferences;
  } catch (cause) {
    throw new CommandError(`error reading kuberc file: ${messageOf(cause)}`, { cause });
  }
}

async function save({ terminal }: Context, path: string, preferences: Preferences): Promise<void> {
  await replaceFile(path, toYaml(documentOf(preferences, null)), 0o644);
  terminal.out(`Updated ${path}`);
}

const unlessEmpty = <T>(list: readonly T[] | undefined): readonly T[] | undefined => (list?.length ? list : undefined);

/**
 * The fields that Go writes, in its order.
 * @param none stands for absent defaults or aliases
 */
function documentOf(preferences: Preferences, none: readonly never[] | null): object {
  const aliases = preferences.aliases?.map(({ name, command, prependArgs, appendArgs, options }) =>
    withoutUndefined({
      name,
      command,
      prependArgs: unlessEmpty(prependArgs),
      appendArgs: unlessEmpty(appendArgs),
      options: unlessEmpty(options),
    }),
  );
  return withoutUndefined({
    kind: PREFERENCE.kind,
    apiVersion: PREFERENCE.apiVersion,
    defaults:
      preferences.defaults?.map(({ command, options }) => ({ command, options: unlessEmpty(options) ?? null })) ?? none,
    aliases: aliases ?? none,
    credentialPluginPolicy: preferences.credentialPluginPolicy || undefined,
    credentialPluginAllowlist: unlessEmpty(preferences.credentialPluginAllowlist),
  });
}
