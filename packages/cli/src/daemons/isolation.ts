// Warns of a user's flags and files that replace what keeps a daemon inside its cluster.
import { resolve } from 'node:path';
import { readYaml, YamlError } from '@wherry/client';
import { isObject, type Json, type JsonObject } from '@wherry/formats';
import { type DaemonSpec, flagValue } from '../state/daemon-spec.ts';
import { readConfigFiles } from './config-files.ts';

/** These flags name the cluster's API or store, a node's runtime, or a place on this computer that the cluster owns. */
const isolatingFlags = [
  'authentication-kubeconfig',
  'authorization-kubeconfig',
  'backend',
  'bootstrap-kubeconfig',
  'cert-dir',
  'cgroup-driver',
  'cgroup-root',
  'cluster-name',
  'cni-conf-dir',
  'container-runtime-endpoint',
  'containerd',
  'etcd-servers-overrides',
  'image-service-endpoint',
  'kube-reserved-cgroup',
  'kubeconfig',
  'kubelet-cgroups',
  'local-machines',
  'master',
  'node-container',
  'node-log-dir',
  'own-host-paths',
  'pod-logs-dir',
  'root-dir',
  'runtime',
  'system-cgroups',
  'system-reserved-cgroup',
  'volume-plugin-dir',
  'wal-dir',
];

/** @param own names of the user's flags for this daemon */
export async function isolationWarnings(spec: DaemonSpec, own: readonly string[]): Promise<readonly string[]> {
  const effect = `replaces a setting that keeps the ${spec.kind} inside its cluster`;
  const warnings = own.filter((name) => isolatingFlags.includes(name)).map((name) => `the flag --${name} ${effect}`);
  if (spec.kind !== 'scheduler' && spec.kind !== 'proxy') {
    return warnings;
  }
  // As upstream, the configuration files of the scheduler and the proxy take precedence over their flags.
  const file = spec.flags.findLast((flag) => flag.startsWith('--config='))?.slice('--config='.length);
  for (const { path, text } of file === undefined ? [] : await readConfigFiles(file)) {
    const connection = fieldsOf(text)['clientConnection'];
    const given = isObject(connection) ? connection['kubeconfig'] : undefined;
    const needed = flagValue(spec, 'kubeconfig');
    if (typeof given === 'string' && given !== '' && resolve(given) !== needed) {
      warnings.push(`${path}: clientConnection.kubeconfig ${effect}, ${needed}`);
    } else if (!given && spec.official !== undefined) {
      warnings.push(
        `${path}: with this file kube-scheduler ignores --kubeconfig. Set clientConnection.kubeconfig to ${needed}`,
      );
    }
  }
  return warnings;
}

/** Empty for a file that is not a YAML object, which the daemon reports itself. */
export function fieldsOf(text: string): JsonObject {
  try {
    const value = readYaml(text).value as Json;
    return isObject(value) ? value : {};
  } catch (error) {
    if (error instanceof YamlError) {
      return {};
    }
    throw error;
  }
}
