import { imageOf } from '../images.ts';
import { emptyRegistry } from '../nodes.ts';
import {
  type Cases,
  container,
  endedOrStuck,
  type Fields,
  pod,
  running,
  serve,
  table,
  up,
  waiting,
} from '../pod-case.ts';

const names =
  'hostname; cat /etc/hostname /etc/hosts /etc/resolv.conf; stat -c "%n %a %u:%g" /etc/hosts /etc/hostname /etc/resolv.conf';
const ownResolver = {
  nameservers: ['127.0.0.9'],
  searches: ['a.test', 'b.test.'],
  options: [{ name: 'ndots', value: '2' }, { name: 'edns0' }],
};

export const network: Cases = {
  ...table<Fields>(
    'names',
    {
      default: {},
      hostname: { hostname: 'h' },
      subdomain: { hostname: 'h', subdomain: 's' },
      'subdomain-only': { subdomain: 's' },
      fqdn: { hostname: 'h', subdomain: 's', setHostnameAsFQDN: true },
      'fqdn-alone': { setHostnameAsFQDN: true },
      override: { hostnameOverride: 'a.b.test' },
      [`${'x'.repeat(56)}-cut`]: {},
      'with.dots': {},
      aliases: {
        hostAliases: [
          { ip: '127.0.0.7', hostnames: ['a', 'b.test'] },
          { ip: '::1', hostnames: ['c'] },
          { ip: '127.0.0.8' },
        ],
      },
      'dns-default': { dnsPolicy: 'Default' },
      'dns-none': { dnsPolicy: 'None', dnsConfig: ownResolver },
      'dns-bare': { dnsPolicy: 'None', dnsConfig: { nameservers: ['127.0.0.9'] } },
      'dns-merged': { dnsConfig: { ...ownResolver, options: [{ name: 'ndots', value: '1' }] } },
      'dns-too-many': { dnsConfig: { nameservers: ['127.0.0.7', '127.0.0.8', '127.0.0.9'] } },
      host: { hostNetwork: true },
      'host-cluster-dns': {
        hostNetwork: true,
        dnsPolicy: 'ClusterFirstWithHostNet',
        hostAliases: [{ ip: '127.0.0.7', hostnames: ['a'] }],
      },
    },
    (spec) => pod(names, {}, spec),
  ),
  'names-fqdn-too-long': pod('true', {}, { hostname: 'h'.repeat(50), subdomain: 's', setHostnameAsFQDN: true }, [
    { event: '^Failed' },
  ]),
  ...table<Fields>(
    'namespaces',
    { own: {}, shared: { shareProcessNamespace: true }, ipc: { hostIPC: true }, pid: { hostPID: true } },
    (spec) =>
      pod(
        '[ "$PPID" = 0 ] && echo no parent; read -r pid _ </proc/self/stat; [ $pid = 1 ] && echo first; stat -c %a /dev/shm',
        {},
        spec,
      ),
  ),
  ports: pod(
    serve,
    {
      ports: [
        { containerPort: 80, hostPort: 17_793 },
        { containerPort: 53, protocol: 'UDP' },
      ],
    },
    {},
    [running, up],
  ),
};

const limits =
  'cd /sys/fs/cgroup; grep . cpu/cpu.shares cpu/cpu.cfs_*_us memory/memory.limit_in_bytes pids/pids.max /proc/1/oom_score_adj';
const both = (amounts: Fields) => ({ requests: amounts, limits: amounts });

export const resources: Cases = {
  ...table<Fields>(
    'resources',
    {
      none: {},
      requests: { requests: { cpu: '10m', memory: '200Mi' } },
      limits: { limits: { cpu: '100m' } },
      guaranteed: both({ cpu: '100m', memory: '32Mi' }),
      tiny: { requests: { cpu: '1m', memory: '1' } },
      fractions: { requests: { cpu: '0.0105' }, limits: { cpu: '0.2555', memory: '33333333' } },
      zero: both({ cpu: '0', memory: '0' }),
      storage: both({ 'ephemeral-storage': '10Mi' }),
      'too-much-cpu': { requests: { cpu: '1000' } },
      'too-much-memory': { requests: { memory: '1000Ti' } },
      'absent-device': both({ 'a.test/device': '1' }),
    },
    (amounts) => pod(limits, { resources: amounts }),
  ),
  'resources-of-pod': pod(
    limits,
    {},
    { resources: { requests: { cpu: '10m' }, limits: { cpu: '200m', memory: '64Mi' } } },
  ),
  'resources-of-pod-shared': pod(
    '',
    {},
    {
      containers: [
        container('a', limits),
        container('b', limits, { resources: { requests: { cpu: '10m', memory: '1Gi' } } }),
      ],
      resources: { requests: { cpu: '20m', memory: '3Gi' }, limits: { cpu: '200m' } },
    },
  ),
  'resources-running': pod(serve, { resources: { requests: { cpu: '10m' }, limits: { memory: '32Mi' } } }, {}, [
    running,
    up,
  ]),
  // containerd begins to watch for OOM kills only after the start, and reports an earlier one as `Error`.
  'resources-oom': pod('sleep 2; exec dd if=/dev/zero of=/dev/null bs=64M count=1', {
    resources: { limits: { memory: '16Mi' } },
  }),
  ...table<Fields>('resize', { cpu: { cpu: '300m' }, memory: { memory: '48Mi' } }, (limited) =>
    pod(
      serve,
      { resources: { requests: { cpu: '10m', memory: '16Mi' }, limits: { cpu: '200m', memory: '32Mi' } } },
      { restartPolicy: 'Always' },
      [
        running,
        up,
        { patch: { spec: { containers: [{ name: 'main', resources: { limits: limited } }] } }, subresource: 'resize' },
        { event: `^ResizeCompleted.*"${Object.values(limited).join()}"` },
        { kubectl: ['exec', 'POD', '--', 'sh', '-c', limits] },
      ],
    ),
  ),
};

export const admission: Cases = table<Fields>(
  'admission',
  {
    selector: { nodeSelector: { a: 'b' } },
    affinity: {
      affinity: {
        nodeAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: {
            nodeSelectorTerms: [{ matchExpressions: [{ key: 'a', operator: 'Exists' }] }],
          },
        },
      },
    },
    linux: { os: { name: 'linux' } },
    windows: { os: { name: 'windows' } },
    priority: {
      priorityClassName: 'system-cluster-critical',
      schedulerName: 'other',
      tolerations: [{ operator: 'Exists' }],
    },
  },
  (spec) => pod('true', {}, spec),
);

const absent = `${emptyRegistry}/absent:1`;

export const image: Cases = {
  ...table<Fields>(
    'image',
    {
      never: { image: absent, imagePullPolicy: 'Never' },
      'never-untagged': { image: `${emptyRegistry}/absent`, imagePullPolicy: 'Never' },
      'never-present': { imagePullPolicy: 'Never' },
      invalid: { image: 'Not/Valid:', imagePullPolicy: 'Never' },
      uppercase: { image: 'a/Upper', imagePullPolicy: 'Never' },
      'short-digest': { image: 'a@sha256:12', imagePullPolicy: 'Never' },
      'uppercase-library': { image: 'Upper:1', imagePullPolicy: 'Never' },
      qualified: { image: `docker.io/${imageOf('plain')}`, imagePullPolicy: 'Never' },
    },
    (fields) => pod('true', fields),
  ),
  'image-absent': pod('true', { image: absent }, {}, [waiting('ImagePullBackOff')]),
  'image-absent-secret': pod('true', {}, { imagePullSecrets: [{ name: 'absent' }] }),
  'image-of-init': pod(
    'true',
    {},
    { initContainers: [container('init', 'true', { image: absent, imagePullPolicy: 'Never' })] },
    [endedOrStuck],
  ),
  'image-corrected': pod('true', { image: absent, imagePullPolicy: 'Never' }, {}, [
    endedOrStuck,
    { patch: { spec: { containers: [{ name: 'main', image: imageOf('plain') }] } } },
    { status: '"phase":"Succeeded"' },
  ]),
  'image-changed': pod(serve, {}, { restartPolicy: 'Always' }, [
    running,
    up,
    { patch: { spec: { containers: [{ name: 'main', image: imageOf('settings') }] } } },
    { status: '"restartCount":1,"started":true' },
    up,
  ]),
};
