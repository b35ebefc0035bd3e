// Upstream: k8s.io/client-go/tools/clientcmd/loader.go.
import { existsSync, globSync, readFileSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { type Kubeconfig, loadKubeconfig, readYaml } from '@wherry/client';
import { didYouMean, isObject, messageOf, withoutUndefined } from '@wherry/formats';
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
 * Merges the kubeconfigs in use. The first file to set a value, or to define an entry of some name, wins.
 * @param mayBeMissing a file that does not exist counts as empty
 */
export function mergeKubeconfigs(
  context: Omit<Context, 'machine'>,
  flags: ConnectionFlags,
  mayBeMissing = false,
): MergedKubeconfig {
  const paths = kubeconfigPaths(context, flags, mayBeMissing);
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
  } catch (cause) {
    throw new CommandError(`error loading config file "${path}": ${messageOf(cause)}`, { cause });
  }
  const isEntries = (value: unknown) => Array.isArray(value) && value.every(isObject);
  if (!isObject(file) || !SECTIONS.every((section) => isEntries(file[section] ?? [])))
    throw new CommandError(`error loading config file "${path}": clusters, users and contexts must be lists`);
  return file as KubeconfigFile;
}

/**
 * The path of the kubeconfig that defines the cluster in use.
 * @throws CommandError if there is none
 */
export function kubeconfigFile(context: Omit<Context, 'machine'>, flags: ConnectionFlags): string {
  const { file, pathOf } = mergeKubeconfigs(context, flags);
  return pathOf('clusters', selectedContext(file, flags)?.context?.cluster);
}

export function selectedContext(file: KubeconfigFile, flags: ConnectionFlags): ContextEntry | undefined {
  return file.contexts?.find(({ name }) => name === (flags.context || file['current-context']));
}

/** The files of $KUBECONFIG. Unlike kubectl, it takes the path of one file whole, also if that has a colon. */
export function listedKubeconfigs({ environment }: Pick<Context, 'environment'>): readonly string[] {
  const text = environment['KUBECONFIG'] ?? '';
  return existsSync(text) ? [text] : text.split(delimiter).filter((path) => path !== '');
}

/** The files that a change of the kubeconfig locks. As in client-go, those of $KUBECONFIG need not exist. */
export function kubeconfigsToLock(context: Omit<Context, 'machine'>, flags: ConnectionFlags): readonly string[] {
  const listed = flags.kubeconfig ? [] : listedKubeconfigs(context).filter((path) => existsSync(dirname(path)));
  return [...listed, ...kubeconfigPaths(context, flags, true)];
}

export const localKubeconfig = ({ home }: Pick<Context, 'home'>, cluster: string): string =>
  join(home, cluster, 'kubeconfig');

function localClusters(context: Pick<Context, 'home'>): readonly string[] {
  return globSync('*/kubeconfig', { cwd: context.home }).map((path) => dirname(path));
}

export const homeKubeconfig = ({ environment }: Pick<Context, 'environment'>): string =>
  join(environment['HOME'] ?? '/', '.kube', 'config');

/** At least one path. */
function kubeconfigPaths(
  context: Omit<Context, 'machine'>,
  flags: ConnectionFlags,
  mayBeMissing: boolean,
): readonly string[] {
  if (flags.kubeconfig) return [flags.kubeconfig];
  const listed = listedKubeconfigs(context);
  const existing = listed.filter((path) => existsSync(path));
  if (existing.length > 0) return existing;
  if (listed.length > 0 && mayBeMissing) return listed.slice(-1);
  if (listed.length > 0) throw new CommandError(`KUBECONFIG names ${listed.join(', ')}, which does not exist`);
  const cluster = context.environment['WHERRY_CLUSTER'] || undefined;
  const clusterKubeconfig = localKubeconfig(context, cluster ?? 'default');
  context.checkClusterFormat(dirname(clusterKubeconfig));
  // With WHERRY_CLUSTER set, never fall back to a kubeconfig that may point to another cluster.
  const candidates = cluster === undefined ? [clusterKubeconfig, homeKubeconfig(context)] : [clusterKubeconfig];
  const found = candidates.find((path) => existsSync(path));
  if (found === undefined && cluster !== undefined) {
    const advice = didYouMean(cluster, localClusters(context)) ?? `: ${clusterKubeconfig}`;
    throw new CommandError(`WHERRY_CLUSTER names the cluster "${cluster}", which does not exist${advice}`);
  }
  if (found === undefined && mayBeMissing) return candidates.slice(-1);
  if (found === undefined)
    throw new CommandError('No cluster is configured: start one with "wherry up", or set KUBECONFIG');
  return [found];
}

export interface ResolvedKubeconfig extends Kubeconfig {
  /** The user's `exec`, the folder of the file that has it, and the fields of the cluster. */
  readonly plugin?: { readonly exec: Fields; readonly folder: string; readonly cluster: Fields };
  /** Whom the user's entry impersonates. */
  readonly impersonates: Pick<ConnectionFlags, 'as' | 'asGroup' | 'asUid'>;
}

/** The selected context, with the flags that override it. A relative path in an entry starts at the file that defines the entry. */
export function resolveKubeconfig(context: Omit<Context, 'machine'>, flags: ConnectionFlags): ResolvedKubeconfig {
  const { file, pathOf } = mergeKubeconfigs(context, flags, flags.server !== undefined);
  const selected = selectedContext(file, flags);
  const clusterName = flags.cluster || selected?.context?.cluster;
  const userName = (typeof flags.user === 'string' && flags.user) || selected?.context?.user;
  const clusterEntry = file.clusters?.find(({ name }) => name === clusterName)?.cluster;
  const userEntry = file.users?.find(({ name }) => name === userName);
  if (flags.cluster && clusterEntry === undefined) throw new CommandError(`cluster "${clusterName}" does not exist`);
  if (userName === flags.user && userName && userEntry === undefined)
    throw new CommandError(`auth info "${userName}" does not exist`);
  if (!flags.server) context.checkKubeconfig?.(pathOf('clusters', clusterName));
  const folder = dirname(pathOf('users', userName));
  const cluster = {
    ...withPathsFrom(dirname(pathOf('clusters', clusterName)), clusterEntry ?? {}),
    ...clusterOverrides(flags),
  };
  const user = { ...withPathsFrom(folder, userEntry?.user ?? {}), ...userOverrides(flags) };
  const name = flags.context || file['current-context'] || '';
  const needsContext = flags.context || !(flags.server || flags.cluster);
  // What is missing is left out, so that `loadKubeconfig` reports it.
  const lacksContext = selected === undefined && needsContext;
  const lacksCluster = clusterEntry === undefined && !flags.server;
  const minimal = {
    contexts: lacksContext ? [] : [{ name, context: { ...selected?.context, cluster: clusterName, user: userName } }],
    clusters: lacksCluster ? [] : [{ name: clusterName, cluster }],
    users: [{ name: userName, user }],
  };
  try {
    const loaded = loadKubeconfig(JSON.stringify(minimal), (path) => readFileSync(path, 'utf8'), name);
    const { exec, as, 'as-groups': asGroup, 'as-uid': asUid } = user;
    const impersonates = withoutUndefined({ as, asGroup, asUid }) as ResolvedKubeconfig['impersonates'];
    return { ...loaded, impersonates, ...(isObject(exec) ? { plugin: { exec, folder, cluster } } : {}) };
  } catch (cause) {
    throw new CommandError(`${pathOf('contexts', selected?.name)}: ${messageOf(cause)}`, { cause });
  }
}

/** A file, in place of both forms of a field that holds PEM. */
export function pemFile(key: string, path: string | undefined): Fields {
  return path === undefined ? {} : { [key]: path, [`${key}-data`]: undefined };
}

function clusterOverrides({
  server,
  tlsServerName,
  insecureSkipTlsVerify,
  certificateAuthority,
}: ConnectionFlags): Fields {
  return {
    ...(insecureSkipTlsVerify ? { 'certificate-authority': undefined, 'certificate-authority-data': undefined } : {}),
    ...(certificateAuthority
      ? { ...pemFile('certificate-authority', certificateAuthority), 'insecure-skip-tls-verify': false }
      : {}),
    ...withoutUndefined({
      server: server || undefined,
      'tls-server-name': tlsServerName,
      'insecure-skip-tls-verify': insecureSkipTlsVerify,
    }),
  };
}

function userOverrides({ clientCertificate, clientKey }: ConnectionFlags): Fields {
  return { ...pemFile('client-certificate', clientCertificate), ...pemFile('client-key', clientKey) };
}

export function withPathsFrom(folder: string, entry: Fields): Fields {
  const paths = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile'].flatMap((key) =>
    typeof entry[key] === 'string' ? [[key, resolve(folder, entry[key])]] : [],
  );
  return { ...entry, ...Object.fromEntries(paths) };
}
