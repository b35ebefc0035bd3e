// What a further node of a cluster needs besides its kubelet: namespaces, a cgroup, containerd, and configuration files.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { missingCapabilities } from '../../../packages/cli/src/engine/capabilities.ts';
import { runtimeWrapper } from '../../../packages/cli/src/engine/runtime-wrapper.ts';
import type { Cluster } from '../../harness/cluster.ts';
import { endEverythingOf, type ProcessPlace, removeControlGroup } from '../../harness/leftover-processes.ts';
import { succeed } from '../../harness/run.ts';
import { unpackedPackage } from '../../harness/unpacked-package.ts';

export interface Site extends ProcessPlace {
  /** From 2. The node is `node-<number>`. */
  readonly number: number;
  readonly folder: string;
  /** The name of its link on the host. */
  readonly link: string;
}

export interface SiteOptions {
  readonly cluster: Cluster;
  /** Of the cluster's own node: this one joins the same bridge. */
  readonly peerAddress: string;
  readonly images: readonly string[];
  /** Further fields of the KubeletConfiguration. */
  readonly settings: object;
}

const sandboxImage = 'wherry/pause:1';

/**
 * Writes the files that `bootScript` and `kubeletArguments` name. The node has no default route.
 * @returns its address
 */
export async function prepareSite(site: Site, options: SiteOptions): Promise<string> {
  const { cluster, peerAddress, images, settings } = options;
  const at = (name: string): string => join(site.folder, name);
  const plugins = await unpackedPackage('containernetworking-plugins', 'bookworm');
  const gateway = peerAddress.replace(/\d+$/, '1');
  const address = peerAddress.replace(/\d+$/, String(198 + site.number));
  for (const name of ['lib', 'log', 'cni']) {
    mkdirSync(at(name), { recursive: true });
  }
  const pki = cluster.path('pki');
  await issueCertificate(site, pki, address);
  const server = `https://${gateway}:${new URL(cluster.credentials().server).port}`;
  writeFileSync(at('kubeconfig'), JSON.stringify(kubeconfig(at, server, pki)));
  writeFileSync(at('kubelet.json'), JSON.stringify({ ...kubeletConfiguration(at, pki), ...settings }));
  writeFileSync(at('cni/10-pods.conflist'), JSON.stringify(podNetwork));
  writeFileSync(at('containerd.toml'), containerdConfiguration(at, join(plugins, 'usr/lib/cni')));
  const missing = missingCapabilities(readFileSync('/proc/self/status', 'utf8'));
  writeFileSync(at('runc'), runtimeWrapper(missing), { mode: 0o755 });
  await succeed('docker', ['save', '-o', at('images.tar'), sandboxImage, ...images]);
  makeControlGroup(site);
  await connect(site, gateway, address);
  return address;
}

/** Also removes the leftovers of a killed run. The node's mounts end with its last process. */
export async function removeSite(site: Site): Promise<void> {
  await endEverythingOf(site);
  if (existsSync(`/run/netns/${site.namespace}`)) {
    await succeed('ip', ['netns', 'delete', site.namespace]);
  }
  await removeControlGroup(site.controlGroup);
  rmSync(site.folder, { recursive: true, force: true });
}

/** What to put before `bootScript`, which runs in the site's folder. */
export function inNewNamespaces({ namespace }: Site): readonly string[] {
  return ['nsenter', `--net=/run/netns/${namespace}`, 'unshare', '--mount', '--uts', '--propagation=private'];
}

/** A kubelet would write these six settings for the whole machine; it finds plain files that have its values. */
export const bootScript = ({ number, folder }: Site): string => `
mount --make-rshared /
hostname node-${number}
mount -t tmpfs tmpfs /run
mkdir /run/containerd
ln -s ${folder}/containerd.sock /run/containerd/containerd.sock
mount --bind lib /var/lib
mount --bind log /var/log
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \\
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=$(mktemp /run/sysctl.XXXXXX)
  echo "\${setting#*=}" >"$file"
  mount --bind "$file" "/proc/sys/\${setting%=*}"
done
containerd --config containerd.toml &
for _ in $(seq 60); do [ -S containerd.sock ] || sleep 1; done
ctr --address ${folder}/containerd.sock --connect-timeout 60s -n k8s.io images import images.tar
`;

export function kubeletArguments({ folder }: Site, address: string): readonly string[] {
  return [`--config=${folder}/kubelet.json`, `--kubeconfig=${folder}/kubeconfig`, `--node-ip=${address}`];
}

async function connect(place: Site, gateway: string, address: string): Promise<void> {
  const bridge = (await succeed('ip', ['-brief', 'address', 'show', 'to', gateway])).split(' ')[0] ?? '';
  const ip = (line: string) => succeed('ip', line.split(' '));
  await ip(`netns add ${place.namespace}`);
  await ip(`link add ${place.link} up master ${bridge} type veth peer name eth0 netns ${place.namespace}`);
  for (const line of [`address add ${address}/24 dev eth0`, 'link set eth0 up', 'link set lo up']) {
    await ip(`-n ${place.namespace} ${line}`);
  }
}

export function makeControlGroup(place: Site): void {
  for (const hierarchy of readdirSync('/sys/fs/cgroup')) {
    const root = join('/sys/fs/cgroup', hierarchy);
    mkdirSync(join(root, place.controlGroup), { recursive: true });
    for (const file of hierarchy === 'cpuset' ? ['cpuset.cpus', 'cpuset.mems'] : []) {
      writeFileSync(join(root, place.controlGroup, file), readFileSync(join(root, file)));
    }
  }
  // By default all its containers together would get as much of a busy machine as one process.
  writeFileSync(join('/sys/fs/cgroup/cpu', place.controlGroup, 'cpu.shares'), '8192');
}

/** One certificate, as a client and as a server. */
async function issueCertificate({ folder, number }: Site, pki: string, address: string): Promise<void> {
  const at = (name: string): string => join(folder, name);
  const nodeName = `node-${number}`;
  await succeed('openssl', [
    ...'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'.split(' '),
    ...['-CA', join(pki, 'ca.crt'), '-CAkey', join(pki, 'ca.key'), '-keyout', at('node.key'), '-out', at('node.crt')],
    ...['-subj', `/O=system:nodes/CN=system:node:${nodeName}`, '-addext', 'basicConstraints=CA:FALSE'],
    ...['-addext', `subjectAltName=IP:${address},DNS:${nodeName}`, '-addext', 'extendedKeyUsage=clientAuth,serverAuth'],
  ]);
}

/** The path of a file in the site's folder. */
type At = (name: string) => string;

const kubeconfig = (at: At, server: string, pki: string) => ({
  apiVersion: 'v1',
  kind: 'Config',
  clusters: [{ name: 'c', cluster: { server, 'certificate-authority': join(pki, 'ca.crt') } }],
  users: [{ name: 'u', user: { 'client-certificate': at('node.crt'), 'client-key': at('node.key') } }],
  contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
  'current-context': 'c',
});

const kubeletConfiguration = (at: At, pki: string) => ({
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  containerRuntimeEndpoint: `unix://${at('containerd.sock')}`,
  authentication: { x509: { clientCAFile: join(pki, 'ca.crt') } },
  tlsCertFile: at('node.crt'),
  tlsPrivateKeyFile: at('node.key'),
  clusterDNS: ['10.96.0.10'],
  clusterDomain: 'cluster.local',
  protectKernelDefaults: true,
  cgroupDriver: 'cgroupfs',
  failCgroupV1: false,
  failSwapOn: false,
  oomScoreAdj: 0,
  logging: { format: 'json' },
  imageGCHighThresholdPercent: 100,
  evictionHard: { 'memory.available': '100Mi', 'nodefs.available': '1%' },
  volumePluginDir: at('volume-plugins'),
  // 0 would mean client-go's default of 5, and events would still be queued when a pod is compared.
  eventRecordQPS: 1000,
  // Wherry lacks this feature, as the manual's page of feature gates says.
  featureGates: { InPlacePodLevelResourcesVerticalScaling: false },
});

const podNetwork = {
  cniVersion: '1.0.0',
  name: 'pods',
  plugins: [
    { type: 'ptp', ipam: { type: 'host-local', subnet: '10.244.1.0/24', routes: [{ dst: '0.0.0.0/0' }] } },
    { type: 'portmap', capabilities: { portMappings: true } },
  ],
};

const containerdConfiguration = (at: At, plugins: string): string => `version = 2
root = "/var/lib/containerd"
state = "/run/containerd"
disabled_plugins = ["io.containerd.internal.v1.opt"]
[grpc]
address = "${at('containerd.sock')}"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "${sandboxImage}"
restrict_oom_score_adj = true
disable_apparmor = true
disable_hugetlb_controller = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "${plugins}"
conf_dir = "${at('cni')}"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
BinaryName = "${at('runc')}"
`;
