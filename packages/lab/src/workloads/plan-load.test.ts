import { expect, test } from 'vitest';
import { labelOf } from '../steps/workload-of.ts';
import { Assumptions } from './assumptions.ts';
import { planLoad } from './plan-load.ts';
import { readManifests } from './read-manifests.ts';

const object = (kind, name, rest = {}, metadata = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, ...metadata },
  ...rest,
});
const web = (spec = {}, container = {}) => ({
  ...object('Deployment', 'web'),
  apiVersion: 'apps/v1',
  spec: {
    replicas: 9,
    template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ image: 'own', ...container }], ...spec } },
  },
});
const service = (spec, metadata) => object('Service', 'web', { spec: { selector: { app: 'web' }, ...spec } }, metadata);

function plan(objects, request = {}) {
  const notes = new Assumptions();
  const whatIsNotSimulated = ({ image }) => (image === 'nginx' ? undefined : `the image "${image}"`);
  const { objects: planned, entry } = planLoad(objects, { namespace: 'shop', whatIsNotSimulated, ...request }, notes);
  const byLabel = Object.fromEntries(planned.map((each) => [labelOf(each.kind, each), each]));
  return { byLabel, labels: Object.keys(byLabel), entry, notes: notes.lines.join('\n') };
}

test('an export loses what its cluster has made, and what is left out is told', () => {
  const ownerReferences = [{ kind: 'ReplicaSet', name: 'web-1', controller: true }];
  const { byLabel, labels, notes } = plan([
    { ...web(), status: { replicas: 9 } },
    object('PersistentVolume', 'pvc-1', {}, { uid: 'b' }),
    object('Pod', 'web-1-a', {}, { ownerReferences }),
    object('Pod', 'probe', {}, { annotations: { 'helm.sh/hook': 'test' } }),
    service({ clusterIP: '172.20.0.9', ports: [{ port: 80, nodePort: 30_080 }] }, { uid: 'a', resourceVersion: '7' }),
    object('HorizontalPodAutoscaler', 'web', {
      spec: { minReplicas: 2, scaleTargetRef: { kind: 'Deployment', name: 'web' } },
    }),
    { ...object('Prometheus', 'main'), apiVersion: 'monitoring.coreos.com/v1' },
  ]);
  expect(labels).toEqual(['Namespace shop', 'ServiceAccount shop/default', 'Service shop/web', 'Deployment shop/web']);
  expect(JSON.stringify(byLabel)).not.toMatch(/status|uid|resourceVersion|clusterIP|nodePort/);
  expect(byLabel['Deployment shop/web'].spec.replicas).toBe(2);
  expect(notes).toMatch(
    /itself: PersistentVolume, Pod\..*Helm hooks.*: Pod probe.*minReplicas.*pretend.*: own\..*operator.*: Prometheus/s,
  );
});

test('what pods need and the manifests lack is made up, but no data that a running program would read', () => {
  const env = ['user', 'password'].map((key) => ({ valueFrom: { secretKeyRef: { name: 'db', key } } }));
  const volumes = [
    { configMap: { name: 'extra', optional: true } },
    { persistentVolumeClaim: { claimName: 'shared' } },
  ];
  const spec = { accessModes: ['ReadWriteMany'], storageClassName: 'efs', resources: { requests: { storage: '1Gi' } } };
  const claim = object('PersistentVolumeClaim', 'shared', { spec });
  const { byLabel, notes } = plan([web({ volumes, serviceAccountName: 'web' }, { env }), claim]);
  expect(byLabel['Secret shop/db'].data).toEqual({ user: '', password: '' });
  const { storageClassName } = byLabel['PersistentVolumeClaim shop/shared'].spec;
  expect(byLabel[`StorageClass ${storageClassName}`].parameters).toEqual({ sharedFileSystem: 'true' });
  expect(notes).toContain('lack them: ServiceAccount shop/web, Secret shop/db.');
  expect(plan([web({}, { env, image: 'nginx' })]).labels).not.toContain('Secret shop/db');
});

test.each([
  ['nginx', { spec: { type: 'NodePort', selector: { app: 'web' }, ports: [{ port: 80 }] } }],
  ['own', 'the image "own" is not simulated, so no pod answers requests'],
])('requests for a headless Service of %s', (image, entry) => {
  const objects = [web({}, { image }), service({ clusterIP: 'None', ports: [{ port: 80 }] })];
  expect(plan(objects, { expose: 'shop/web' })).toMatchObject({ entry });
});

const budget = (selector, apiVersion = 'policy/v1') => ({
  ...object('PodDisruptionBudget', 'keep', { spec: { minAvailable: 1, selector } }),
  apiVersion,
});
const inNamespace = (each, namespace) => ({ ...each, metadata: { ...each.metadata, namespace } });

test.each([
  [['shop'], undefined, 'shop'],
  [['shop'], 'default', 'default'],
  [['shop', 'other'], undefined, 'default'],
  [[undefined], undefined, 'default'],
])('with workloads in %j and the namespace %s, a budget without one goes to %s', (named, namespace, expected) => {
  const reader = inNamespace(object('RoleBinding', 'reader'), 'kube-system');
  const objects = [...named.map((each) => inNamespace(web(), each)), reader, budget({ matchLabels: { app: 'web' } })];
  const { labels, notes } = plan(objects, { namespace });
  expect(labels).toContain(`PodDisruptionBudget ${expected}/keep`);
  expect(notes.includes('select no pod')).toBe(!named.map((each) => each ?? 'default').includes(expected));
});

test.each([
  [{ matchLabels: { app: 'web' } }, false],
  [{}, true],
])('a budget of policy/v1beta1 with the selector %j keeps its meaning', (selector, selectsNone) => {
  const { byLabel, notes } = plan([web(), budget(selector, 'policy/v1beta1')]);
  expect(byLabel['PodDisruptionBudget shop/keep'].apiVersion).toBe('policy/v1');
  expect(notes.includes('select no pod of any workload: PodDisruptionBudget shop/keep')).toBe(selectsNone);
});

test("a Service is named if it selects no pod, but not if it selects one of a StatefulSet's by name", () => {
  const ofPod = (name) =>
    object('Service', name, { spec: { selector: { 'statefulset.kubernetes.io/pod-name': name } } });
  const { notes } = plan([{ ...web(), kind: 'StatefulSet' }, ofPod('web-8'), ofPod('web-9')]);
  expect(notes).toContain('select no pod of any workload: Service shop/web-9.');
});

test('a hook that is deleted when it has run is no workload, and every assumption is told', () => {
  const hook = (name, policy) => ({
    ...web(),
    metadata: { name, annotations: { 'helm.sh/hook': 'pre-install', 'helm.sh/hook-delete-policy': policy } },
  });
  const gone = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => hook(name, 'before-hook-creation,hook-succeeded'));
  const { labels, notes } = plan([hook('stays', 'before-hook-creation'), ...gone]);
  expect(labels.filter((label) => label.startsWith('Deployment'))).toEqual(['Deployment shop/stays']);
  expect(notes).toContain('Deployment e, Deployment f.');
});

const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: plain }';
function read(files) {
  const readSource = async (source) => {
    if (typeof source !== 'string') {
      return [['built', manifest.replace('plain', source.kustomization)]];
    }
    const isBare = (name) => name.endsWith('/Kustomization');
    const found = Object.entries(files).filter(([name]) => isBare(name) === isBare(source));
    if (found.length === 0) {
      throw new Error('there is no such file');
    }
    return found;
  };
  return readManifests('app', readSource, new Assumptions()).then((objects) =>
    objects.map(({ metadata }) => metadata.name),
  );
}

test.each([
  [{ 'app/a/b.yaml': manifest, 'app/values.yaml': 'image: {{ a' }, ['plain']],
  [{ 'app/kustomization.yaml': '', 'app/a.yaml': manifest, 'app/base/kustomization.yaml': '' }, ['app/']],
  [{ 'app/a.yaml': manifest, 'app/dev/kustomization.yml': '', 'app/dev/patch.yaml': manifest }, ['plain']],
  [{ 'app/Kustomization': '', 'app/a.yaml': manifest }, ['app/']],
  [{ 'app/Kustomization': '' }, ['app/']],
  [
    { 'app/a.json': JSON.stringify(object('Pod', 'a')), 'app/b.json': JSON.stringify(object('Pod', 'b'), null, '\t') },
    ['a', 'b'],
  ],
])('the folder %j has %j', async (files, names) => {
  expect(await read(files)).toEqual(names);
});

test.each([
  [{ 'app/a/kustomization.yaml': '', 'app/b/kustomization.yaml': '' }, 'name one of app/a/, app/b/'],
  [{ 'app/Chart.yaml': '', 'app/templates/a.yaml': manifest }, 'give the output of "helm template"'],
  [{ 'app/a.yaml': manifest, 'app/b.yaml': 'kind: [' }, 'cannot read app/b.yaml'],
  [{ 'app/a.json': '{"kind": [', 'app/b.yaml': 'kind: [' }, /cannot read app\/a.json.*\ncannot read app\/b.yaml/s],
])('the folder %j is refused', async (files, problem) => {
  await expect(read(files)).rejects.toThrow(problem);
});
