// The defaults of upstream's kubelet, where they differ from those that suit virtual nodes.
// Upstream: pkg/kubelet/apis/config/v1beta1/defaults.go and cmd/kubelet/app/options/options.go.
import { hostname } from 'node:os';
import type { StandIn } from '@wherry/daemon';
import { kubeletFlags } from './flags.ts';

export const kubeletStandIn: StandIn = {
  program: 'kubelet',
  defaults: () => ({
    'hostname-override': hostname().toLowerCase(),
    'node-ip': '0.0.0.0',
    'root-dir': '/var/lib/kubelet',
    'cert-dir': '/var/lib/kubelet/pki',
    'client-ca-file': '',
    runtime: 'cri',
    'container-runtime-endpoint': 'unix:///run/containerd/containerd.sock',
    'pod-network': 'runtime',
    'fail-swap-on': true,
    'make-iptables-util-chains': true,
    'image-gc-high-threshold': 85,
    'eviction-hard': [...kubeletFlags['eviction-hard'].default, 'imagefs.available<15%', 'imagefs.inodesFree<5%'],
  }),
};
