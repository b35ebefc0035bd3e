import { accessSync, constants } from 'node:fs';
import {
  type ClusterLayout,
  Damaged,
  FORMAT_VERSION_MAX,
  hasClusterData,
  readVersionedIfExists,
  withCopy,
  writeVersioned,
} from '@wherry/clusters/home';
import type { Shape } from '@wherry/formats';
import { Failure, hasCode } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import type { ClusterConfig } from './config.ts';
import { similarCluster } from './kubeconfig-cluster.ts';
import { migrateConfig } from './migrate.ts';

/** `up` checks the whole schema, which takes too long for every command. */
export const configShape: Shape = {
  name: 'string',
  stores: 'float',
  apiservers: 'float',
  nodes: 'float',
  runtime: 'string',
  profile: 'string',
  ports: { apiserver: 'float', stores: [{}], schedulers: ['float'], controllerManagers: ['float'] },
};

const recoveryAdvice = (layout: ClusterLayout): string =>
  `The cluster's data is untouched. For a backup, run ${hintFor(layout, 'down')} and copy ${layout.folder}. ${hintFor(layout, 'up')}, with the flags that the cluster had, writes the file anew`;

/**
 * Reads cluster.json, or its copy; undefined if there is neither.
 * @throws Damaged
 */
export function readConfig(layout: ClusterLayout): ClusterConfig | undefined {
  return readVersionedIfExists(layout.config, configShape, recoveryAdvice(layout), migrateConfig);
}

/** Whether this user can read cluster.json. After `sudo wherry up` they can read only the kubeconfig. */
export function isOwnCluster({ config }: ClusterLayout): boolean {
  return withCopy(config).some((path) => {
    try {
      accessSync(path, constants.R_OK);
      return true;
    } catch (error) {
      if (hasCode(error, 'ENOENT', 'ENOTDIR', 'EACCES')) {
        return false;
      }
      throw error;
    }
  });
}

/** @throws Failure when there is no such cluster; Damaged when there is one without a usable cluster.json */
export function requireConfig(layout: ClusterLayout): ClusterConfig {
  const config = readConfig(layout);
  if (config !== undefined) {
    return config;
  }
  if (hasClusterData(layout)) {
    throw new Damaged(`${layout.config} is missing. ${recoveryAdvice(layout)}`);
  }
  const advice = similarCluster(layout) || `: start one with ${hintFor(layout, 'up')}`;
  throw new Failure(`There is no cluster "${layout.name}" in ${layout.folder}${advice}`);
}

export async function writeConfig(layout: ClusterLayout, config: ClusterConfig): Promise<void> {
  await writeVersioned(layout.config, config, FORMAT_VERSION_MAX);
}
