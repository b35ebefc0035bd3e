// Pods that use all that a kubelet keeps on the disk or in the runtime. A generation is one of each.

export const IMAGE = 'wherry-test/takeover:1';
export const KUBELET_ROOT = '/var/lib/kubelet';
export const CSI_DRIVER = 'csi.wherry.test';
export const DRA_DRIVER = 'dra.wherry.test';
export const GPU = 'wherry.test/gpu';
export const PREPARED_FOLDER = '/var/lib/prepared';
/** Has a named pipe for each container, which runs each line that it reads there. */
export const PIPES_FOLDER = '/var/lib/pipes';

// A read that begins before the last writer has closed the pipe ends without a line.
const OBEY = `echo started; [ -p "$PIPE" ] || mkfifo "$PIPE"
while :; do read -r line <"$PIPE" || continue; eval "$line" >"$PIPE.draft" 2>&1; mv "$PIPE.draft" "$PIPE.out"; done`;

export const kinds = ['files', 'storage', 'devices', 'too-large', 'done', 'ends', 'orphan'] as const;
export type Kind = (typeof kinds)[number];

export interface Generation {
  /** The first part of its objects' names. */
  readonly name: string;
  readonly node: string;
  readonly namespace: string;
  /** For its two block volumes. */
  readonly disks: readonly string[];
}

export const csiDriver = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'CSIDriver',
  metadata: { name: CSI_DRIVER },
  spec: { attachRequired: false, podInfoOnMount: true, volumeLifecycleModes: ['Persistent', 'Ephemeral'] },
};

export const resourcesOf = (cpu: string, memory: string) => ({ requests: { cpu, memory }, limits: { memory } });

function container(name: string, more = {}) {
  const env = [
    { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    { name: 'PIPE', value: `/pipes/$(POD).${name}` },
  ];
  const volumeMounts = [{ name: 'pipes', mountPath: '/pipes' }, ...(more.volumeMounts ?? [])];
  return { name, image: IMAGE, imagePullPolicy: 'Never', command: ['sh', '-c', OBEY], env, ...more, volumeMounts };
}

const running = (script: string) => ({ command: ['sh', '-c', script] });
const mountsOf = (...names: string[]) => names.map((name) => ({ name, mountPath: `/v/${name}` }));
const claimed = (generation: string, name: string) => ({
  name,
  persistentVolumeClaim: { claimName: `${generation}-${name}` },
});

function specOf(kind: Kind, generation: string) {
  switch (kind) {
    case 'files':
      return {
        securityContext: { fsGroup: 2000 },
        hostAliases: [{ ip: '192.0.2.1', hostnames: ['alias'] }],
        dnsConfig: { nameservers: ['192.0.2.53'], searches: ['example.test'] },
        initContainers: [container('init', running('printf prepared >/dev/termination-log'))],
        containers: [
          container('main', {
            ports: [{ containerPort: 80 }],
            lifecycle: { preStop: { exec: { command: ['true'] } } },
            resources: resourcesOf('10m', '64Mi'),
            resizePolicy: [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }],
            volumeMounts: [
              ...mountsOf('disk', 'memory', 'settings', 'secret', 'labels'),
              { name: 'disk', mountPath: '/v/part', subPath: 'part' },
            ],
          }),
        ],
        volumes: [
          { name: 'disk', emptyDir: {} },
          { name: 'memory', emptyDir: { medium: 'Memory' } },
          { name: 'settings', configMap: { name: 'settings', defaultMode: 0o400 } },
          { name: 'secret', secret: { secretName: 'secret', defaultMode: 0o400 } },
          { name: 'labels', downwardAPI: { items: [{ path: 'name', fieldRef: { fieldPath: 'metadata.name' } }] } },
        ],
      };
    case 'storage':
      return {
        securityContext: { fsGroup: 2000 },
        containers: [
          container('main', {
            volumeMounts: [
              ...mountsOf('csi', 'inline', 'local'),
              { name: 'csi', mountPath: '/v/part-of-csi', subPath: 'part' },
              { name: 'local', mountPath: '/v/part-of-local', subPath: 'part' },
            ],
            volumeDevices: ['csi-block', 'local-block'].map((name) => ({ name, devicePath: `/dev/${name}` })),
          }),
        ],
        volumes: [
          { name: 'inline', csi: { driver: CSI_DRIVER } },
          ...['csi', 'local', 'csi-block', 'local-block'].map((name) => claimed(generation, name)),
        ],
      };
    case 'devices':
      return {
        resourceClaims: [{ name: 'claim', resourceClaimName: generation }],
        containers: [container('main', { resources: { limits: { [GPU]: '1' }, claims: [{ name: 'claim' }] } })],
      };
    case 'too-large':
      return { containers: [container('main', { resources: resourcesOf('10m', '64Mi') })] };
    case 'done':
      return {
        restartPolicy: 'Never',
        containers: [
          container('writes', running('printf result >/dev/termination-log')),
          container('logs', { ...running('echo why; exit 3'), terminationMessagePolicy: 'FallbackToLogsOnError' }),
        ],
      };
    case 'ends':
      return { restartPolicy: 'Never', containers: [container('main', { terminationMessagePath: '/tmp/result' })] };
    case 'orphan':
      return {
        hostNetwork: true,
        containers: [container('main', { volumeMounts: [{ name: 'left', mountPath: '/v/left', subPath: 'part' }] })],
        volumes: [claimed(generation, 'left')],
      };
  }
}

export function podOf(kind: Kind, { name, node, namespace }: Generation) {
  const spec = specOf(kind, name);
  const pipes = { name: 'pipes', hostPath: { path: PIPES_FOLDER, type: 'DirectoryOrCreate' } };
  return {
    metadata: { name: `${name}-${kind}`, namespace },
    spec: { nodeName: node, terminationGracePeriodSeconds: 1, ...spec, volumes: [pipes, ...(spec.volumes ?? [])] },
  };
}

export const localFolder = (generation: string) => `/var/lib/local/${generation}`;

/** Each PersistentVolume with its claim. */
export function volumesOf({ name: generation, node, namespace, disks }: Generation) {
  const onNode = [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] }];
  const nodeAffinity = { required: { nodeSelectorTerms: onNode } };
  const csi = (name: string, volumeAttributes = {}) => ({
    csi: { driver: CSI_DRIVER, volumeHandle: `${generation}-${name}`, volumeAttributes },
  });
  const sources = {
    csi: csi('csi'),
    left: csi('left'),
    local: { local: { path: localFolder(generation) }, nodeAffinity },
    'csi-block': csi('csi-block', { device: disks[0] }),
    'local-block': { local: { path: disks[1] }, nodeAffinity },
  };
  return Object.entries(sources).map(([kind, source]) => {
    const name = `${generation}-${kind}`;
    const volumeName = `${namespace}-${name}`;
    const volumeMode = kind.endsWith('block') ? 'Block' : 'Filesystem';
    const common = { accessModes: ['ReadWriteOnce'], storageClassName: '', volumeMode };
    const size = { storage: '1Mi' };
    return {
      volume: { metadata: { name: volumeName }, spec: { ...common, ...source, capacity: size } },
      claim: { metadata: { name, namespace }, spec: { ...common, volumeName, resources: { requests: size } } },
    };
  });
}

export function resourceClaimOf({ name, namespace }: Generation) {
  const requests = [{ name: 'one', exactly: { deviceClassName: 'any' } }];
  return { metadata: { name, namespace }, spec: { devices: { requests } } };
}

/** What the scheduler would write. */
export function allocationFor({ metadata }) {
  return {
    allocation: { devices: { results: [{ request: 'one', driver: DRA_DRIVER, pool: 'pool', device: 'device' }] } },
    reservedFor: [{ resource: 'pods', name: metadata.name, uid: metadata.uid }],
  };
}
