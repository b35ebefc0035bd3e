// The flags for a CRI runtime and for CNI plugins. Those for CNI are the ones that upstream's kubelet had until v1.23.

import type { FlagSpec } from '@wherry/daemon';
import { RUNTIME_CALL } from '../node/waits.ts';
import { LOG_CHECK_MS } from '../runtime/runtime.ts';

export const criFlags = {
  'runtime-request-timeout': {
    kind: 'duration',
    default: RUNTIME_CALL.ms,
    help: 'timeout of CRI calls other than pulls, logs, exec and attach',
  },
  'cgroup-driver': {
    kind: 'string',
    default: 'cgroupfs',
    choices: ['cgroupfs', 'systemd'],
    help: 'cgroup driver of a CRI runtime that does not report its own',
  },
  'pod-infra-container-image': {
    kind: 'string',
    optional: true,
    help: 'has no effect, as upstream: the runtime chooses the sandbox image and pins it',
  },
  'streaming-connection-idle-timeout': {
    kind: 'duration',
    default: 4 * 3_600_000,
    help: 'has no effect, as upstream: the runtime closes idle streams',
  },
  'pod-logs-dir': {
    kind: 'string',
    default: '/var/log/pods',
    help: 'directory for the logs of containers',
  },
  'container-log-max-size': {
    kind: 'string',
    default: '10Mi',
    help: 'size at which a log in --pod-logs-dir is rotated',
  },
  'container-log-max-files': {
    kind: 'integer',
    default: 5,
    min: 2,
    help: 'maximum number of files of a container in --pod-logs-dir',
  },
  'container-log-monitor-interval': {
    kind: 'duration',
    default: LOG_CHECK_MS,
    help: 'how often the sizes of the logs in --pod-logs-dir are checked',
  },
} as const satisfies FlagSpec;

export const cniFlags = {
  'cni-conf-dir': {
    kind: 'string',
    default: '/etc/cni/net.d',
    help: 'directory of CNI configurations; without one, the kubelet connects pods itself',
  },
  'cni-bin-dir': { kind: 'list', default: ['/opt/cni/bin', '/usr/lib/cni'], help: 'directories of CNI plugins' },
  'cni-cache-dir': {
    kind: 'string',
    optional: true,
    help: 'directory for the results of CNI plugins; by default cni in --root-dir',
  },
} as const satisfies FlagSpec;
