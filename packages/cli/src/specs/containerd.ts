// The containerd of a virtual node. It runs in the node's network namespace, which pods with hostNetwork then share.
import { join } from 'node:path';
import { type ClusterLayout, containerdFiles } from '@wherry/clusters/home';
import { PLACEHOLDER_ADDRESS, SANDBOX_IMAGE_REFERENCE } from '@wherry/images';
import type { DaemonSpec } from '../state/daemon-spec.ts';

const METRICS_PORT = 1338;

export function containerdSpec(layout: ClusterLayout, node: string, address: string, order: number): DaemonSpec {
  const { config, socket } = containerdFiles(layout, node);
  return {
    name: `containerd-${node}`,
    kind: 'containerd',
    order,
    node,
    namespace: node,
    flags: [`--config=${config}`],
    files: [config],
    addresses: [`unix://${socket}`],
    probe: { scheme: 'http', host: address, port: METRICS_PORT, path: '/v1/metrics' },
  };
}

/**
 * The files that containerd reads, by path.
 * @param runc a script to run in place of runc, if this machine needs one
 * @param plugins the folder of CNI plugins, if containerd connects the pods; upstream's kubelet leaves that to it
 */
export function containerdConfigFiles(
  layout: ClusterLayout,
  node: string,
  address: string,
  runc: string | undefined,
  plugins?: string,
): ReadonlyMap<string, string> {
  const { folder, config, socket, state, registries } = containerdFiles(layout, node);
  const at = (path: string): string => JSON.stringify(join(folder, path));
  const cri = 'plugins."io.containerd.grpc.v1.cri"';
  const byKubelet = `bin_dir = ${at('bin')}\nconf_dir = ${at('net.d')}`;
  // containerd fills in the template when the kubelet tells it the node's pod CIDRs.
  const byContainerd = `bin_dir = ${JSON.stringify(plugins)}\nconf_dir = ${at('pods.d')}\nconf_template = ${at('pods.template')}`;
  const toml = `# Written by "wherry up".
version = 2
root = ${at('root')}
state = ${JSON.stringify(state)}
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.nri.v1.nri"]
[grpc]
address = ${JSON.stringify(socket)}
[debug]
format = "json"
[metrics]
address = "${address}:${METRICS_PORT}"
[plugins."io.containerd.monitor.v1.cgroups"]
no_prometheus = true
[${cri}]
sandbox_image = "${SANDBOX_IMAGE_REFERENCE}"
netns_mounts_under_state_dir = true
enable_unprivileged_ports = true
enable_unprivileged_icmp = true
enable_cdi = true
disable_hugetlb_controller = true
restrict_oom_score_adj = ${runc !== undefined}
[${cri}.registry]
config_path = ${JSON.stringify(registries)}
[${cri}.cni]
${plugins === undefined ? byKubelet : byContainerd}
[${cri}.containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
[${cri}.containerd.runtimes.runc.options]
Root = ${JSON.stringify(join(state, 'runc'))}
BinaryName = ${runc === undefined ? '"runc"' : at('bin/runc')}
`;
  const network = { cniVersion: '0.4.0', name: 'kubelet', plugins: [{ type: 'placeholder' }] };
  return new Map([
    [config, toml],
    [join(folder, 'net.d', 'kubelet.conflist'), JSON.stringify(network)],
    [
      join(folder, 'bin', 'placeholder'),
      plugin(':', `{"address":"${PLACEHOLDER_ADDRESS}/32","version":"4","interface":0}`),
    ],
    [join(folder, 'bin', 'loopback'), plugin('nsenter --net="$CNI_NETNS" ip link set lo up', '')],
    ...(plugins === undefined ? [] : [[join(folder, 'pods.template'), podNetwork(join(state, 'addresses'))] as const]),
    ...(runc === undefined ? [] : [[join(folder, 'bin', 'runc'), runc] as const]),
  ]);
}

/** Other nodes' pods are reached through the host, which has a route to each pod CIDR. */
const podNetwork = (dataDir: string): string => `{
  "cniVersion": "1.0.0",
  "name": "pods",
  "plugins": [
    {
      "type": "ptp",
      "ipam": {
        "type": "host-local",
        "dataDir": ${JSON.stringify(dataDir)},
        "ranges": [{{range $i, $cidr := .PodCIDRRanges}}{{if $i}}, {{end}}[{"subnet": "{{$cidr}}"}]{{end}}],
        "routes": [{{range $i, $route := .Routes}}{{if $i}}, {{end}}{"dst": "{{$route}}"}{{end}}]
      }
    },
    { "type": "portmap", "capabilities": { "portMappings": true } }
  ]
}
`;

const plugin = (onAdd: string, ips: string): string => `#!/bin/sh -e
# Written by "wherry up". containerd needs a CNI plugin, but the kubelet connects the pods.
cat >/dev/null
[ "$CNI_COMMAND" = ADD ] || exit 0
${onAdd}
echo '{"cniVersion":"0.4.0","interfaces":[{"name":"'"$CNI_IFNAME"'"}],"ips":[${ips}]}'
`;
