import { imageOf } from '../images.ts';
import { type Cases, container, type Fields, pod, table } from '../pod-case.ts';

const environment = 'tr "\\0" "\\n" </proc/1/environ | sort';
const values = (all: Readonly<Record<string, string>>) => Object.entries(all).map(([name, value]) => ({ name, value }));
const from = (valueFrom: Fields): Fields => ({ env: [{ name: 'V', valueFrom }] });
const fields = (...paths: string[]) =>
  paths.map((fieldPath, i) => ({ name: `F${i}`, valueFrom: { fieldRef: { fieldPath } } }));
const amounts = (divisor: string, ...names: string[]) =>
  names.map((resource, i) => ({ name: `R${i}`, valueFrom: { resourceFieldRef: { resource, divisor } } }));
const resources = { requests: { cpu: '15m', memory: '20Mi' }, limits: { cpu: '1250m', memory: '100M' } };
const entrypoint = { image: imageOf('entrypoint'), command: undefined };

const fromFile = (content: string, reference: Fields = {}) => {
  const volumeMounts = [{ name: 'v', mountPath: '/v' }];
  const write = container('write', 'printf %s "$TEXT" >/v/env', { volumeMounts, env: values({ TEXT: content }) });
  const variable = from({ fileKeyRef: { volumeName: 'v', path: 'env', key: 'K', ...reference } });
  return pod('echo "[$V]"', variable, { initContainers: [write], volumes: [{ name: 'v', emptyDir: {} }] });
};

export const env: Cases = {
  ...table<Fields>(
    'env',
    {
      none: {},
      odd: { env: values({ 'a.b-c': ' x ', '1': 'é\n=', 'a b': '', constructor: 'x' }) },
      twice: { env: [...values({ A: '1', B: '$(A)' }), ...values({ A: '2', C: '$(A)' })] },
      references: { env: values({ A: '$(B)', B: 'b', C: '$$(B) $(B) $$$(B) $( $() $', D: '$(MY_DB_SERVICE_PORT)' }) },
      reserved: { env: values({ HOME: '/h', HOSTNAME: 'h', PATH: '/bin:/x', KUBERNETES_SERVICE_HOST: 'x' }) },
      image: { image: imageOf('settings'), env: values({ A: 'pod', C: '$(B)' }) },
      emptied: { image: imageOf('settings'), env: [{ name: 'A' }, { name: 'HOME' }] },
      names: {
        env: fields('metadata.name', 'metadata.namespace', 'metadata.uid', 'spec.nodeName', 'spec.serviceAccountName'),
      },
      addresses: { env: fields('status.podIP', 'status.podIPs', 'status.hostIP', 'status.hostIPs') },
      'absent-label': { env: fields("metadata.labels['constructor']", "metadata.annotations['x']") },
      cpu: {
        resources,
        env: amounts('1', 'limits.cpu', 'requests.cpu', 'limits.memory', 'requests.ephemeral-storage'),
      },
      millicpu: { resources, env: amounts('1m', 'limits.cpu', 'requests.cpu') },
      memory: { resources, env: amounts('1Mi', 'limits.memory', 'requests.memory') },
      unlimited: { env: amounts('1', 'limits.cpu', 'requests.cpu', 'requests.memory') },
      key: from({ configMapKeyRef: { name: 'settings', key: '1st' } }),
      'binary-key': from({ configMapKeyRef: { name: 'settings', key: 'bytes' } }),
      'absent-key': from({ configMapKeyRef: { name: 'settings', key: 'toString' } }),
      'optional-key': from({ configMapKeyRef: { name: 'settings', key: 'x', optional: true } }),
      'absent-map': from({ configMapKeyRef: { name: 'absent', key: 'x' } }),
      'optional-map': from({ configMapKeyRef: { name: 'absent', key: 'x', optional: true } }),
      secret: from({ secretKeyRef: { name: 'secret', key: 'd-e' } }),
      'absent-secret': from({ secretKeyRef: { name: 'absent', key: 'x' } }),
      'absent-secret-key': from({ secretKeyRef: { name: 'secret', key: 'x' } }),
      'secret-with-nul': from({ secretKeyRef: { name: 'binary', key: 'nul' } }),
      'from-map': { envFrom: [{ configMapRef: { name: 'settings' } }] },
      'from-both': {
        envFrom: [{ configMapRef: { name: 'settings' } }, { secretRef: { name: 'secret' } }],
        env: values({ empty: '$(a)' }),
      },
      'from-prefix': { envFrom: [{ prefix: 'P_', secretRef: { name: 'secret' } }] },
      'from-absent-map': { envFrom: [{ configMapRef: { name: 'absent' } }] },
      'from-absent-secret': { envFrom: [{ secretRef: { name: 'absent' } }] },
      'from-optional': { envFrom: [{ secretRef: { name: 'absent', optional: true } }] },
    },
    (row) => pod(environment, row),
  ),
  'env-no-links': pod(environment, {}, { enableServiceLinks: false }),
  'env-file': fromFile("# c\nA='a'\nK='k v'\n"),
  'env-file-absent-key': fromFile("A='a'\n"),
  'env-file-optional': fromFile("A='a'\n", { optional: true }),
};

export const command: Cases = table<Fields>(
  'command',
  {
    'of-image': { ...entrypoint, env: values({ A: 'a' }) },
    'args-only': { ...entrypoint, args: ['x', '', '$(A)', '$$(A)', '$(B)'], env: values({ A: 'a' }) },
    replaced: { ...entrypoint, command: ['echo', '$(MY_DB_SERVICE_PORT_A_B)'] },
    'with-args': { ...entrypoint, command: ['echo'], args: ['a  b'] },
    'args-as-command': { command: undefined, args: ['echo', 'x'] },
    none: { command: undefined },
    empty: { ...entrypoint, command: [''] },
    absent: { command: ['absent'] },
    'absent-path': { command: ['/bin/absent'] },
    'not-executable': { command: ['/etc/passwd'] },
    folder: { command: ['/etc'] },
    'workdir-of-image': { image: imageOf('settings') },
    'workdir-made': { workingDir: '/a/b', securityContext: { runAsUser: 7 } },
    'workdir-relative': { workingDir: 'tmp' },
    'workdir-file': { workingDir: '/etc/passwd' },
    stdin: { stdin: true },
    'stdin-once': { stdin: true, stdinOnce: true },
    tty: { tty: true, stdin: true },
  },
  (row) =>
    pod('pwd; stat -c "%a %u:%g" .; umask; echo "$TERM"; for n in 0 1 2; do stat -Lc %F /proc/1/fd/$n; done', row),
);

const identity = 'id; echo $HOME; grep -E "^(Groups|Cap|NoNewPrivs|Seccomp:)" /proc/1/status';
const secured = (securityContext: Fields, variant: Parameters<typeof imageOf>[0] = 'plain', ofPod: Fields = {}) =>
  pod(identity, { image: imageOf(variant), securityContext }, { securityContext: ofPod });

export const security: Cases = {
  ...Object.assign(
    {},
    ...(['plain', 'named', 'numeric', 'grouped'] as const).map((variant) =>
      table<Fields>(
        `user-${variant}`,
        { default: {}, user: { runAsUser: 1000 }, group: { runAsGroup: 7 }, 'non-root': { runAsNonRoot: true } },
        (row) => secured(row, variant),
      ),
    ),
  ),
  ...table<Fields>(
    'context',
    {
      'unknown-user': { runAsUser: 4321 },
      'user-and-group': { runAsUser: 1000, runAsGroup: 7 },
      'root-refused': { runAsUser: 0, runAsNonRoot: true },
      add: { capabilities: { add: ['NET_ADMIN', 'sys_time'] } },
      'add-prefixed': { capabilities: { add: ['CAP_NET_ADMIN'] } },
      'add-unknown': { capabilities: { add: ['NOTHING'] } },
      'add-all': { capabilities: { add: ['ALL'], drop: ['CHOWN'] } },
      'add-as-user': { runAsUser: 1000, capabilities: { add: ['NET_ADMIN'] } },
      drop: { capabilities: { drop: ['NET_RAW', 'CAP_CHOWN'] } },
      'drop-all': { capabilities: { drop: ['all'], add: ['KILL'] } },
      'add-and-drop': { capabilities: { drop: ['KILL'], add: ['KILL'] } },
      'all-and-all': { capabilities: { drop: ['ALL'], add: ['ALL'] } },
      'no-escalation': { allowPrivilegeEscalation: false },
      privileged: { privileged: true, capabilities: { drop: ['ALL'] } },
      'privileged-seccomp': { privileged: true, seccompProfile: { type: 'RuntimeDefault' } },
      seccomp: { seccompProfile: { type: 'RuntimeDefault' } },
      'seccomp-absent': { seccompProfile: { type: 'Localhost', localhostProfile: 'absent.json' } },
      'apparmor-unconfined': { appArmorProfile: { type: 'Unconfined' } },
      apparmor: { appArmorProfile: { type: 'RuntimeDefault' } },
      selinux: { seLinuxOptions: { level: 's0:c1,c2' } },
    },
    (row) => secured(row),
  ),
  ...table<Fields>(
    'pod-context',
    {
      user: { runAsUser: 1000, runAsGroup: 5 },
      groups: { supplementalGroups: [9, 3, 9], fsGroup: 4 },
      'groups-merged': { runAsUser: 1000, supplementalGroups: [9], supplementalGroupsPolicy: 'Merge' },
      'groups-strict': { runAsUser: 1000, supplementalGroups: [9], supplementalGroupsPolicy: 'Strict' },
      'non-root': { runAsNonRoot: true },
      seccomp: { seccompProfile: { type: 'RuntimeDefault' } },
    },
    (row) => secured({}, 'plain', row),
  ),
  'context-overrides': secured({ runAsUser: 0, runAsNonRoot: false, seccompProfile: { type: 'Unconfined' } }, 'named', {
    runAsUser: 5,
    runAsGroup: 6,
    runAsNonRoot: true,
    seccompProfile: { type: 'RuntimeDefault' },
  }),
  ...table<Fields>('mounts', { default: {}, 'read-only': { readOnlyRootFilesystem: true } }, (securityContext) =>
    pod(`awk '{ print $5, $6 }' /proc/1/mountinfo | sort; ls -A / /dev`, { securityContext }),
  ),
  ...table<readonly Fields[]>(
    'sysctl',
    {
      none: [],
      safe: [
        { name: 'kernel.shm_rmid_forced', value: '1' },
        { name: 'net.ipv4.ip_local_port_range', value: '2000 3000' },
      ],
      slashes: [{ name: 'net/ipv4/tcp_keepalive_time', value: '77' }],
      unsafe: [{ name: 'net.core.somaxconn', value: '77' }],
      unknown: [{ name: 'a.b', value: '1' }],
    },
    (sysctls) =>
      pod(
        'cd /proc/sys; grep . kernel/shm_rmid_forced net/ipv4/ip_local_port_range net/ipv4/tcp_keepalive_time net/ipv4/ip_unpriv* net/ipv4/ping_group_range',
        {},
        { securityContext: { sysctls } },
      ),
  ),
};
