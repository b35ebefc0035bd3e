// What a run of the lab changes in kubeadm's configuration: the flags of its file, profile and mitigations, and fuller logs.
// Upstream: cmd/kubeadm/app/apis/kubeadm/v1beta4/types.go.
import { readYaml, toYaml } from '@wherry/client';
import { standIns, type UpstreamProgram } from '@wherry/clusters/home';
import { isObject } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { changeExtraFlags, type FailureSettings, failureFlagsFor, mitigations, timings } from '@wherry/presets';
import { asUserError } from '../context/user-error.ts';
import type { WantedCluster } from '../specs/wanted-cluster.ts';

export interface Tuning extends FailureSettings {
  readonly profile: 'upstream' | 'fast';
  /** The values by the flags' names, which have no dashes. A list is separated by commas. */
  readonly flags: Readonly<Record<UpstreamProgram, Readonly<Record<string, string>>>>;
  readonly hollowNodes?: number;
  readonly hollowFlags?: readonly string[];
  /** The file has one API server, which its clients reach however unready it is. So the balancer must let them. */
  readonly unreadyFallback?: boolean;
}

export const AUDIT_POLICY = '/etc/kubernetes/audit-policy.yaml';
const AUDIT_FOLDER = '/var/log/kubernetes/audit';
/** kubeadm's Deployment of CoreDNS has this many. */
const DNS_REPLICAS = 2;

const JSON_LOG = '--logging-format=json';
/** At this level upstream's programs log their decisions, and Wherry's log their plans also in text. */
const DECISIONS = '--v=2';
/** The metric that marks the leader is then read without asking the API, which a fault may have taken away. */
const OPEN_METRICS = '--authorization-always-allow-paths=/healthz,/readyz,/livez,/metrics';

/** @throws Failure for what machines cannot do as the run asks */
export function tuningFor(wanted: WantedCluster, official: readonly UpstreamProgram[]): Tuning {
  const { shape, profile } = wanted;
  const refusal = whyNot(wanted, official);
  if (refusal !== undefined) {
    throw new Failure(`Cannot make machines ${refusal}`);
  }
  const times = timings[profile];
  const elected = [JSON_LOG, DECISIONS, OPEN_METRICS, ...times.leaderElection];
  const audit = [`--audit-policy-file=${AUDIT_POLICY}`, `--audit-log-path=${AUDIT_FOLDER}/audit.log`];
  const ofFile = asUserError(() => changeExtraFlags(undefined, shape, (path) => path)) ?? {};
  const flagsOf = (program: UpstreamProgram, common: readonly string[]) => {
    const kind = standIns[program];
    const own = official.includes(program)
      ? common.filter((flag) => !flag.startsWith('--namespace-deletion-delay'))
      : [...common, ...failureFlagsFor(kind, shape)];
    const byName = Map.groupBy(own, (flag) => flag.replace(/^--|=.*/g, ''));
    const values = [...byName].map(([name, flags]) => [name, flags.map((flag) => flag.replace(/^.*?=/, '')).join()]);
    return { ...Object.fromEntries(values), ...ofFile[kind] };
  };
  return {
    profile,
    failures: shape.failures,
    mitigations: shape.mitigations,
    hollowNodes: shape.hollowNodes,
    hollowFlags: [
      ...failureFlagsFor('hollow-nodes', shape),
      ...Object.entries(ofFile['hollow-nodes'] ?? {}).map(([name, value]) => `--${name}=${value}`),
    ],
    unreadyFallback: shape.apiservers === 1,
    flags: {
      etcd: flagsOf('etcd', official.includes('etcd') ? [] : [JSON_LOG]),
      'kube-apiserver': flagsOf('kube-apiserver', [
        ...[JSON_LOG, ...audit, '--audit-log-maxsize=32', '--audit-log-maxbackup=1'],
        ...times.apiserver,
      ]),
      'kube-scheduler': flagsOf('kube-scheduler', elected),
      'kube-controller-manager': flagsOf('kube-controller-manager', [...elected, ...times.controllerManager]),
      // The kubelet's timings are in its KubeletConfiguration, since the official kubelet has no flag for that of its
      // Lease.
      kubelet: flagsOf('kubelet', [JSON_LOG]),
      'kube-proxy': flagsOf('kube-proxy', [DECISIONS]),
    },
  };
}

function whyNot({ shape, bugs }: WantedCluster, official: readonly UpstreamProgram[]): string | undefined {
  const ours: readonly string[] = Object.entries(standIns).flatMap(([program, kind]) =>
    official.some((each) => each === program) ? [] : kind,
  );
  const lost = mitigations.find(
    ({ name, daemons }) => shape.mitigations?.includes(name) && !daemons.some((kind) => ours.includes(kind)),
  );
  if (bugs.length > 0) {
    return `with the bug ${bugs[0]}: bugs need --simulate, or a cluster of "wherry up"`;
  }
  if (lost !== undefined) {
    return `with the mitigation ${lost.name}: it is in Wherry's ${lost.daemons.join(' and ')}, which they would not run`;
  }
  if ((shape.dns ?? 1) > DNS_REPLICAS) {
    return `with ${shape.dns} DNS servers: kubeadm starts ${DNS_REPLICAS}`;
  }
  if (shape.kubeProxyArg?.length) {
    return "with a kubeProxyArg: kubeadm's kube-proxy reads a ConfigMap, and ignores its flags";
  }
  if (official.includes('kubelet') && shape.kubeletArg?.some((flag) => /^(cpu|memory)=/.test(flag))) {
    return "with a nodeCpu or a nodeMemory: the official kubelet reports this computer's";
  }
  return undefined;
}

/** @param text the file for `kubeadm init` or `kubeadm join` */
export function tunedFile(text: string, tuning: Tuning): string {
  const documents = text.split(/^---.*\n/m).map((document) => readYaml(document).value);
  const changes = changesByKind(tuning);
  return documents
    .filter(isObject)
    .map((document) => toYaml(merged(document, changes[String(document['kind'])] ?? {})))
    .join('---\n');
}

function changesByKind({ flags, profile }: Tuning): Readonly<Record<string, object>> {
  const args = (program: UpstreamProgram) => Object.entries(flags[program]).map(([name, value]) => ({ name, value }));
  const extraVolumes = [
    { name: 'audit-policy', hostPath: AUDIT_POLICY, mountPath: AUDIT_POLICY, readOnly: true, pathType: 'File' },
    { name: 'audit-log', hostPath: AUDIT_FOLDER, mountPath: AUDIT_FOLDER, pathType: 'DirectoryOrCreate' },
  ];
  const node = { nodeRegistration: { kubeletExtraArgs: args('kubelet') } };
  const timing = (name: string) =>
    timings[profile].kubelet.find((flag) => flag.startsWith(`--${name}=`))?.split('=')[1];
  const leaseSeconds = timing('node-lease-duration-seconds');
  return {
    ClusterConfiguration: {
      etcd: { local: { extraArgs: args('etcd') } },
      apiServer: { extraArgs: args('kube-apiserver'), extraVolumes },
      scheduler: { extraArgs: args('kube-scheduler') },
      controllerManager: { extraArgs: args('kube-controller-manager') },
    },
    InitConfiguration: node,
    JoinConfiguration: node,
    KubeletConfiguration:
      leaseSeconds === undefined
        ? {}
        : {
            nodeStatusUpdateFrequency: timing('node-status-update-frequency'),
            nodeLeaseDurationSeconds: Number(leaseSeconds),
          },
  };
}

function merged(base: Readonly<Record<string, unknown>>, changes: object): Record<string, unknown> {
  const changed = Object.entries(changes).map(([name, value]) => {
    const before = base[name];
    return [name, isObject(before) && isObject(value) ? merged(before, value) : value];
  });
  return { ...base, ...Object.fromEntries(changed) };
}

/** A JSON patch for the DaemonSet of kube-proxy, for which kubeadm has no extraArgs. */
export function proxyPatch({ flags }: Tuning): string {
  const path = '/spec/template/spec/containers/0/command/-';
  const added = Object.entries(flags['kube-proxy']).map(([name, value]) => `--${name}=${value}`);
  return JSON.stringify(added.map((value) => ({ op: 'add', path, value })));
}
