import { readFileSync, statSync } from 'node:fs';
import { checkIsKubeconfig, decodeKubeconfig } from '@wherry/client';
import { byBytes, messageOf } from '@wherry/formats';
import { readFlagFile } from '../../command-line/read-file.ts';
import { CommandError } from '../../errors/command-error.ts';
import { toYaml } from '../../printers/printer.ts';
import type { Fields, KubeconfigFile } from '../../session/kubeconfig.ts';
import { replaceFile } from '../../session/replace-file.ts';

/** @throws CommandError if the file exists, and is no kubeconfig */
export function writeKubeconfigFile(path: string, file: KubeconfigFile): Promise<void> {
  if (statSync(path, { throwIfNoEntry: false })?.isFile()) {
    requireKubeconfig(path);
  }
  return replaceFile(path, toYaml(canonical(file)), 0o600);
}

function requireKubeconfig(path: string): void {
  const source = readFileSync(path);
  try {
    checkIsKubeconfig(source);
    // Unknown fields stay, so they need no warning.
    decodeKubeconfig(source, () => undefined);
  } catch (cause) {
    throw new CommandError(`cannot change "${path}" as a kubeconfig: ${messageOf(cause)}`, { cause });
  }
}

/**
 * Returns the kubeconfig as kubectl writes it: with entries sorted by name, and without the empty fields that Go omits.
 */
export function canonical(file: KubeconfigFile): object {
  const section = (entries: readonly { readonly name: string }[] | undefined, key: string, always: Fields) => {
    const filled = (fields: unknown) =>
      Object.entries(fields ?? {}).filter(([, value]) => value !== '' && value !== false && value !== undefined);
    const written = entries?.map((entry) => ({
      ...entry,
      [key]: { ...always, ...Object.fromEntries(filled((entry as Fields)[key])) },
    }));
    return written?.length ? written.sort((a, b) => byBytes(a.name, b.name)) : null;
  };
  return {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': '',
    ...file,
    clusters: section(file.clusters, 'cluster', { server: '' }),
    contexts: section(file.contexts, 'context', { cluster: '', user: '' }),
    users: section(file.users, 'user', {}),
  };
}

/** Replaces the paths of certificates and keys with their content. */
export function embedded(fields: Fields): Fields {
  const result = { ...fields };
  for (const key of PEM_FIELDS) {
    const path = fields[key];
    if (typeof path !== 'string') {
      continue;
    }
    result[key] = undefined;
    result[`${key}-data`] = readFlagFile(path).toString('base64');
  }
  return result;
}

export const PEM_FIELDS = ['certificate-authority', 'client-certificate', 'client-key'];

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

/**
 * Keeps only the current context, its cluster and its user.
 * @throws CommandError if there is no current context
 */
export function minified(file: KubeconfigFile): KubeconfigFile {
  const current = file.contexts?.find(({ name }) => name === file['current-context']);
  if (current === undefined) {
    throw new CommandError('current-context must exist in order to minify');
  }
  return {
    ...file,
    contexts: [current],
    clusters: (file.clusters ?? []).filter(({ name }) => name === current.context.cluster),
    users: (file.users ?? []).filter(({ name }) => name === current.context.user),
  };
}
