import { writeAtomically } from '@wherry/daemon';
import { CommandError } from '../../errors/command-error.ts';
import { toYaml } from '../../printers/printer.ts';
import type { KubeconfigFile } from '../../session/kubeconfig.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Replaces the file atomically, so that a concurrent reader never sees a partial one. */
export function writeKubeconfigFile(path: string, file: KubeconfigFile): Promise<void> {
  return writeAtomically(path, toYaml(file));
}

const HIDDEN: Readonly<Record<string, string>> = {
  'certificate-authority-data': 'DATA+OMITTED',
  'client-certificate-data': 'DATA+OMITTED',
  'client-key-data': 'DATA+OMITTED',
  token: 'REDACTED',
  password: 'REDACTED',
};

/** Hides keys, certificates, tokens and passwords. */
export function redacted(file: KubeconfigFile): KubeconfigFile {
  const hide = (fields: Fields | undefined): Fields =>
    Object.fromEntries(Object.entries(fields ?? {}).map(([key, value]) => [key, HIDDEN[key] ?? value]));
  return {
    ...file,
    clusters: (file.clusters ?? []).map((entry) => ({ ...entry, cluster: hide(entry.cluster) })),
    users: (file.users ?? []).map((entry) => ({ ...entry, user: hide(entry.user) })),
  };
}

/** Keeps only the current context, its cluster and its user. @throws CommandError if there is no current context */
export function minified(file: KubeconfigFile): KubeconfigFile {
  const current = file.contexts?.find(({ name }) => name === file['current-context']);
  if (current === undefined) throw new CommandError('current-context must exist in order to minify');
  return {
    ...file,
    contexts: [current],
    clusters: (file.clusters ?? []).filter(({ name }) => name === current.context.cluster),
    users: (file.users ?? []).filter(({ name }) => name === current.context.user),
  };
}
