// The scheduler's --config. Both schedulers are clients of Wherry's API server, whose nodes have no kubelets.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ControlPlane } from '../../../harness/control-plane.ts';
import { Api } from '../api.ts';
import { type Call, startMock } from '../mock.ts';
import { Places } from '../places.ts';
import { runScheduler } from '../scheduler-site.ts';
import type { Outcome, Side, Site, Subject } from '../subject.ts';

const HEAD = `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection: { kubeconfig: $FOLDER/scheduler.conf, burst: 100 }
`;
const PODS = '/api/v1/namespaces/default/pods';
const LEASES =
  '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases?labelSelector=!apiserver.kubernetes.io/identity';
const LICENCE = { 'example.test/licence': '1' };

const nodes = {
  general: { pool: 'general' },
  other: { pool: 'other' },
  tainted: { pool: 'general', taints: [{ key: 'reserved', effect: 'NoSchedule' }] },
};

/** By name: the only node that the pod selects, and its limits. */
const pods = {
  'in-the-pool': ['general', {}],
  'in-another-pool': ['other', {}],
  'on-a-tainted-node': ['tainted', {}],
  'allowed-by-the-extender': ['general', LICENCE],
  'refused-by-the-extender': ['general', LICENCE],
  'failing-in-the-extender': ['general', LICENCE],
} as const;

function extender({ path, body }: Call): object | number | undefined {
  if (path !== '/extender/filter') {
    return undefined;
  }
  const { Pod: pod, Nodes } = JSON.parse(body);
  if (pod.metadata.name.startsWith('failing')) {
    return 500;
  }
  return pod.metadata.name.startsWith('refused') ? { Nodes: { items: [] }, FailedNodes: { general: 'no' } } : { Nodes };
}

async function open(side: Side): Promise<Site> {
  await using parts = new AsyncDisposableStack();
  const started = await ControlPlane.start(['--disable-admission-plugins=ServiceAccount,TaintNodesByCondition']);
  const plane = parts.adopt(started, () => started.close());
  const pki = join(plane.home, 'pki');
  const api = parts.use(new Api(plane.server, pki));
  const places = new Places(plane.home, parts.use(await startMock(pki, extender)).url);
  const cluster = { server: plane.server, 'certificate-authority': 'pki/ca.crt' };
  const user = { 'client-certificate': 'pki/clients/admin.crt', 'client-key': 'pki/clients/admin.key' };
  writeFileSync(
    join(plane.home, 'scheduler.conf'),
    JSON.stringify({ ...CONTEXT, clusters: [{ name: 'a', cluster }], users: [{ name: 'a', user }] }),
  );
  for (const [name, { pool, ...spec }] of Object.entries(nodes)) {
    const allocatable = { cpu: '4', memory: '4Gi', pods: '100' };
    await api.must('POST', '/api/v1/nodes', {
      metadata: { name, labels: { pool, name } },
      spec,
      status: { allocatable },
    });
  }

  async function verdicts(): Promise<Record<string, string | undefined>> {
    const { items } = (await api.must('GET', PODS)).body;
    const entries = items.map(({ metadata, spec, status }) => [
      metadata.name,
      spec.nodeName ? 'bound' : status.conditions?.[0]?.reason,
    ]);
    return Object.fromEntries(entries);
  }

  async function run(text: string): Promise<Outcome> {
    writeFileSync(places.file, places.fill(text));
    await api.must('DELETE', `${PODS}?gracePeriodSeconds=0`);
    await api.must('DELETE', LEASES);
    for (const [name, [node, limits]] of Object.entries(pods)) {
      const containers = [{ name: 'main', image: 'none', resources: { limits } }];
      await api.must('POST', PODS, { metadata: { name }, spec: { nodeSelector: { name: node }, containers } });
    }
    return runScheduler(side, [`--config=${places.file}`], places, {
      hasStarted: async () => !Object.values(await verdicts()).includes(undefined),
      async probe() {
        const [lease] = (await api.must('GET', LEASES)).body.items;
        const held = lease ? `${lease.metadata.name} for ${lease.spec.leaseDurationSeconds} s` : 'none';
        return { ...(await verdicts()), lease: held };
      },
    });
  }

  const kept = parts.move();
  return { run, [Symbol.asyncDispose]: () => kept.disposeAsync() };
}

const CONTEXT = { 'current-context': 'a', contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }] };

const withArguments = (plugin: string, args: string): string =>
  `profiles: [{ pluginConfig: [{ name: ${plugin}, args: { ${args} } }] }]`;

const withPlugins = (plugins: string): string => `profiles: [{ plugins: { ${plugins} } }]`;

const affinity = (term: string): string =>
  withArguments(
    'NodeAffinity',
    `addedAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ ${term} }] } }`,
  );

const spread = (fields: string): string =>
  withArguments(
    'PodTopologySpread',
    `defaultingType: List, defaultConstraints: [{ maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, ${fields} }]`,
  );

export const scheduler: Subject = {
  name: 'scheduler',
  right: `${HEAD}
leaderElection: { leaderElect: true, leaseDuration: 120s, renewDeadline: 100s, resourceName: probe }
podMaxBackoffSeconds: 20
profiles:
  - percentageOfNodesToScore: 50
    plugins:
      filter: { disabled: [{ name: TaintToleration }] }
      score: { enabled: [{ name: ImageLocality, weight: 2 }] }
    pluginConfig:
      - name: NodeAffinity
        args:
          addedAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{ matchExpressions: [{ key: pool, operator: In, values: [general] }] }]
extenders:
  - urlPrefix: $MOCK/extender
    filterVerb: filter
    enableHTTPS: true
    tlsConfig: { caFile: $FOLDER/pki/ca.crt }
    httpTimeout: 60s
    ignorable: true
    managedResources: [{ name: example.test/licence, ignoredByScheduler: true }]
`,
  more: Object.fromEntries(
    [
      'profiles: []',
      'profiles: [{}, {}]',
      'profiles: [{ schedulerName: default-scheduler }, {}]',
      'profiles: [{ schedulerName: "" }]',
      'parallelism: 0',
      'parallelism: 2147483648',
      'podMaxBackoffSeconds: 1e19',
      'podMaxBackoffSeconds: 9007199254740993',
      'unknown: null',
      'leaderElection: { leaseDuration: 3000000h }',
      'leaderElection: { kind: Other }',
      'leaderElection: { resourceLock: endpoints }',
      'leaderElection: { leaderElect: false, resourceLock: endpoints }',
      'leaderElection: { leaseDuration: 5s }',
      'leaderElection: { retryPeriod: -1s }',
      'leaderElection: { retryPeriod: 9s }',
      'leaderElection: { leaseDuration: 0s, resourceName: "" }',
      'extenders: [{ urlPrefix: $MOCK, managedResources: [{ name: cpu }] }]',
      'extenders: [{ urlPrefix: $MOCK, managedResources: [{ name: a.test/b }, { name: a.test/b }] }]',
      withPlugins('filter: { enabled: [{ name: ImageLocality }] }'),
      withPlugins('preBind: { enabled: [{ name: NodeName }] }'),
      withPlugins('score: { enabled: [{ name: NodeName }] }'),
      withPlugins('filter: { enabled: [{ name: EBSLimits }] }'),
      withPlugins('multiPoint: { disabled: [{ name: "*" }] }'),
      withPlugins('bind: { disabled: [{ name: "*" }] }'),
      withPlugins('queueSort: { disabled: [{ name: "*" }] }'),
      withPlugins('filter: { disabled: [{ name: "*" }] }'),
      withArguments('NodeAffinity', 'kind: NodeAffinityArgs, apiVersion: kubescheduler.config.k8s.io/v1'),
      withArguments('NodeAffinity', 'kind: NodeResourcesFitArgs'),
      withArguments('NodeName', 'a: b'),
      withArguments('NodeResourcesFit', 'ignoredResources: ["a b"]'),
      withArguments('NodeResourcesFit', 'ignoredResourceGroups: [a/b]'),
      withArguments('NodeResourcesFit', 'scoringStrategy: { resources: [{ name: cpu }] }'),
      withArguments(
        'NodeResourcesFit',
        'scoringStrategy: { type: MostAllocated, resources: [{ name: cpu, weight: 0 }] }',
      ),
      withArguments('VolumeBinding', 'bindTimeoutSeconds: -1'),
      withArguments('VolumeBinding', 'shape: null'),
      withArguments('VolumeBinding', 'shape: [{ utilization: 0, score: 0 }]'),
      withArguments('DefaultPreemption', 'minCandidateNodesAbsolute: 2147483648'),
      withArguments('DynamicResources', 'filterTimeout: -1s'),
      withArguments('DynamicResources', 'filterTimeout: null'),
      withArguments('NodeAffinity', 'unknown: null'),
      withArguments('NodeAffinity', 'kind: ""'),
      withArguments('NodeResourcesBalancedAllocation', 'resources: [{ weight: 1 }]'),
      affinity('matchFields: [{ operator: NotIn, values: [other] }]'),
      affinity('matchExpressions: [{ key: "a b", operator: Exists }]'),
      affinity('matchExpressions: [{ key: pool, operator: Exists, values: [general] }]'),
      affinity('matchExpressions: [{ key: pool, operator: Gt, values: [general] }]'),
      affinity('matchExpressions: [{ key: pool, operator: NotIn, values: ["a b"] }]'),
      affinity('matchFields: [{ key: metadata.name, operator: In, values: [general, other] }]'),
      affinity('matchFields: [{ key: metadata.name, operator: In, values: [other] }]'),
      spread('topologyKey: "a b"'),
      spread('topologyKey: zone, maxSkews: 1'),
      spread('topologyKey: zone, minDomains: 2, nodeTaintsPolicy: Honor'),
    ].map((fields) => [fields, HEAD + fields]),
  ),
  accepted: {
    'profiles[0].percentageOfNodesToScore: moved out': 'The key is right in both places, so it gets no warning.',
  },
  open,
};
