// Questions to the programs of a machine. curl asks them there, since most listen on its loopback only.
import type { Host } from './installation.ts';
import type { ProgramMember } from './members.ts';
import { HOLLOW_HEALTH_PORT, isUpstreamProgram, listeners, type MachineProgram } from './observe.ts';

const CURL = `curl --silent --show-error --fail --insecure --noproxy '*'`;

/**
 * Defines `metrics URL SECONDS`, which prints them. It asks as kubeadm's administrator, whose kubeconfig only a control
 * plane has. The key reaches curl through a descriptor, so that no copy of it stays.
 */
const METRICS = `
admin=/etc/kubernetes/admin.conf
embedded() { sed -n "s/^ *client-$1-data: *//p" $admin | head -n 1 | base64 -d; }
metrics() {
  [ -e $admin ] || { ${CURL} --max-time "$2" "$1"; return; }
  embedded certificate | { embedded key | ${CURL} --cert /dev/fd/3 --key /dev/stdin --max-time "$2" "$1"; } 3<&0
}`;

const HEALTH_SECONDS = 3;
const METRICS_SECONDS = 10;

const metricsUrls: Readonly<Partial<Record<MachineProgram, string>>> = {
  etcd: 'http://127.0.0.1:2381/metrics',
  'kube-apiserver': 'https://127.0.0.1:6443/metrics',
  'kube-scheduler': 'https://127.0.0.1:10259/metrics',
  'kube-controller-manager': 'https://127.0.0.1:10257/metrics',
  'kube-proxy': 'http://127.0.0.1:10249/metrics',
  'hollow-nodes': `http://127.0.0.1:${HOLLOW_HEALTH_PORT}/metrics`,
};

/** The line of its metrics with which a program says that it leads. */
const leaderLines: Readonly<Partial<Record<MachineProgram, string>>> = {
  etcd: 'etcd_server_is_leader 1',
  'kube-scheduler': 'leader_election_master_status{name="kube-scheduler"} 1',
  'kube-controller-manager': 'leader_election_master_status{name="kube-controller-manager"} 1',
};

/** @param seconds how long the program may take. One that does not answer does not lead */
export async function leads(host: Host, { program, state }: ProgramMember, seconds: number): Promise<boolean> {
  const line = leaderLines[program];
  if (line === undefined || state !== 'running') {
    return false;
  }
  return succeeds(host, `${METRICS}\nmetrics "$1" "$2" | grep -Fx "$3"`, [
    metricsUrls[program] ?? '',
    String(seconds),
    line,
  ]);
}

export async function isHealthy(host: Host, { program, state }: ProgramMember): Promise<boolean> {
  if (state !== 'running' || !isUpstreamProgram(program)) {
    return state === 'running';
  }
  return succeeds(host, `${CURL} --max-time ${HEALTH_SECONDS} "$1"`, [listeners[program].health]);
}

function succeeds({ shells }: Host, script: string, args: readonly string[]): Promise<boolean> {
  return shells.run(script, args).then(
    () => true,
    () => false,
  );
}

/**
 * @param controlPlane asks a kubelet, which answers nobody without a certificate
 * @throws Error if the program does not answer
 */
export function metricsOf(host: Host, { program }: ProgramMember, controlPlane: Host): Promise<string> {
  const url = program === 'kubelet' ? `https://${host.address}:10250/metrics` : metricsUrls[program];
  if (url === undefined) {
    throw new Error(`${program} serves no metrics`);
  }
  return (program === 'kubelet' ? controlPlane : host).shells.text(`${METRICS}\nmetrics "$1" "$2"`, [
    url,
    String(METRICS_SECONDS),
  ]);
}
