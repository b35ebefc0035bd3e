import { imageOf } from '../images.ts';
import { scratch } from '../nodes.ts';
import { type Cases, container, ended, type Fields, pod, type Step, table } from '../pod-case.ts';

const listing = `awk '$5 ~ "^/v" { print $5, $6 }' /proc/1/mountinfo | sort
find /v ! -name .stage ! -name .publish | sort | while read -r f; do stat -c '%N %A %u:%g' "$f"; [ -f "$f" -a ! -L "$f" ] && head -c 200 "$f" && echo; done; true`;
/** A pod that lists its volume, after the commands in `first`. */
export const mounted = (source: Fields, mount: Fields = {}, spec: Fields = {}, steps?: Step[], first = '') =>
  pod(
    first + listing,
    { volumeMounts: [{ name: 'v', mountPath: '/v', ...mount }], env: [{ name: 'E', value: 'e' }] },
    { volumes: [{ name: 'v', ...source }], ...spec },
    steps,
  );
const settings = (more: Fields = {}) => ({ configMap: { name: 'settings', ...more } });
const secret = (more: Fields = {}) => ({ secret: { secretName: 'secret', ...more } });
const field = (path: string, fieldPath: string) => ({ path, fieldRef: { fieldPath } });
const downward = {
  downwardAPI: { items: [field('name', 'metadata.name'), { ...field('d/ns', 'metadata.namespace'), mode: 0o400 }] },
};
const projected = (...sources: Fields[]) => ({ projected: { sources } });
const host = (path: string, type: string) => ({ hostPath: { path: `${scratch}/${path}`, type } });
export const failedMount: Step = { event: '^FailedMount' };

const sources: Readonly<Record<string, Fields>> = {
  empty: { emptyDir: {} },
  memory: { emptyDir: { medium: 'Memory' } },
  map: settings(),
  'map-mode': settings({ defaultMode: 0o500 }),
  'map-items': settings({
    items: [
      { key: 'a', path: 'x/y/z', mode: 0o600 },
      { key: 'bytes', path: 'b' },
    ],
  }),
  secret: secret({ defaultMode: 0o400 }),
  downward,
  projected: projected(settings(), { secret: { name: 'secret', items: [{ key: 'a', path: 's/a' }] } }, downward),
  host: host('NAMESPACE/made', 'DirectoryOrCreate'),
};

export const volumes: Cases = {
  ...table('volume', sources, (source) => mounted(source)),
  ...table('fsgroup', sources, (source) => mounted(source, {}, { securityContext: { fsGroup: 77 } })),
  ...table<Fields>(
    'volume',
    {
      'map-empty': { configMap: { name: 'nothing' } },
      'map-mode-zero': settings({ defaultMode: 0 }),
      'map-optional': { configMap: { name: 'absent', optional: true } },
      'map-optional-key': settings({
        optional: true,
        items: [
          { key: 'x', path: 'x' },
          { key: 'a', path: './a' },
        ],
      }),
      'secret-optional': { secret: { secretName: 'absent', optional: true } },
      'projected-same-key': projected(settings(), { secret: { name: 'secret' } }),
      'projected-none': projected(),
      'host-file': host('NAMESPACE.file', 'FileOrCreate'),
      'host-untyped': host('NAMESPACE-untyped', ''),
    },
    (source) => mounted(source),
  ),
  ...table<Fields>(
    'unmountable',
    {
      map: { configMap: { name: 'absent' } },
      'map-key': settings({ items: [{ key: 'x', path: 'x' }] }),
      secret: { secret: { secretName: 'absent' } },
      'secret-key': secret({ items: [{ key: 'x', path: 'x' }] }),
      projected: projected({ configMap: { name: 'absent' } }, { secret: { name: 'absent' } }),
      'projected-key': projected(settings({ items: [{ key: 'x', path: 'x' }] })),
      'host-folder': host('absent', 'Directory'),
      'host-file': host('image', 'File'),
      'host-socket': host('image.tar', 'Socket'),
      'host-device': host('image.tar', 'CharDevice'),
      'host-parent': host('absent/file', 'FileOrCreate'),
    },
    (source) => mounted(source, {}, {}, [failedMount]),
  ),
  ...table<Fields>(
    'mount',
    {
      'read-only': { readOnly: true },
      recursive: { readOnly: true, recursiveReadOnly: 'IfPossible' },
      'not-recursive': { readOnly: true, recursiveReadOnly: 'Disabled' },
      relative: { mountPath: 'v' },
      slash: { mountPath: '/v/' },
      deep: { mountPath: '/v/a b/c' },
      colon: { mountPath: '/v/a:b' },
      'sub-path': { subPath: 'a/b' },
      'sub-path-expression': { subPathExpr: '$(E)/x' },
      'sub-path-unset': { subPathExpr: '$(UNSET)' },
      'over-file': { mountPath: '/etc/passwd' },
    },
    (mount) => mounted({ emptyDir: {} }, mount),
  ),
  'mount-key': mounted(settings(), { subPath: 'a' }),
  'mount-absent-key': mounted(settings(), { subPath: 'absent' }),
  'mount-sub-path-fsgroup': mounted({ emptyDir: {} }, { subPath: 'a' }, { securityContext: { fsGroup: 77 } }),
  'mount-nested': pod(
    listing,
    {
      volumeMounts: [
        { name: 'inner', mountPath: '/v/inner' },
        { name: 'v', mountPath: '/v' },
      ],
    },
    {
      volumes: [
        { name: 'v', ...settings() },
        { name: 'inner', ...secret() },
      ],
    },
  ),
  'mount-over-hosts': pod(
    'cat /etc/hosts',
    { volumeMounts: [{ name: 'v', mountPath: '/etc/hosts', subPath: 'a' }] },
    { volumes: [{ name: 'v', ...settings() }] },
  ),
  'mount-over-shm': pod(
    'df -k /dev/shm | awk "{ print \\$2 }"',
    { volumeMounts: [{ name: 'v', mountPath: '/dev/shm' }] },
    { volumes: [{ name: 'v', emptyDir: { medium: 'Memory', sizeLimit: '3Mi' } }] },
  ),
  'volume-unused': pod('true', {}, { volumes: [{ name: 'v', configMap: { name: 'absent' } }] }),
  'volume-of-image': pod('cat /home/app/file; grep -c /home/app /proc/1/mountinfo', { image: imageOf('volume') }),
  'volume-shared': mounted(
    { emptyDir: {} },
    {},
    {
      initContainers: [container('write', 'echo x >/w/x', { volumeMounts: [{ name: 'v', mountPath: '/w' }] })],
      securityContext: { runAsUser: 5, fsGroup: 6, fsGroupChangePolicy: 'OnRootMismatch' },
    },
  ),
  'volume-labels': {
    ...mounted({
      downwardAPI: { items: [field('labels', 'metadata.labels'), field('one', "metadata.annotations['a']")] },
    }),
    metadata: { labels: { b: '', 'a.b/c': 'x', A: '1' }, annotations: { a: 'é "\n\t\u0001' } },
  },
  'volume-annotations': {
    ...pod(
      'sed "s/seen=.*/seen/" /v/all | awk 1',
      { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
      {
        volumes: [{ name: 'v', downwardAPI: { items: [field('all', 'metadata.annotations')] } }],
      },
    ),
    metadata: { annotations: { a: 'é "\n\t\u0001\u007f\u00a0\u0007\v\u{e0001}\\' } },
  },
  'volume-comes-late': mounted({ configMap: { name: 'late' } }, {}, {}, [
    failedMount,
    { create: { kind: 'ConfigMap', metadata: { name: 'late' }, data: { a: 'b' } } },
    ended,
  ]),
  ...table<Fields>('token', { root: {}, user: { runAsUser: 5 }, group: { fsGroup: 6 } }, (securityContext) =>
    pod(
      'cd /var/run/secrets/*/*; stat -Lc "%n %a %u:%g" . *; cat namespace',
      {},
      { automountServiceAccountToken: true, securityContext },
    ),
  ),
};
