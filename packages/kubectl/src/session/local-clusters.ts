// The clusters in $WHERRY_HOME, as far as their kubeconfigs tell.
import { existsSync, globSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { CommandError } from '../errors/command-error.ts';
import { type Fields, type MergedKubeconfig, mergeKubeconfigs, selectedContext, withPathsFrom } from './kubeconfig.ts';

/** A cluster that has lost its kubeconfig still has one of the others. */
const clusterFiles = ['kubeconfig', 'cluster.json', 'container.json', 'machines.json'];

export const localKubeconfig = (home: string, name: string): string => join(home, name, 'kubeconfig');

export const hasLocalCluster = (home: string, name: string): boolean =>
  clusterFiles.some((file) => existsSync(join(home, name, file)));

export const localClusters = (home: string): readonly string[] =>
  globSync('*/kubeconfig', { cwd: home }).map((path) => dirname(path));

/** The files need not exist. */
export const isSameFile = (a: string, b: string): boolean => withoutLinks(resolve(a)) === withoutLinks(resolve(b));

function withoutLinks(path: string): string {
  return existsSync(path) ? realpathSync(path) : join(withoutLinks(dirname(path)), basename(path));
}

/** The local cluster whose kubeconfig is one of these files. `preferred` wins among several. */
export function ownerOf(home: string, paths: readonly string[], preferred: string): string | undefined {
  const names = [preferred, ...paths.map((path) => basename(dirname(resolve(path))))];
  return names.find((name) => paths.some((path) => isSameFile(path, localKubeconfig(home, name))));
}

/**
 * The local cluster to which the current context of these files leads. If they lead nowhere, as when they are missing or
 * damaged, it is the one whose file is among them.
 * @param preferred wins if a cluster has several names
 */
export function clusterReachedBy(home: string, paths: readonly string[], preferred: string): string | undefined {
  const used = currentServer(paths);
  if (used === undefined) {
    return ownerOf(home, paths, preferred);
  }
  const isReached = (name: string): boolean => isSameServer(used, ownServer(home, name));
  // The kubeconfig in a copy of a cluster's folder has the original's server.
  const likely = ownerOf(home, [used.file], preferred) ?? preferred;
  return isReached(likely) ? likely : localClusters(home).find(isReached);
}

/** Whether someone has chosen the context of another cluster in a cluster's own kubeconfig, as the tools of clouds do. */
export function leadsElsewhere(home: string, name: string): boolean {
  const used = currentServer([localKubeconfig(home, name)]);
  return used !== undefined && !isSameServer(used, ownServer(home, name));
}

interface Server {
  /** The kubeconfig that defines it. */
  readonly file: string;
  readonly fields: Fields;
}

function currentServer(paths: readonly string[]): Server | undefined {
  const merged = mergeIfReadable(paths);
  return merged && serverIn(merged, selectedContext(merged.file, {})?.context?.cluster);
}

/** A cluster whose folder was renamed, or is a link, has its first name in its kubeconfig. */
function ownServer(home: string, name: string): Server | undefined {
  const merged = mergeIfReadable([localKubeconfig(home, name)]);
  const names = merged?.file.clusters?.map((entry) => String(entry.name)) ?? [];
  const own = names.find((one) => one === `wherry-${name}`) ?? names.find((one) => one.startsWith('wherry-'));
  return merged && serverIn(merged, own ?? names[0]);
}

function serverIn({ file, pathOf }: MergedKubeconfig, name: string | undefined): Server | undefined {
  const fields = file.clusters?.find((entry) => entry.name === name)?.cluster;
  const path = pathOf('clusters', name);
  return fields ? { file: path, fields: withPathsFrom(dirname(path), fields) } : undefined;
}

/** A file that cannot be read must fail only the command that uses it. */
function mergeIfReadable(paths: readonly string[]): MergedKubeconfig | undefined {
  try {
    return mergeKubeconfigs(paths, true);
  } catch (error) {
    if (error instanceof CommandError) {
      return undefined;
    }
    throw error;
  }
}

/** The address alone does not tell: a cluster has several, and a tunnel or Compose may have that of a cluster that is down. */
function isSameServer(used: Server, own: Server | undefined): boolean {
  if (own === undefined) {
    return false;
  }
  const authority = authorityOf(used);
  if (authority !== authorityOf(own)) {
    return false;
  }
  const portOf = ({ fields }: Server) => URL.parse(String(fields['server']))?.port;
  return authority === undefined ? used.fields['server'] === own.fields['server'] : portOf(used) === portOf(own);
}

/** Returns the certificate of the server's CA in base64. */
function authorityOf({ fields }: Server): unknown {
  const path = fields['certificate-authority'];
  const isFile = typeof path === 'string' && existsSync(path);
  return fields['certificate-authority-data'] ?? (isFile ? readFileSync(path, 'base64') : path);
}
