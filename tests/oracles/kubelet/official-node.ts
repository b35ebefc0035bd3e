import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { missingCapabilities } from '../../../packages/cli/src/engine/capabilities.ts';
import { runtimeWrapper } from '../../../packages/cli/src/engine/runtime-wrapper.ts';
import type { Cluster } from '../../harness/cluster.ts';
import { fetchFromConda } from '../../harness/conda-programs.ts';
import { endEverythingOf, removeControlGroup } from '../../harness/leftover-processes.ts';
import { succeed } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { unpackedPackage } from '../../harness/unpacked-package.ts';
import { images } from './images.ts';

export const officialVersion = '1.34.3';
const nodeName = 'node-2';
export const place = {
  name: 'the official node',
  namespace: 'wherry-official-node',
  controlGroup: '/wherry-official-node',
};
const folder = testFolder('official-node');
const at = (name: string): string => join(folder, name);
export const officialLogFile = at('node.log');
const sandboxImage = 'wherry/pause:1';

/**
 * Starts the official kubelet on a containerd of its own, as a further node of the cluster. It has no default route.
 * @param peerAddress of the cluster's own node: the official one joins the same bridge
 * @param containerd2 use that of Debian testing in place of the machine's
 * @param flags more flags of the kubelet
 * @returns what to put before a command to run it on the node
 */
export async function startOfficialNode(
  cluster: Cluster,
  peerAddress: string,
  containerd2: boolean,
  flags: readonly string[] = [],
): Promise<string[]> {
  const newer = containerd2 ? [join(await unpackedPackage('containerd', 'testing'), 'usr/bin')] : [];
  const [programs, plugins] = await Promise.all([
    fetchFromConda([`kubernetes-node=${officialVersion}`]),
    unpackedPackage('containernetworking-plugins', 'bookworm'),
  ]);
  const [gateway, address] = [1, 200].map((last) => peerAddress.replace(/\d+$/, String(last))) as [string, string];
  for (const name of ['lib', 'log', 'cni']) mkdirSync(at(name), { recursive: true });
  const pki = cluster.path('pki');
  await issueCertificate(pki, address);
  const server = `https://${gateway}:${new URL(cluster.credentials().server).port}`;
  writeFileSync(at('kubeconfig'), JSON.stringify(kubeconfig(server, pki)));
  writeFileSync(at('kubelet.json'), JSON.stringify(kubeletConfiguration(pki)));
  writeFileSync(at('cni/10-pods.conflist'), JSON.stringify(podNetwork));
  writeFileSync(at('containerd.toml'), containerdConfiguration(join(plugins, 'usr/lib/cni')));
  const missing = missingCapabilities(readFileSync('/proc/self/status', 'utf8'));
  writeFileSync(at('runc'), runtimeWrapper(missing), { mode: 0o755 });
  await succeed('docker', ['save', '-o', at('images.tar'), sandboxImage, ...images]);
  makeControlGroup();
  await connect(gateway, address);
  const log = openSync(officialLogFile, 'w');
  const isolated = [`--net=/run/netns/${place.namespace}`, 'unshare', '--mount', '--uts', '--propagation=private'];
  const args = [
    ...isolated,
    'sh',
    '-ec',
    nodeScript,
    'sh',
    join(programs, 'kubelet'),
    `--node-ip=${address}`,
    ...flags,
  ];
  const env = { ...process.env, PATH: [...newer, process.env['PATH']].join(':') };
  const node = spawn('nsenter', args, { cwd: folder, env, stdio: ['ignore', log, log], detached: true });
  node.unref();
  return ['nsenter', `--target=${node.pid}`, '--mount', '--net'];
}

/** Also removes the leftovers of a killed run. The node's mounts end with its last process. */
export async function removeOfficialNode(): Promise<void> {
  await endEverythingOf(place);
  if (existsSync(`/run/netns/${place.namespace}`)) await succeed('ip', ['netns', 'delete', place.namespace]);
  removeControlGroup(place.controlGroup);
  rmSync(folder, { recursive: true, force: true });
}

/** The kubelet would write these six settings for the whole machine; it finds plain files that have its values. */
const nodeScript = `
mount --make-rshared /
hostname ${nodeName}
mount -t tmpfs tmpfs /run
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
ctr --address ${at('containerd.sock')} --connect-timeout 60s -n k8s.io images import images.tar
exec "$@" --config kubelet.json --kubeconfig kubeconfig --containerd ${at('containerd.sock')}
`;

async function connect(gateway: string, address: string): Promise<void> {
  const bridge = (await succeed('ip', ['-brief', 'address', 'show', 'to', gateway])).split(' ')[0] ?? '';
  const ip = (line: string) => succeed('ip', line.split(' '));
  await ip(`netns add ${place.namespace}`);
  await ip(`link add wherry-official up master ${bridge} type veth peer name eth0 netns ${place.namespace}`);
  for (const line of [`address add ${address}/24 dev eth0`, 'link set eth0 up', 'link set lo up']) {
    await ip(`-n ${place.namespace} ${line}`);
  }
}

function makeControlGroup(): void {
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
async function issueCertificate(pki: string, address: string): Promise<void> {
  await succeed('openssl', [
    ...'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'.split(' '),
    ...['-CA', join(pki, 'ca.crt'), '-CAkey', join(pki, 'ca.key'), '-keyout', at('node.key'), '-out', at('node.crt')],
    ...['-subj', `/O=system:nodes/CN=system:node:${nodeName}`, '-addext', 'basicConstraints=CA:FALSE'],
    ...['-addext', `subjectAltName=IP:${address},DNS:${nodeName}`, '-addext', 'extendedKeyUsage=clientAuth,serverAuth'],
  ]);
}

const kubeconfig = (server: string, pki: string) => ({
  apiVersion: 'v1',
  kind: 'Config',
  clusters: [{ name: 'c', cluster: { server, 'certificate-authority': join(pki, 'ca.crt') } }],
  users: [{ name: 'u', user: { 'client-certificate': at('node.crt'), 'client-key': at('node.key') } }],
  contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
  'current-context': 'c',
});

const kubeletConfiguration = (pki: string) => ({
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
  cgroupRoot: place.controlGroup,
  failCgroupV1: false,
  failSwapOn: false,
  oomScoreAdj: 0,
  logging: { format: 'json' },
  imageGCHighThresholdPercent: 100,
  evictionHard: { 'memory.available': '100Mi', 'nodefs.available': '1%' },
  volumePluginDir: at('volume-plugins'),
  // 0 would mean client-go's default of 5, and events would still be queued when a pod is compared.
  eventRecordQPS: 1000,
  // On by default in v1.35, which Wherry follows.
  featureGates: { ContainerRestartRules: true, EnvFiles: true, HostnameOverride: true, ImageVolume: true },
});

const podNetwork = {
  cniVersion: '1.0.0',
  name: 'pods',
  plugins: [
    { type: 'ptp', ipam: { type: 'host-local', subnet: '10.244.1.0/24', routes: [{ dst: '0.0.0.0/0' }] } },
    { type: 'portmap', capabilities: { portMappings: true } },
  ],
};

const containerdConfiguration = (plugins: string): string => `version = 2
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
