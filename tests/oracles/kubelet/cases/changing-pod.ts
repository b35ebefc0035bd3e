// A pod whose containers print what they see when asked to, and the changes that can be made to it and its neighbours.
import { imageOf, type Variant } from '../images.ts';
import { container, type Fields, type PodCase, type Step } from '../pod-case.ts';

export const limits =
  'cd /sys/fs/cgroup; grep . cpu/cpu.shares cpu/cpu.cfs_quota_us memory/memory.limit_in_bytes /dev/null';

/** The kubelet's own annotations and the step's number are left out, and so is a volume's old version as it vanishes. */
export const view = `id; env | grep -E '^(X_|WEB_)' | sort; (${limits})
  for file in $(find /v -follow -type f ! -path '*/..*' 2>/dev/null | sort); do
    stat -Lc '%n %a %u:%g' $file; grep -vE '^(kubernetes.io/config|step=)' $file
  done`;

/** Prints its view for each value of the annotation `step`, and exits when its own annotation changes. */
const watch = (name: string): string => `trap 'echo term >>/dev/termination-log; exit 0' TERM
  read -r born </ask/${name}; echo up
  while :; do
    read -r step </ask/step; read -r now </ask/${name}
    [ "$now" = "$born" ] || exit 3
    [ "$step" = "$seen" ] || { seen=$step; echo "view $step"; ${view}; echo "end $step"; }
    sleep 1 & wait
  done`;

const field = (fieldPath: string) => ({ fieldRef: { fieldPath } });
const optionally = (name: string) => ({ name, optional: true });

export const env = {
  envFrom: [
    { prefix: 'X_MAP_', configMapRef: optionally('map') },
    { prefix: 'X_SECRET_', secretRef: optionally('secret') },
    { prefix: 'X_EXTRA_', configMapRef: optionally('extra-map') },
  ],
  env: [
    { name: 'X_LABEL', valueFrom: field("metadata.labels['a']") },
    { name: 'X_NOTE', valueFrom: field("metadata.annotations['a']") },
    { name: 'X_MEMORY', valueFrom: { resourceFieldRef: { resource: 'requests.memory', containerName: 'main' } } },
    { name: 'X_KEY', valueFrom: { secretKeyRef: { ...optionally('extra-secret'), key: 'a' } } },
  ],
};

const asked = ['step', 'main', 'second', 'side'].map((path) => ({ path, ...field(`metadata.annotations['${path}']`) }));
const ofMain = (resource: string, divisor: string) => ({
  path: resource,
  resourceFieldRef: { resource, divisor, containerName: 'main' },
});
const sources: Readonly<Record<string, Fields>> = {
  map: { configMap: { name: 'map' } },
  secret: { secret: { secretName: 'secret', defaultMode: 0o444 } },
  'extra-map': { configMap: { ...optionally('extra-map'), items: [{ key: 'b', path: 'deep/b' }] } },
  'extra-secret': { secret: { secretName: 'extra-secret', optional: true } },
  projected: { projected: { sources: [{ configMap: optionally('extra-map') }, { secret: optionally('secret') }] } },
  own: {
    downwardAPI: {
      items: [
        { path: 'labels', ...field('metadata.labels') },
        { path: 'annotations', ...field('metadata.annotations') },
        ofMain('requests.cpu', '1m'),
        ofMain('requests.memory', '1Mi'),
      ],
    },
  },
};
export const mountOf = (name: string) => ({ name, mountPath: `/v/${name}` });
export const volumeMounts = Object.keys(sources).map(mountOf);

export const burstable = { requests: { cpu: '10m', memory: '16Mi' }, limits: { cpu: '300m', memory: '48Mi' } };

export const watcher = (name: string, fields: Fields = {}): Fields =>
  container(name, watch(name), {
    ...env,
    volumeMounts: [...volumeMounts, { name: 'ask', mountPath: '/ask' }],
    resources: burstable,
    ...fields,
  });

export const object = (kind: string, name: string, data: Readonly<Record<string, string>>): Fields => ({
  kind,
  metadata: { name },
  [kind === 'Secret' ? 'stringData' : 'data']: data,
});

export const changing = (spec: Fields, steps: readonly Step[]): PodCase => ({
  ownNamespace: true,
  metadata: { labels: { a: 'first' }, annotations: { a: 'first' } },
  objects: ['map', 'late']
    .map((name) => object('ConfigMap', name, { a: name }))
    .concat(object('Secret', 'secret', { c: 'secret' })),
  spec: {
    automountServiceAccountToken: false,
    containers: [watcher('main')],
    volumes: [
      ...Object.entries(sources).map(([name, source]) => ({ name, ...source })),
      { name: 'ask', downwardAPI: { items: asked } },
      // No container uses it at first.
      { name: 'late', configMap: { name: 'late' } },
    ],
    ...spec,
  },
  steps,
});

export const record: Step = { record: true };

const listOf = (name: string): string => (['init', 'side'].includes(name) ? 'initContainers' : 'containers');

export const setImage = (name: string, image: string): Step => ({
  patch: { spec: { [listOf(name)]: [{ name, image }] } },
});
export const useImage = (name: string, variant: Variant): Step => setImage(name, imageOf(variant));
export const annotate = (annotations: Fields): Step => ({ patch: { metadata: { annotations } } });
export const resize = (name: string, resources: Fields): Step => ({
  patch: { spec: { [listOf(name)]: [{ name, resources }] } },
  subresource: 'resize',
});
export const debug = (name: string, script: string, fields: Fields = {}): Step => ({
  patch: { spec: { ephemeralContainers: [container(name, script, fields)] } },
  subresource: 'ephemeralcontainers',
});
export const setCondition = (type: string, status: string, lastTransitionTime?: string): Step => ({
  patch: { status: { conditions: [{ type, status, lastTransitionTime }] } },
  subresource: 'status',
});
