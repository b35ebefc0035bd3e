// Upstream's kubelet on a virtual node. It needs the node's containerd, which then runs real CNI plugins, and a script
// that keeps it from what belongs to the whole machine.
import { join } from 'node:path';
import { quoted } from '../host/shell-quote.ts';
import { CLUSTER_DOMAIN, type ClusterConfig, DNS_IP } from '../state/config.ts';
import { type DaemonSpec, flagValue } from '../state/daemon-spec.ts';
import { type ClusterLayout, containerdFiles } from '../state/layout.ts';

/** The flags of Wherry's kubelet that upstream's takes as they are. The others are fields of its file, or Wherry's own. */
const sharedFlags =
  /^--(kubeconfig|hostname-override|node-ip|root-dir|container-runtime-endpoint|client-ca-file|tls-[a-z-]+|address|port|healthz-port|pod-manifest-path|eviction-hard|node-status-update-frequency)=/;

function filesOf(layout: ClusterLayout, node: string) {
  const { folder } = containerdFiles(layout, node);
  return { script: join(folder, 'bin', 'kubelet'), configuration: join(folder, 'kubelet.json') };
}

export function officialKubelet(
  spec: DaemonSpec,
  { version }: NonNullable<DaemonSpec['official']>,
  layout: ClusterLayout,
): DaemonSpec {
  const node = flagValue(spec, 'hostname-override');
  const [address = ''] = flagValue(spec, 'node-ip').split(',');
  const { script, configuration } = filesOf(layout, node);
  const own = [
    `--config=${configuration}`,
    `--cert-dir=${join(flagValue(spec, 'root-dir'), 'pki')}`,
    // cAdvisor would ask the machine's own containerd.
    `--containerd=${containerdFiles(layout, node).socket}`,
    // It has no socket for health checks, and this host cannot reach the node's loopback.
    `--healthz-bind-address=${address}`,
    '--logging-format=json',
  ];
  return {
    ...spec,
    official: { path: script, version },
    flags: [...spec.flags.filter((flag) => sharedFlags.test(flag)), ...own],
    files: [...spec.files, script, configuration],
    probe: { scheme: 'http', host: address, port: spec.probe.port },
  };
}

/**
 * The script and the KubeletConfiguration, by path.
 * @param timings the profile's flags for a kubelet
 */
export function officialKubeletFiles(
  config: Pick<ClusterConfig, 'name'>,
  layout: ClusterLayout,
  node: string,
  { program, timings }: { readonly program: string; readonly timings: readonly string[] },
): ReadonlyMap<string, string> {
  const { script, configuration } = filesOf(layout, node);
  const root = join(layout.data, node);
  const leaseSeconds = /--node-lease-duration-seconds=(\d+)/.exec(timings.join(' '))?.[1];
  const fields = {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    clusterDNS: [DNS_IP],
    clusterDomain: CLUSTER_DOMAIN,
    ...(leaseSeconds !== undefined && { nodeLeaseDurationSeconds: Number(leaseSeconds) }),
    authentication: { anonymous: { enabled: false }, webhook: { enabled: true } },
    authorization: { mode: 'Webhook' },
    readOnlyPort: 0,
    podLogsDir: join(root, 'log', 'pods'),
    volumePluginDir: join(root, 'volume-plugins'),
    cgroupDriver: 'cgroupfs',
    cgroupRoot: `/wherry/${config.name}/${node}`,
    failCgroupV1: false,
    failSwapOn: false,
    protectKernelDefaults: true,
    oomScoreAdj: 0,
    // No registry has the sample images.
    imageGCHighThresholdPercent: 100,
  };
  return new Map([
    [script, scriptOf(program, root, ['wherry', config.name, node])],
    [configuration, JSON.stringify(fields, undefined, 2)],
  ]);
}

const scriptOf = (program: string, root: string, cgroup: readonly string[]): string => `#!/bin/sh -e
# Written by "wherry up".
root=${quoted(root)}
if [ "$1" != --isolated ]; then
  # The pods' cgroups go below one of the node.
  for folder in $(findmnt -rn -t cgroup,cgroup2 -o TARGET); do
    for name in ${cgroup.map(quoted).join(' ')}; do
      [ ! -f "$folder/cgroup.controllers" ] || sed 's/[a-z_]\\+/+&/g' "$folder/cgroup.controllers" >"$folder/cgroup.subtree_control"
      mkdir -p "$folder/$name"
      [ ! -f "$folder/tasks" ] || for file in cpuset.cpus cpuset.mems; do
        [ ! -f "$folder/$file" ] || cat "$folder/$file" >"$folder/$name/$file"
      done
      folder=$folder/$name
    done
  done
  # containerd must see the volumes that the kubelet mounts.
  mkdir -p "$root/manifests"
  mountpoint -q "$root" || mount --bind "$root" "$root"
  mount --make-shared "$root"
  exec unshare --mount --propagation unchanged "$0" --isolated "$@"
fi
shift
# All other mounts stay in this namespace. These two folders have paths that no flag changes.
for folder in /proc/sys /var/lib /var/log; do mount --make-slave "$(findmnt -n -o TARGET -T $folder | tail -n 1)"; done
mount -t tmpfs tmpfs /var/lib
mount -t tmpfs tmpfs /var/log
# The kubelet insists on these settings of the whole machine. It finds plain files with its values.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \\
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=$(mktemp /var/lib/sysctl.XXXXXX)
  echo "\${setting#*=}" >"$file"
  mount --bind "$file" "/proc/sys/\${setting%=*}"
done
exec ${quoted(program)} "$@"
`;
