// Runtime classes, user namespaces, and the fields of a pod that no other group has.
import { scratch } from '../nodes.ts';
import {
  type Cases,
  container,
  type Fields,
  type PodCase,
  pod,
  running,
  type Step,
  serve,
  table,
  up,
} from '../pod-case.ts';
import { failedMount, mounted } from './volumes.ts';

const noSandbox: Step = { event: '^FailedCreatePodSandBox' };
const classed = (fields: Fields, steps?: Step[]): PodCase => ({
  ...pod(
    'cat /sys/fs/cgroup/memory/memory.limit_in_bytes',
    { resources: { limits: { memory: '32Mi' } } },
    { runtimeClassName: 'CASE' },
    steps,
  ),
  objects: [{ kind: 'RuntimeClass', metadata: { name: 'CASE' }, handler: 'runc', ...fields }],
});

const claims = 'cut -d. -f2 /v/token | tr _- /+ | base64 -d 2>/dev/null | grep -oE \'"(aud|sub)":[^,]*\'';
const token = (source: Fields, spec: Fields = {}) =>
  mounted(
    { projected: { defaultMode: 0o440, sources: [{ serviceAccountToken: { path: 'token', ...source } }] } },
    {},
    spec,
    undefined,
    `stat -Lc '%a %u:%g' /v/token; ${claims} | sort; exit;`,
  );
const ofResource = (resource: string, divisor = '1') => ({
  path: resource,
  resourceFieldRef: { containerName: 'main', resource, divisor },
});
const spread = { maxSkew: 1, topologyKey: 'absent', whenUnsatisfiable: 'DoNotSchedule', labelSelector: {} };
const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { absent: 'true' } } };

export const runtime: Cases = {
  'class-runc': classed({}),
  'class-overhead': classed({ overhead: { podFixed: { cpu: '10m', memory: '8Mi' } } }),
  'class-overhead-too-large': classed({ overhead: { podFixed: { cpu: '1000' } } }),
  'class-selector': classed({ scheduling: { nodeSelector: { a: 'b' } } }),
  'class-unknown-handler': classed({ handler: 'absent' }, [noSandbox]),
  'users-host': pod('cat /proc/self/uid_map', {}, { hostUsers: true }),
  'users-own': pod('true', {}, { hostUsers: false }, [{ event: '^Failed' }]),
  'users-own-unmasked': pod('true', { securityContext: { procMount: 'Unmasked' } }, { hostUsers: false }, [
    { event: '^Failed' },
  ]),
  'projected-token': token({}),
  'projected-token-audience': token(
    { audience: 'vault', expirationSeconds: 600 },
    { securityContext: { runAsUser: 5 } },
  ),
  'projected-token-account': {
    ...token({}, { serviceAccountName: 'CASE' }),
    objects: [{ kind: 'ServiceAccount', metadata: { name: 'CASE' } }],
  },
  'downward-resources': pod(
    'grep . /v/*',
    {
      volumeMounts: [{ name: 'v', mountPath: '/v' }],
      resources: { requests: { cpu: '15m' }, limits: { cpu: '1100m', memory: '33M' } },
    },
    {
      volumes: [
        {
          name: 'v',
          downwardAPI: {
            items: [
              ofResource('requests.cpu', '1m'),
              ofResource('limits.cpu'),
              ofResource('limits.memory', '1Mi'),
              ofResource('requests.ephemeral-storage'),
            ],
          },
        },
      ],
    },
  ),
  'env-of-other-container': pod(
    'echo $M',
    { env: [{ name: 'M', valueFrom: { resourceFieldRef: { containerName: 'init', resource: 'limits.memory' } } }] },
    { initContainers: [container('init', 'true', { resources: { limits: { memory: '32Mi' } } })] },
  ),
  ...table<Fields>(
    'propagation',
    {
      none: { mountPropagation: 'None' },
      'from-host': { mountPropagation: 'HostToContainer' },
      both: { mountPropagation: 'Bidirectional' },
    },
    (mount) =>
      pod(
        `awk '$5 == "/v" { print $6, $7 }' /proc/1/mountinfo | tr -d 0-9`,
        { volumeMounts: [{ name: 'v', mountPath: '/v', ...mount }], securityContext: { privileged: true } },
        { volumes: [{ name: 'v', emptyDir: { medium: 'Memory' } }] },
      ),
  ),
  'recursive-enabled': mounted(
    { hostPath: { path: `${scratch}/CASE`, type: 'DirectoryOrCreate' } },
    { readOnly: true, recursiveReadOnly: 'Enabled' },
  ),
  ...table<Fields>(
    'no-plugin',
    {
      git: { gitRepo: { repository: 'absent' } },
      flex: { flexVolume: { driver: 'a/b' } },
      rbd: { rbd: { monitors: ['127.0.0.1:1'], image: 'a' } },
    },
    (source) => mounted(source, {}, {}, [failedMount]),
  ),
  'huge-pages-absent': pod('true', { resources: { limits: { 'hugepages-2Mi': '2Mi', memory: '32Mi' } } }),
  'port-of-address': pod(serve, { ports: [{ containerPort: 80, hostPort: 17_794, hostIP: '127.0.0.1' }] }, {}, [
    running,
    up,
  ]),
  'resize-restarts': pod(
    serve,
    {
      resources: { requests: { cpu: '10m' }, limits: { memory: '32Mi' } },
      resizePolicy: [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }],
    },
    { restartPolicy: 'Always' },
    [
      running,
      up,
      {
        patch: { spec: { containers: [{ name: 'main', resources: { limits: { memory: '48Mi' } } }] } },
        subresource: 'resize',
      },
      { status: '"restartCount":1,"started":true' },
      { event: '^ResizeCompleted.*"48Mi"' },
      up,
    ],
  ),
  'fields-of-scheduler': pod(
    'true',
    {},
    {
      topologySpreadConstraints: [spread],
      preemptionPolicy: 'PreemptLowerPriority',
      affinity: {
        podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] },
        podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] },
      },
    },
  ),
  'fields-of-other-systems': pod(
    'id -u',
    {},
    { securityContext: { seLinuxChangePolicy: 'Recursive', windowsOptions: { runAsUserName: 'a' } } },
  ),
};
