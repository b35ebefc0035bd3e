// Upstream: k8s.io/kubectl/pkg/cmd/config/config.go and its subcommands.
import { byBytes, goJson, withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { alignColumns } from '../../printers/columns.ts';
import { toYaml } from '../../printers/printer.ts';
import {
  type ContextEntry,
  type KubeconfigFile,
  mergeKubeconfigs,
  readKubeconfigFile,
} from '../../session/kubeconfig.ts';
import type { ConfigFlags, GetContextsFlags, SetContextFlags, ViewFlags } from './command.ts';
import { minified, redacted, writeKubeconfigFile } from './kubeconfig-file.ts';

/** Rewrites one of the merged files. */
function update(path: string, change: (file: KubeconfigFile) => Partial<KubeconfigFile>): Promise<void> {
  const file = readKubeconfigFile(path);
  return writeKubeconfigFile(path, { ...file, ...change(file) });
}

export async function view(context: Context, flags: ViewFlags): Promise<void> {
  const { file } = mergeKubeconfigs(context, flags);
  const chosen = flags.minify === true ? minified(file) : file;
  const shown = flags.raw === true ? chosen : redacted(chosen);
  if (flags.output === 'json') context.terminal.out(goJson(shown, 4));
  else if (flags.output === 'yaml') await context.terminal.write(toYaml(shown));
  else throw new CommandError(`--output must be yaml or json, not "${flags.output}"`);
}

export function currentContext(context: Context, flags: ConfigFlags): void {
  const name = mergeKubeconfigs(context, flags).file['current-context'] ?? '';
  if (name === '') throw new CommandError('current-context is not set');
  context.terminal.out(name);
}

export function getContexts(context: Context, names: readonly string[], flags: GetContextsFlags): void {
  const { file } = mergeKubeconfigs(context, flags);
  const all = file.contexts ?? [];
  const missing = names.find((name) => !all.some((entry) => entry.name === name));
  if (missing !== undefined) throw new CommandError(`context ${missing} not found`);
  const shown = all
    .filter(({ name }) => names.length === 0 || names.includes(name))
    .sort((a, b) => byBytes(a.name, b.name));
  if (flags.output === 'name') {
    for (const { name } of shown) context.terminal.out(name);
    return;
  }
  if (flags.output !== undefined) throw new CommandError(`output must be one of '' or 'name': ${flags.output}`);
  const rows = shown.map(({ name, context: { cluster = '', user = '', namespace = '' } }) => [
    name === file['current-context'] ? '*' : '',
    name,
    cluster,
    user,
    namespace,
  ]);
  const heading = ['CURRENT', 'NAME', 'CLUSTER', 'AUTHINFO', 'NAMESPACE'];
  for (const line of alignColumns(flags.headers ? [heading, ...rows] : rows)) context.terminal.out(line);
}

export function getNames(context: Context, section: 'clusters' | 'users', flags: ConfigFlags): void {
  const entries = mergeKubeconfigs(context, flags).file[section] ?? [];
  context.terminal.out('NAME');
  for (const { name } of [...entries].sort((a, b) => byBytes(a.name, b.name))) context.terminal.out(name);
}

export async function useContext(context: Context, name: string, flags: ConfigFlags): Promise<void> {
  const { firstPath, file } = mergeKubeconfigs(context, flags);
  if (file.contexts?.some((entry) => entry.name === name) !== true) {
    throw new CommandError(`no context exists with the name: "${name}"`);
  }
  await update(firstPath, () => ({ 'current-context': name }));
  context.terminal.out(`Switched to context "${name}".`);
}

export async function setContext(context: Context, nameArg: string | undefined, flags: SetContextFlags): Promise<void> {
  const { pathOf, file } = mergeKubeconfigs(context, flags);
  if (flags.current === true && nameArg !== undefined)
    throw new CommandError('you cannot specify both a context name and --current');
  const name = flags.current === true ? file['current-context'] : nameArg;
  if (name === undefined || name === '') {
    throw new CommandError(
      flags.current === true ? 'no current context is set' : 'you must specify a non-empty context name or --current',
    );
  }
  const { namespace, cluster, user } = flags;
  const changes = withoutUndefined({ namespace, cluster, user });
  const exists = file.contexts?.some((entry) => entry.name === name) === true;
  const change = (entry: ContextEntry): ContextEntry => ({ ...entry, context: { ...entry.context, ...changes } });
  await update(pathOf('contexts', name), ({ contexts }) => ({
    contexts: exists
      ? (contexts ?? []).map((entry) => (entry.name === name ? change(entry) : entry))
      : [...(contexts ?? []), change({ name, context: {} })],
  }));
  context.terminal.out(`Context "${name}" ${exists ? 'modified' : 'created'}.`);
}

export async function renameContext(
  context: Context,
  name: string,
  newName: string,
  flags: ConfigFlags,
): Promise<void> {
  const { firstPath, pathOf, file } = mergeKubeconfigs(context, flags);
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
  if (file['current-context'] === name) await update(firstPath, () => ({ 'current-context': newName }));
  context.terminal.out(`Context "${name}" renamed to "${newName}".`);
}

export async function deleteContext(context: Context, name: string, flags: ConfigFlags): Promise<void> {
  const { pathOf, file } = mergeKubeconfigs(context, flags);
  const path = pathOf('contexts', name);
  const all = file.contexts ?? [];
  if (!all.some((entry) => entry.name === name))
    throw new CommandError(`cannot delete context ${name}, not in ${path}`);
  if (file['current-context'] === name) {
    context.terminal.err(
      'warning: this removed your active context, use "wherry config use-context" to select a different one',
    );
  }
  await update(path, ({ contexts = [] }) => ({ contexts: contexts.filter((entry) => entry.name !== name) }));
  context.terminal.out(`deleted context ${name} from ${path}`);
}
