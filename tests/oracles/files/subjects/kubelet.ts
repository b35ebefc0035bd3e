import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { load } from 'js-yaml';
import { ratesInForce } from '../../../../packages/kubelet/src/apiclient/request-limits.ts';
import { failureChoices } from '../../../../packages/kubelet/src/assembly/mitigations.ts';
import { kubeletCommandLine } from '../../../../packages/kubelet/src/command-line.ts';
import { withPullDefaults } from '../../../../packages/kubelet/src/config/pull-flags.ts';
import type { Flags } from '../../../../packages/kubelet/src/run.ts';
import { startRuntime } from '../cri-mock.ts';
import { ofNodeDaemon } from '../node-site.ts';
import { FILE_NAME, type Subject } from '../subject.ts';

const HEAD = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';

const RIGHT = `${HEAD}
address: 127.0.0.1
port: 10350
readOnlyPort: 0
tlsMinVersion: VersionTLS13
tlsCipherSuites: [TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384]
authentication:
  x509: { clientCAFile: ca.crt }
  anonymous: { enabled: false }
  webhook: { cacheTTL: 5s }
authorization:
  mode: Webhook
  webhook: { cacheAuthorizedTTL: 10s }
enableDebuggingHandlers: false
seccompDefault: true
maxPods: 20
podsPerCore: 4
podPidsLimit: 1000
nodeStatusMaxImages: 5
allowedUnsafeSysctls: [net.core.somaxconn]
registerWithTaints: [{ key: dedicated, value: batch, effect: NoSchedule }]
kubeReserved: { memory: 100Mi }
enforceNodeAllocatable: [pods]
evictionHard: { memory.available: 200Mi }
evictionSoft: { nodefs.available: 15% }
evictionSoftGracePeriod: { nodefs.available: 1m }
imageGCHighThresholdPercent: 90
containerLogMaxSize: 1Mi
eventRecordQPS: 5
syncFrequency: 1m
`;

const probed = `address port tlsMinVersion tlsCipherSuites authentication.x509.clientCAFile
  authentication.webhook.enabled authentication.webhook.cacheTTL authorization.webhook.cacheAuthorizedTTL
  enableDebuggingHandlers seccompDefault maxPods podsPerCore podPidsLimit nodeStatusMaxImages allowedUnsafeSysctls
  registerWithTaints kubeReserved evictionHard evictionSoft imageGCHighThresholdPercent containerLogMaxSize
  eventRecordQPS serializeImagePulls`.split(/\s+/);

/** The time in which the kubelet exits if it cannot listen. */
const LISTEN_MS = 300;

/** With -v=5 the kubelet logs its configuration. */
async function configuration(output: string, folder: string) {
  if (!output.includes('"Starting to listen"')) {
    return undefined;
  }
  await sleep(LISTEN_MS);
  const later = readFileSync(join(folder, 'output'), 'utf8');
  if (later.includes('Failed to listen')) {
    return undefined;
  }
  const logged = /"Effective KubeletConfiguration" config=<\n(.*?)\n >/s.exec(output)?.[1] ?? '';
  return load(logged.replace(/^\t/gm, ''));
}

function start(flags: Flags): Flags {
  const { pulls, qps } = failureChoices({});
  return { ...withPullDefaults(flags, pulls), ...ratesInForce(flags, qps) };
}

const common = {
  daemon: kubeletCommandLine,
  probed,
  start,
  official: {
    // With this gate the kubelet goes on where it lacks a privilege.
    flags: ['--feature-gates=KubeletInUserNamespace=true', '--fail-cgroupv1=false', '-v=5'],
    prepare: startRuntime,
    configuration,
  },
};

const flags = [
  '--kubeconfig=$FOLDER/kubeconfig',
  '--container-runtime-endpoint=unix://$FOLDER/cri.sock',
  '--fail-swap-on=false',
];

const withFields = (files: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.entries(files).map(([name, fields]) => [name, HEAD + fields]));

const kubelet = ofNodeDaemon({
  ...common,
  name: 'kubelet',
  flags: [...flags, `--config=$FOLDER/${FILE_NAME}`],
  right: RIGHT,
  accepted: {
    ...Object.fromEntries(
      ['misspelt', 'capitalised', 'missing', 'blank', 'doubled', 'moved out'].map((mistake) => [
        `registerWithTaints[0].effect: ${mistake}`,
        'Upstream starts with a taint without an effect, which the API server refuses, so its node is never registered.',
      ]),
    ),
    'an unknown cgroup driver': 'Upstream takes any name, and uses cgroupfs unless it is systemd.',
  },
  more: withFields({
    'a certificate without its key': 'tlsCertFile: ca.crt',
    'a key without its certificate': 'tlsPrivateKeyFile: ca.key',
    'a certificate and its key': 'tlsCertFile: ca.crt\ntlsPrivateKeyFile: ca.key',
    'a boolean of YAML 1.1': 'enableDebuggingHandlers: no\nseccompDefault: on',
    'two cipher suites in one item': 'tlsCipherSuites: ["TLS_AES_128_GCM_SHA256,TLS_AES_256_GCM_SHA384"]',
    'the default thresholds merged': 'mergeDefaultEvictionSettings: true\nevictionHard: { memory.available: 1Gi }',
    'no thresholds': 'evictionHard: {}',
    'a threshold without a unit': 'evictionHard: { memory.available: 100 }',
    'an unknown signal to reclaim': 'evictionMinimumReclaim: { memory.free: 1Mi }',
    'a duration without a unit': 'syncFrequency: "60"',
    'parallel pulls': 'maxParallelImagePulls: 3',
    'parallel pulls that are serialized': 'maxParallelImagePulls: 3\nserializeImagePulls: true',
    'a sysctl of the whole host': 'allowedUnsafeSysctls: [vm.swappiness]',
    'all sysctls': 'allowedUnsafeSysctls: ["*"]',
    'a taint with an invalid key': 'registerWithTaints: [{ key: "a b", effect: NoSchedule }]',
    'nothing enforced beside pods': 'enforceNodeAllocatable: [none, pods]',
    'a reservation enforced without its cgroup': 'enforceNodeAllocatable: [pods, system-reserved]',
    'pods enforced without cgroups': 'cgroupsPerQOS: false',
    'system cgroups without a root': 'systemCgroups: /system.slice',
    'a quota period without its gate': 'cpuCFSQuotaPeriod: 10ms\nfeatureGates: { CustomCPUCFSQuotaPeriod: false }',
    'a quota period above a second': 'cpuCFSQuotaPeriod: 2s\nfeatureGates: { CustomCPUCFSQuotaPeriod: true }',
    'log queries without their handler':
      'enableSystemLogQuery: true\nenableSystemLogHandler: false\nfeatureGates: { NodeLogQuery: true }',
    'logs checked too often': 'containerLogMonitorInterval: 1s',
    'one log file': 'containerLogMaxFiles: 1',
    'a shutdown below a second': 'shutdownGracePeriod: 500ms',
    'critical pods longer than all': 'shutdownGracePeriod: 10s\nshutdownGracePeriodCriticalPods: 20s',
    'an unknown CPU policy': 'cpuManagerPolicy: Static',
    'an unknown topology policy': 'topologyManagerPolicy: strict',
    'an unknown swap behaviour': 'memorySwap: { swapBehavior: Swap }',
    'an unknown hairpin mode': 'hairpinMode: hairpin',
    'an unknown cgroup driver': 'cgroupDriver: system',
    'a number beyond 64 bits': 'podPidsLimit: -1e19',
    'a second kind of another type': 'KIND: 7\nKind: KubeletConfiguration',
    'a single run': 'runOnce: true',
    'a gate as a string': 'featureGates: { ContextualLogging: "true" }',
    'a locked gate': 'featureGates: { SidecarContainers: false }',
  }),
});

const kubeletDropIn = ofNodeDaemon({
  ...common,
  name: 'kubelet-drop-in',
  flags: [...flags, '--config=$FOLDER/base.yaml', '--config-dir=$FOLDER/drop-ins'],
  path: `drop-ins/${FILE_NAME}.conf`,
  files: { 'base.yaml': `${HEAD}maxPods: 50\nevictionHard: { nodefs.available: 5% }` },
  right: `${HEAD}
tlsMinVersion: VersionTLS13
authentication: { webhook: { enabled: false } }
enableDebuggingHandlers: false
maxPods: 20
podsPerCore: 4
evictionHard: { memory.available: 200Mi }
`,
  more: withFields({
    'keys in lower case': 'maxpods: 20\nenabledebugginghandlers: false',
    'a key in upper case': 'TLSMinVersion: VersionTLS13',
    'a threshold removed': 'evictionHard: { nodefs.available: null }',
    'the default thresholds merged': 'mergeDefaultEvictionSettings: true',
  }),
});

export const kubeletSubjects: readonly Subject[] = [kubelet, kubeletDropIn];
