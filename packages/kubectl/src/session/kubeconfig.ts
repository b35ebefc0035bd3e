// Upstream: k8s.io/client-go/tools/clientcmd/loader.go.
import { existsSync, readFileSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';
import { checkKubeconfigKind, readYaml } from '@wherry/client';
import { isObject, messageOf } from '@wherry/formats';
import type { Context } from '../command-line/context.ts';
import type { ConnectionFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';

export type Fields = Readonly<Record<string, unknown>>;
interface NamedEntry {
  readonly name: string;
}
export interface ContextEntry extends NamedEntry {
  readonly context: { readonly cluster?: string; readonly user?: string; readonly namespace?: string };
}
/** A parsed kubeconfig. Unknown fields are preserved. */
export interface KubeconfigFile extends Fields {
  readonly 'current-context'?: string;
  readonly clusters?: readonly (NamedEntry & { readonly cluster?: Fields })[];
  readonly users?: readonly (NamedEntry & { readonly user?: Fields })[];
  readonly contexts?: readonly ContextEntry[];
}

export const SECTIONS = ['clusters', 'users', 'contexts'] as const;

export interface MergedKubeconfig {
  readonly file: KubeconfigFile;
  /** The first file that exists, which takes new entries and the current context. */
  readonly firstPath: string;
  /** The file that defines an entry; `firstPath` if none does. */
  pathOf(section: (typeof SECTIONS)[number], name: string | undefined): string;
}

/**
 * Merges kubeconfigs. The first file to set a value, or to define an entry of some name, wins.
 * @param paths at least one
 * @param mayBeMissing a file that does not exist counts as empty
 */
export function mergeKubeconfigs(paths: readonly string[], mayBeMissing = false): MergedKubeconfig {
  const files = paths.map((path) => (mayBeMissing && !existsSync(path) ? {} : readKubeconfigFile(path)));
  const file = files.reduce(mergeTwo);
  const [firstPath = ''] = paths;
  return {
    file,
    firstPath,
    pathOf: (section, name) =>
      paths[files.findIndex((one) => one[section]?.some((entry) => entry.name === name))] ?? firstPath,
  };
}

function mergeTwo(first: KubeconfigFile, later: KubeconfigFile): KubeconfigFile {
  const sections = SECTIONS.map((section) => {
    const known: readonly NamedEntry[] = first[section] ?? [];
    const added: readonly NamedEntry[] = later[section] ?? [];
    return [section, [...known, ...added.filter(({ name }) => !known.some((entry) => entry.name === name))]];
  });
  const current = first['current-context'] || later['current-context'] || '';
  return { ...later, ...first, ...Object.fromEntries(sections), 'current-context': current };
}

export function readKubeconfigFile(path: string): KubeconfigFile {
  let file: unknown;
  try {
    file = readYaml(readFileSync(path)).value ?? {};
    checkKubeconfigKind(file);
  } catch (cause) {
    throw new CommandError(`error loading config file "${path}": ${messageOf(cause)}`, { cause });
  }
  const isEntries = (value: unknown) => Array.isArray(value) && value.every(isObject);
  if (!isObject(file) || !SECTIONS.every((section) => isEntries(file[section] ?? []))) {
    throw new CommandError(`error loading config file "${path}": clusters, users and contexts must be lists`);
  }
  return file as KubeconfigFile;
}

export function selectedContext(file: KubeconfigFile, flags: ConnectionFlags): ContextEntry | undefined {
  return file.contexts?.find(({ name }) => name === (flags.context || file['current-context']));
}

/** The files of $KUBECONFIG. Unlike kubectl, it takes the path of one file whole, also if that has a colon. */
export function listedKubeconfigs({ environment }: Pick<Context, 'environment'>): readonly string[] {
  const text = environment['KUBECONFIG'] ?? '';
  return existsSync(text) ? [text] : text.split(delimiter).filter((path) => path !== '');
}

/** A file, in place of both forms of a field that holds PEM. */
export function pemFile(key: string, path: string | undefined): Fields {
  return path === undefined ? {} : { [key]: path, [`${key}-data`]: undefined };
}

export function withPathsFrom(folder: string, entry: Fields): Fields {
  const paths = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile'].flatMap((key) =>
    typeof entry[key] === 'string' ? [[key, resolve(folder, entry[key])]] : [],
  );
  return { ...entry, ...Object.fromEntries(paths) };
}
