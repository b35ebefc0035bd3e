// Upstream's kubelet on a virtual node. It needs the node's containerd, which then runs real CNI plugins, and a script
// that keeps it from what belongs to the whole machine.

import { join } from 'node:path';
import { bootIdFile, type ClusterLayout, containerdFiles, quoted } from '@wherry/clusters/home';
import type { JsonObject } from '@wherry/formats';
import { CLUSTER_DOMAIN, type ClusterConfig, dnsIp } from '../state/config.ts';
import { type DaemonSpec, flagValue } from '../state/daemon-spec.ts';
import { sharesAllFiles } from './mounts.ts';
import { enterNodeRoot, shareAndUnshare } from './node-root.ts';
import { evictionThresholds } from './node-specs.ts';

/** The flags of Wherry's kubelet that upstream's takes as they are. The others are fields of its file, or Wherry's own. */
const sharedFlags =
  /^--(kubeconfig|hostname-override|node-ip|root-dir|container-runtime-endpoint|client-ca-file|tls-[a-z-]+|address|port|healthz-port|pod-manifest-path|eviction-hard|node-status-update-frequency)=/;

/**
 * Matches those of `sharedFlags` that only set defaults. A flag would win over the user's files, so with such files
 * they are fields too.
 */
const defaultFlags = /^--(pod-manifest-path|eviction-hard|node-status-update-frequency)=/;

export function officialKubeletPaths(layout: ClusterLayout, node: string) {
  const { folder } = containerdFiles(layout, node);
  return {
    script: join(folder, 'bin', 'kubelet'),
    configuration: join(folder, 'kubelet.json'),
    dropIns: join(folder, 'kubelet.conf.d'),
  };
}

/** The paths of the user's `config` and `config-dir`; empty if not given. */
export function usersPaths({ extraFlags }: Pick<ClusterConfig, 'extraFlags'>) {
  const { config: file = '', 'config-dir': folder = '' } = extraFlags?.['kubelet'] ?? {};
  return { file, folder, hasAny: file !== '' || folder !== '' };
}

/** The result has the user's `config` and `config-dir` already. */
export function officialKubelet(
  spec: DaemonSpec,
  { version }: NonNullable<DaemonSpec['official']>,
  config: ClusterConfig,
  layout: ClusterLayout,
): DaemonSpec {
  const node = flagValue(spec, 'hostname-override');
  const [address = ''] = flagValue(spec, 'node-ip').split(',');
  const { script, configuration, dropIns } = officialKubeletPaths(layout, node);
  const user = usersPaths(config);
  const shared = spec.flags.filter((flag) => sharedFlags.test(flag) && !(user.hasAny && defaultFlags.test(flag)));
  const own = [
    `--config=${user.file || configuration}`,
    ...(user.hasAny ? [`--config-dir=${dropIns}`] : []),
    `--cert-dir=${join(flagValue(spec, 'root-dir'), 'pki')}`,
    // The official kubelet has no socket for health checks, and this host cannot reach the node's loopback.
    `--healthz-bind-address=${address}`,
    '--logging-format=json',
  ];
  return {
    ...spec,
    official: { path: script, version },
    flags: [...shared, ...own],
    files: [...spec.files, script, configuration],
    probe: { scheme: 'http', host: address, port: spec.probe.port },
  };
}

/** The fields that keep the kubelet inside its node. No file of the user's changes them. */
export function isolatingFields(cluster: string, layout: ClusterLayout, node: string): JsonObject {
  return {
    podLogsDir: join(layout.data, node, 'log', 'pods'),
    volumePluginDir: join(layout.data, node, 'volume-plugins'),
    cgroupDriver: 'cgroupfs',
    cgroupRoot: `/wherry/${cluster}/${node}`,
    // With these it would move or limit the processes of the whole machine.
    systemCgroups: '',
    kubeletCgroups: '',
    systemReservedCgroup: '',
    kubeReservedCgroup: '',
  };
}

export interface OfficialKubeletInputs {
  readonly program: string;
  /** The program, and the files of the computer that the user's flags and configuration name. */
  readonly readable?: readonly string[];
  /** The profile's flags for a kubelet. */
  readonly timings: readonly string[];
  /** The fields that the user's `config` sets, and the texts of the drop-ins in their `config-dir`. */
  readonly user?: { readonly fields: readonly string[]; readonly dropIns: readonly string[] } | undefined;
}

/**
 * The script, the KubeletConfiguration and the drop-ins, by path. The kubelet takes only one folder of drop-ins, so that
 * has Wherry's defaults, then copies of the user's drop-ins, and last the fields that keep it inside its node.
 */
export function officialKubeletFiles(
  config: Pick<ClusterConfig, 'name' | 'serviceCidr' | 'mounts'>,
  layout: ClusterLayout,
  node: string,
  { program, readable = [], timings, user }: OfficialKubeletInputs,
): ReadonlyMap<string, string> {
  const { script, configuration, dropIns } = officialKubeletPaths(layout, node);
  const root = join(layout.data, node);
  const timing = (name: string) => timings.find((flag) => flag.startsWith(`--${name}=`))?.split('=')[1];
  const leaseSeconds = timing('node-lease-duration-seconds');
  const defaults = {
    clusterDNS: [dnsIp(config)],
    clusterDomain: CLUSTER_DOMAIN,
    ...(leaseSeconds !== undefined && { nodeLeaseDurationSeconds: Number(leaseSeconds) }),
    authentication: { anonymous: { enabled: false }, webhook: { enabled: true } },
    authorization: { mode: 'Webhook' },
    readOnlyPort: 0,
    failCgroupV1: false,
    failSwapOn: false,
    protectKernelDefaults: true,
    oomScoreAdj: 0,
    // No registry has the sample images.
    imageGCHighThresholdPercent: 100,
  };
  const isolating = isolatingFields(config.name, layout, node);
  const isolation = sharesAllFiles(config.mounts)
    ? hideFixedFolders(containerdFiles(layout, node).socket)
    : enterNodeRoot(config, layout, node, [...readable, layout.pki, layout.kubeconfigs, layout.run]);
  const files = new Map([
    [script, scriptOf(program, layout, config.name, node, isolation)],
    [configuration, textOf({ ...defaults, ...isolating })],
  ]);
  if (user === undefined) {
    return files;
  }
  const ofFlags = {
    staticPodPath: join(root, 'manifests'),
    nodeStatusUpdateFrequency: timing('node-status-update-frequency'),
    // A drop-in is merged with upstream's thresholds, and null removes one.
    evictionHard: { ...evictionThresholds, 'imagefs.available': null, 'imagefs.inodesFree': null },
  };
  const unset = Object.entries({ ...defaults, ...ofFlags }).filter(([field]) => !user.fields.includes(field));
  files.set(join(dropIns, '1-defaults.conf'), textOf(Object.fromEntries(unset)));
  for (const [index, text] of user.dropIns.entries()) {
    files.set(join(dropIns, `2-copy-${String(index + 1).padStart(4, '0')}.conf`), text);
  }
  files.set(join(dropIns, '3-isolation.conf'), textOf(isolating));
  return files;
}

function textOf(fields: object): string {
  const type = { apiVersion: 'kubelet.config.k8s.io/v1beta1', kind: 'KubeletConfiguration' };
  return JSON.stringify({ ...type, ...fields }, undefined, 2);
}

/** This script is used for a node that has all files of the computer. */
const hideFixedFolders = (containerdSocket: string): string =>
  `# All other mounts stay in this namespace. These folders have paths that no flag changes.
mkdir -p /run/containerd
for folder in /proc/sys /run/containerd /var/lib /var/log; do mount --make-slave "$(findmnt -n -o TARGET -T $folder | tail -n 1)"; done
mount -t tmpfs tmpfs /var/lib
mount -t tmpfs tmpfs /var/log
mount -t tmpfs tmpfs /run/containerd
ln -s ${quoted(containerdSocket)} /run/containerd/containerd.sock`;

const scriptOf = (
  program: string,
  layout: ClusterLayout,
  cluster: string,
  node: string,
  isolation: string,
): string => `#!/bin/sh -e
# Written by "wherry up".
if [ "$1" != --isolated ]; then
  # The pods' cgroups go below one of the node.
  for folder in $(findmnt -rn -t cgroup,cgroup2 -o TARGET); do
    for name in ${['wherry', cluster, node].map(quoted).join(' ')}; do
      [ ! -f "$folder/cgroup.controllers" ] || sed 's/[a-z_]\\+/+&/g' "$folder/cgroup.controllers" >"$folder/cgroup.subtree_control"
      mkdir -p "$folder/$name"
      [ ! -f "$folder/tasks" ] || for file in cpuset.cpus cpuset.mems; do
        [ ! -f "$folder/$file" ] || cat "$folder/$file" >"$folder/$name/$file"
      done
      folder=$folder/$name
    done
  done
  mkdir -p ${quoted(join(layout.data, node, 'manifests'))}
${shareAndUnshare(layout, node)}
fi
shift
${isolation}
# The kubelet insists on these settings of the whole machine. It finds plain files with its values.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \\
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=/var/lib/sysctl.$(basename "\${setting%=*}")
  echo "\${setting#*=}" >"$file"
  mount --bind "$file" "/proc/sys/\${setting%=*}"
done
# A node that has been stopped and started has another boot ID.
mount --bind ${quoted(bootIdFile(layout, node))} /proc/sys/kernel/random/boot_id
exec ${quoted(program)} "$@"
`;
