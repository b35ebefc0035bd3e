// The programs of other makers that a machine has, and where each comes from.

import { standIns, type UpstreamProgram } from '@wherry/clusters/home';
import { didYouMean, KUBERNETES_MINOR } from '@wherry/formats';
import type { Architecture } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';

export type OutsideProgram =
  UpstreamProgram | 'kubeadm' | 'kubectl' | 'coredns' | 'etcdctl' | 'etcdutl' | 'crictl' | 'helm' | NextProgram;

/** With these programs, an upgrade to Wherry's version of Kubernetes needs no `--force`. */
export const nextPrograms = ['kubeadm-1.37', 'kubectl-1.37'] as const;
type NextProgram = (typeof nextPrograms)[number];

export const upstreamPrograms = Object.keys(standIns) as readonly UpstreamProgram[];

/** A file that a maker has released. Locations are URLs without their scheme. */
export interface Release {
  readonly location: string;
  /** The maker's file with its SHA-256 checksum. */
  readonly checksums: string;
  /** The program's path in the file, if that is an archive. */
  readonly member?: string;
  /** Programs in the same folder of the archive, which are unpacked with it. */
  readonly companions?: readonly string[];
}

/** Wherry's minor version of Kubernetes, or the one before it, on which an upgradable cluster begins. */
export type Series = 'current' | 'previous';

export const minorOf = (series: Series): string => `1.${KUBERNETES_MINOR - (series === 'previous' ? 1 : 0)}`;

const kubernetesPatches: Readonly<Record<Series, number>> = { current: 3, previous: 4 };
// These versions go with the current kubeadm.
const COREDNS = '1.14.6';
const ETCD = '3.7.5';
const CRICTL = '1.36.0';
const HELM = '4.2.0';

const kubernetesPackages: Readonly<Partial<Record<OutsideProgram, string>>> = {
  kubeadm: 'kubernetes-node',
  kubelet: 'kubernetes-node',
  'kube-proxy': 'kubernetes-node',
  'kube-apiserver': 'kubernetes-server',
  'kube-scheduler': 'kubernetes-server',
  'kube-controller-manager': 'kubernetes-server',
  kubectl: 'kubernetes-client',
};

const otherPackages: Readonly<Partial<Record<OutsideProgram, string>>> = {
  coredns: 'coredns=1.8.4',
  etcd: 'etcd=3.7',
  helm: `kubernetes-helm=${HELM}`,
};

/** The package of conda-forge that is asked for if the maker's release is out of reach. It may not be there yet. */
export function condaPackageOf(program: OutsideProgram, series: Series = 'current'): string | undefined {
  const name = kubernetesPackages[program];
  return name === undefined ? otherPackages[program] : `${name}=${minorOf(series)}`;
}

/** Returns `kubeadm` for `kubeadm-1.37`. */
export const commandOf = (program: OutsideProgram): string => program.replace(/-[\d.]+$/, '');

/** Before 1.10, CoreDNS needs deploy/kubeadm/old-coredns.sh to start with kubeadm's Corefile. */
export const isOldCoreDns = (version: string): boolean => /^1\.\d\./.test(version);

const etcdPrograms: readonly OutsideProgram[] = ['etcd', 'etcdctl', 'etcdutl'];

export const isOfEtcd = (program: OutsideProgram): boolean => etcdPrograms.includes(program);

export function releaseOf(program: OutsideProgram, architecture: Architecture, series: Series = 'current'): Release {
  const onGitHub = (repository: string, version: string): string =>
    `github.com/${repository}/releases/download/v${version}`;
  if (isOfEtcd(program)) {
    const folder = onGitHub('etcd-io/etcd', ETCD);
    const name = `etcd-v${ETCD}-linux-${architecture}`;
    return {
      location: `${folder}/${name}.tar.gz`,
      checksums: `${folder}/SHA256SUMS`,
      member: `${name}/${program}`,
      companions: etcdPrograms.filter((other) => other !== program),
    };
  }
  if (program === 'coredns') {
    const location = `${onGitHub('coredns/coredns', COREDNS)}/coredns_${COREDNS}_linux_${architecture}.tgz`;
    return { location, checksums: `${location}.sha256`, member: program };
  }
  if (program === 'crictl') {
    const location = `${onGitHub('kubernetes-sigs/cri-tools', CRICTL)}/crictl-v${CRICTL}-linux-${architecture}.tar.gz`;
    return { location, checksums: `${location}.sha256`, member: program };
  }
  if (program === 'helm') {
    const location = `get.helm.sh/helm-v${HELM}-linux-${architecture}.tar.gz`;
    return { location, checksums: `${location}.sha256sum`, member: `linux-${architecture}/helm` };
  }
  const own = nextPrograms.some((next) => next === program) ? 'current' : series;
  const version = `${minorOf(own)}.${kubernetesPatches[own]}`;
  const location = `dl.k8s.io/release/v${version}/bin/linux/${architecture}/${commandOf(program)}`;
  return { location, checksums: `${location}.sha256` };
}

/** A machine can do without these. */
export const optionalPrograms: readonly OutsideProgram[] = ['crictl', 'helm'];

export const neededPrograms = (official: readonly UpstreamProgram[]): readonly OutsideProgram[] => [
  'kubeadm',
  'kubectl',
  'coredns',
  'etcdctl',
  'etcdutl',
  ...official,
];

/**
 * The programs that `--official` names, with or without `kube-`. On machines, `all` includes kubelet and proxy.
 * @throws Failure for an unknown name
 */
export function parseOfficial(flag = 'none'): readonly UpstreamProgram[] {
  if (flag === 'none') {
    return [];
  }
  const short = (name: string): string => name.trim().replace(/^kube-/, '');
  const known = upstreamPrograms.map(short);
  const names = flag.split(',').map(short);
  const unknown = names.find((name) => name !== 'all' && !known.includes(name));
  if (unknown !== undefined) {
    const advice = didYouMean(unknown, known) ?? `: name some of ${known.join(',')}, or all, or none`;
    throw new Failure(`--official has no "${unknown}"${advice}`);
  }
  return upstreamPrograms.filter((program) => names.includes('all') || names.includes(short(program)));
}

/** Whether none of Kubernetes' own programs is Wherry's. The store may be. */
export const isOfficialKubernetes = (official: readonly UpstreamProgram[]): boolean =>
  upstreamPrograms.every((program) => program === 'etcd' || official.includes(program));

export const formatOfficial = (official: readonly UpstreamProgram[]): string => official.join() || 'none';
