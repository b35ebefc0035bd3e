import { basename, join } from 'node:path';
import { Failure } from '@wherry/kubectl/failure';
import { isSameFolder } from '../host/same-folder.ts';
import { readLocation } from './location.ts';

/** The paths of a cluster's files, all below one folder. */
export interface ClusterLayout {
  readonly name: string;
  readonly folder: string;
  /** The admin kubeconfig. */
  readonly kubeconfig: string;
  readonly pki: string;
  /** Holds one kubeconfig per daemon that is an API client. */
  readonly kubeconfigs: string;
  readonly data: string;
  readonly logs: string;
  /** Holds one record per started daemon. */
  readonly run: string;
  /** The path of cluster.json, which holds the `ClusterConfig`. */
  readonly config: string;
  /** The API servers' audit policy. */
  readonly auditPolicy: string;
  /** The keys of --secrets-encryption. */
  readonly encryptionConfig: string;
  /** The CNI configurations of all nodes. */
  readonly cni: string;
  readonly lock: string;
}

/** The folder in $WHERRY_HOME for the state of a Docker engine that wherry started. */
export const ENGINE_FOLDER_NAME = 'engine';

export const NAME_CHARACTERS_MAX = 30;

/**
 * A folder that is reached by a symbolic link gets the path and name that its cluster was started with, because daemons'
 * flags and Docker labels have those.
 * @throws Failure for an invalid name; it becomes part of a folder name and of Docker object names
 */
export function clusterLayout(home: string, name: string): ClusterLayout {
  if (!/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(name) || name.length > NAME_CHARACTERS_MAX) {
    throw new Failure(
      `Cannot name a cluster "${name}": use up to ${NAME_CHARACTERS_MAX} lower case letters, digits and "-", with a letter or digit at both ends`,
    );
  }
  if (name === ENGINE_FOLDER_NAME) {
    throw new Failure(`Cannot name a cluster "${name}": that folder holds the Docker engine's state`);
  }
  const folder = join(home, name);
  const recorded = readLocation(folder)?.folder;
  return layoutAt(recorded !== undefined && isSameFolder(recorded, folder) ? recorded : folder);
}

/** The paths below exactly this folder, which need not exist. */
export function layoutAt(folder: string): ClusterLayout {
  return {
    name: basename(folder),
    folder,
    kubeconfig: join(folder, 'kubeconfig'),
    pki: join(folder, 'pki'),
    kubeconfigs: join(folder, 'kubeconfigs'),
    data: join(folder, 'data'),
    logs: join(folder, 'logs'),
    run: join(folder, 'run'),
    config: join(folder, 'cluster.json'),
    auditPolicy: join(folder, 'audit-policy.yaml'),
    encryptionConfig: join(folder, 'pki', 'encryption-config.json'),
    cni: join(folder, 'cni'),
    lock: join(folder, 'lock'),
  };
}

/** Where the keys of a backup from a cluster inside a container are written. */
export const keysFileOf = (backup: string): string => `${backup}.keys.json`;

/** The files of a node's containerd. */
export function containerdFiles(layout: ClusterLayout, node: string) {
  const folder = join(layout.folder, 'containerd', node);
  return {
    folder,
    config: join(folder, 'config.toml'),
    socket: join(folder, 'containerd.sock'),
    state: join(folder, 'state'),
    /** The user's settings for registries, which all nodes read. */
    registries: join(folder, '..', 'certs.d'),
  };
}

/** Virtual nodes share this host's kernel, so each has a file with a boot ID of its own. */
export const bootIdFile = (layout: ClusterLayout, node: string): string => join(layout.run, `${node}.boot-id`);
