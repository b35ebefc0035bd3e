// Upstream: k8s.io/kubectl/pkg/cmd/config/config.go and its subcommands.

import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { byBytes, withoutUndefined } from '@wherry/formats';
import { type Context, outcomeOf } from '../../command-line/context.ts';
import { parseOutput } from '../../command-line/output-format.ts';
import { CommandError } from '../../errors/command-error.ts';
import { alignColumns } from '../../printers/columns.ts';
import { printDocument } from '../../printers/printer.ts';
import type { Fields, SECTIONS } from '../../session/kubeconfig.ts';
import {
  type KubeconfigFile,
  type MergedKubeconfig,
  readKubeconfigFile,
  withPathsFrom,
} from '../../session/kubeconfig.ts';
import { withKubeconfigLocks } from '../../session/kubeconfig-lock.ts';
import { kubeconfigsToEdit, kubeconfigsToLock } from '../../session/resolve-kubeconfig.ts';
import type { ConfigFlags, GetContextsFlags, SetContextFlags, ViewFlags } from './command.ts';
import { canonical, embedded, minified, redacted, writeKubeconfigFile } from './kubeconfig-file.ts';

/** Runs a command that changes the kubeconfig. The lock covers its reading too, so that no other's change is lost. */
export function locked(context: Context, flags: ConfigFlags, change: () => Promise<void>): Promise<void> {
  return withKubeconfigLocks(kubeconfigsToLock(context, flags), change, context.clock);
}

/** Rewrites one of the merged files. The caller holds the lock. */
export async function update(path: string, change: (file: KubeconfigFile) => Partial<KubeconfigFile>): Promise<void> {
  const file = existsSync(path) ? readKubeconfigFile(path) : {};
  await writeKubeconfigFile(path, { ...file, ...change(file) });
}

export async function view(context: Context, flags: ViewFlags): Promise<void> {
  const { file, pathOf } = kubeconfigsToEdit(context, flags);
  let shown = file;
  if (flags.minify === true) {
    shown = minified({ ...file, 'current-context': flags.context || file['current-context'] || '' });
  }
  if (flags.flatten === true) {
    shown = flattened(shown, pathOf);
  } else if (flags.raw !== true) {
    shown = redacted(shown);
  }
  const format = parseOutput(flags.output, context.machine);
  if (format.kind === 'table' || format.kind === 'name' || format.kind === 'custom-columns') {
    throw new CommandError(`--output must be yaml, json or a template, not "${flags.output}"`);
  }
  await context.terminal.write(printDocument(format, canonical(shown)));
}

/** Embeds the certificates and keys that the entries name by their paths. */
function flattened(file: KubeconfigFile, pathOf: MergedKubeconfig['pathOf']): KubeconfigFile {
  const flat = (section: 'clusters' | 'users', name: string, fields = {}) =>
    embedded(withPathsFrom(dirname(pathOf(section, name)), fields));
  const clusters = (file.clusters ?? []).map(({ name, cluster }) => ({
    name,
    cluster: flat('clusters', name, cluster),
  }));
  const users = (file.users ?? []).map(({ name, user }) => ({ name, user: flat('users', name, user) }));
  return { ...file, clusters, users };
}

export function currentContext(context: Context, flags: ConfigFlags): void {
  const name = kubeconfigsToEdit(context, flags).file['current-context'] ?? '';
  if (name === '') {
    throw new CommandError('current-context is not set');
  }
  context.terminal.out(name);
}

export function getContexts(context: Context, names: readonly string[], flags: GetContextsFlags): void {
  const { file } = kubeconfigsToEdit(context, flags);
  const all = file.contexts ?? [];
  const missing = names.find((name) => !all.some((entry) => entry.name === name));
  if (missing !== undefined) {
    context.terminal.err(`error: context ${missing} not found`);
    outcomeOf(context).exitCode = 1;
  }
  const shown = all
    .filter(({ name }) => names.length === 0 || names.includes(name))
    .sort((a, b) => byBytes(a.name, b.name));
  if (flags.output === 'name') {
    for (const { name } of shown) {
      context.terminal.out(name);
    }
    return;
  }
  if (flags.output !== undefined) {
    throw new CommandError(`output must be one of '' or 'name': ${flags.output}`);
  }
  const rows = shown.map(({ name, context: { cluster = '', user = '', namespace = '' } }) => [
    name === file['current-context'] ? '*' : '',
    name,
    cluster,
    user,
    namespace,
  ]);
  const heading = ['CURRENT', 'NAME', 'CLUSTER', 'AUTHINFO', 'NAMESPACE'];
  for (const line of alignColumns(flags.headers ? [heading, ...rows] : rows)) {
    context.terminal.out(line);
  }
}

export function getNames(context: Context, section: 'clusters' | 'users', flags: ConfigFlags): void {
  const entries = kubeconfigsToEdit(context, flags).file[section] ?? [];
  context.terminal.out('NAME');
  for (const { name } of [...entries].sort((a, b) => byBytes(a.name, b.name))) {
    context.terminal.out(name);
  }
}

export async function useContext(context: Context, name: string, flags: ConfigFlags): Promise<void> {
  const { firstPath, file } = kubeconfigsToEdit(context, flags);
  if (file.contexts?.some((entry) => entry.name === name) !== true) {
    throw new CommandError(`no context exists with the name: "${name}"`);
  }
  await update(firstPath, () => ({ 'current-context': name }));
  context.terminal.out(`Switched to context "${name}".`);
}

export async function setContext(context: Context, nameArg: string | undefined, flags: SetContextFlags): Promise<void> {
  const { file } = kubeconfigsToEdit(context, flags);
  if (flags.current === true && nameArg !== undefined) {
    throw new CommandError('you cannot specify both a context name and --current');
  }
  const name = flags.current === true ? file['current-context'] : nameArg;
  if (name === undefined || name === '') {
    throw new CommandError(
      flags.current === true ? 'no current context is set' : 'you must specify a non-empty context name or --current',
    );
  }
  const { namespace, cluster, user } = flags;
  const exists = await changeEntry(context, flags, 'contexts', name, (fields) => ({
    ...fields,
    ...withoutUndefined({ namespace, cluster, user }),
  }));
  context.terminal.out(`Context "${name}" ${exists ? 'modified' : 'created'}.`);
}

export async function renameContext(
  context: Context,
  name: string,
  newName: string,
  flags: ConfigFlags,
): Promise<void> {
  const { firstPath, pathOf, file } = kubeconfigsToEdit(context, flags);
  const path = pathOf('contexts', name);
  const all = file.contexts ?? [];
  if (!all.some((entry) => entry.name === name)) {
    throw new CommandError(`cannot rename the context "${name}", it's not in ${path}`);
  }
  if (all.some((entry) => entry.name === newName)) {
    throw new CommandError(`cannot rename the context "${name}", the context "${newName}" already exists in ${path}`);
  }
  await update(path, ({ contexts = [] }) => ({
    contexts: contexts.map((entry) => (entry.name === name ? { ...entry, name: newName } : entry)),
  }));
  if (file['current-context'] === name) {
    await update(firstPath, () => ({ 'current-context': newName }));
  }
  context.terminal.out(`Context "${name}" renamed to "${newName}".`);
}

export async function deleteEntry(context: Context, section: Section, name: string, flags: ConfigFlags): Promise<void> {
  const { pathOf, file } = kubeconfigsToEdit(context, flags);
  const path = pathOf(section, name);
  const kind = section.slice(0, -1);
  if (!file[section]?.some((entry) => entry.name === name)) {
    throw new CommandError(`cannot delete ${kind} ${name}, not in ${path}`);
  }
  if (section === 'contexts' && file['current-context'] === name) {
    context.terminal.err(
      'warning: this removed your active context, use "wherry config use-context" to select a different one',
    );
  }
  await changeEntry(context, flags, section, name, () => undefined);
  context.terminal.out(`deleted ${kind} ${name} from ${path}`);
}

export type Section = (typeof SECTIONS)[number];

/**
 * Changes an entry in the file that defines it, or adds it to the first file.
 * @param change gets the entry's fields and the file's folder; returns undefined to remove the entry
 * @returns whether the entry existed
 */
export async function changeEntry(
  context: Context,
  flags: ConfigFlags,
  section: Section,
  name: string,
  change: (fields: Fields, folder: string) => Fields | undefined,
): Promise<boolean> {
  const { pathOf, file } = kubeconfigsToEdit(context, flags);
  const path = pathOf(section, name);
  const key = section.slice(0, -1);
  const entry = file[section]?.find((one) => one.name === name) as Fields | undefined;
  const fields = change((entry?.[key] ?? {}) as Fields, dirname(path));
  await update(path, (one) => ({
    [section]: [
      ...(one[section] ?? []).filter((other) => other.name !== name),
      ...(fields === undefined ? [] : [{ ...entry, name, [key]: fields }]),
    ],
  }));
  return entry !== undefined;
}
