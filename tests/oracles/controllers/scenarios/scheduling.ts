import type { Item } from '../objects.ts';
import type { Play, Scenario } from '../play.ts';
import { containers, node, object, pod, requesting, slowStop, stopNow } from './manifests.ts';

const HOST = 'kubernetes.io/hostname';
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const term = (app: string, topologyKey = 'zone') => ({ labelSelector: { matchLabels: { app } }, topologyKey });
const near = (kind: string, app: string, key?: string) => ({ affinity: { [kind]: { [REQUIRED]: [term(app, key)] } } });
const onNodes = (...nodeSelectorTerms: object[]) => ({
  affinity: { nodeAffinity: { [REQUIRED]: { nodeSelectorTerms } } },
});
const named = (name: string) => ({ key: 'metadata.name', operator: 'In', values: [name] });
const spread = (app: string, more = {}) => ({
  topologySpreadConstraints: [{ maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ...term(app), ...more }],
});
const hostPort = containers('ready', { ports: [{ containerPort: 80, hostPort: 80 }] });

async function inTurn(p: Play, ...groups: readonly (readonly Item[])[]): Promise<void> {
  for (const group of groups) {
    await p.create(...group);
    await p.settle();
  }
}

export const scheduling: Record<string, Scenario> = {
  'scheduler-gates': {
    async play(p) {
      await p.create(
        pod('gated', 'a', { schedulingGates: [{ name: 'a' }] }),
        pod('other', 'a', { schedulerName: 'other' }),
      );
      await p.settle('Pod gated:status.conditions.PodScheduled.reason=SchedulingGated');
      await p.patch('Pod/gated', { spec: { schedulingGates: null } });
      await p.settle('Pod gated:status.phase=Running');
    },
  },
  'scheduler-refusals': {
    alone: true,
    async play(p) {
      const [a, b, c, d] = ['a', 'b', 'c', 'd'].map((name) => `${p.name}.${name}`) as [string, string, string, string];
      await inTurn(
        p,
        [
          node(a, {}, { zone: 'a' }),
          node(b, { pods: '1' }, { zone: 'b' }),
          node(c, {}, {}, { unschedulable: true }),
          node(d, {}, { zone: 'd' }, { taints: [{ key: 'x', value: 'y', effect: 'NoSchedule' }] }),
          pod('on-a', 'web', { nodeName: a, ...hostPort, ...near('podAntiAffinity', 'shunned') }),
          pod('on-b', 'db', { nodeName: b }),
        ],
        Object.entries({
          large: requesting({ cpu: '5', memory: '9Gi', 'ephemeral-storage': '1' }),
          gpu: containers('ready', { resources: { limits: { 'example.com/gpu': 1 } } }),
          'pod-level': { resources: { requests: { cpu: '5' } } },
          init: { initContainers: requesting({ cpu: '5' }).containers.map((one) => ({ ...one, name: 'init' })) },
          port: hostPort,
          selector: { nodeSelector: { zone: 'c' } },
          'by-name': onNodes({ matchFields: [named(b)] }),
          'by-absent-name': onNodes({ matchFields: [named('absent')] }),
          'by-two-names': onNodes({ matchFields: [named(a), named(b)] }),
          'empty-term': onNodes({}),
          affinity: near('podAffinity', 'db'),
          'anti-affinity': near('podAntiAffinity', 'web'),
          shunned: {},
          spread: spread('web', { labelSelector: { matchExpressions: [{ key: 'app', operator: 'Exists' }] } }),
          'spread-label': spread('web', { topologyKey: 'absent' }),
          never: {
            ...hostPort,
            priorityClassName: 'system-cluster-critical',
            preemptionPolicy: 'PreemptLowerPriority',
            nodeSelector: { zone: 'c' },
          },
        }).map(([name, spec]) => pod(name, name, spec)),
      );
    },
  },
  'scheduler-no-nodes': {
    alone: true,
    play: (p) => inTurn(p, [pod('early', 'a')]),
  },
  'scheduler-preferences': {
    alone: true,
    async play(p) {
      const [a, b, c] = ['a', 'b', 'c'].map((name) => `${p.name}.${name}`) as [string, string, string];
      const preference = { matchExpressions: [{ key: 'zone', operator: 'In', values: ['a'] }] };
      const prefers = (kind: string, app: string) => ({
        affinity: { [kind]: { [PREFERRED]: [{ weight: 50, podAffinityTerm: term(app, HOST) }] } },
      });
      const some = requesting({ cpu: '1', memory: '1Gi' });
      await inTurn(
        p,
        [
          node(a, { cpu: '8' }, { zone: 'a' }),
          node(b, { cpu: '32', memory: '32Gi' }, { zone: 'b' }),
          node(c, { cpu: '64', memory: '64Gi' }, { zone: 'c' }, { taints: [{ key: 'x', effect: 'PreferNoSchedule' }] }),
          pod('on-a', 'db', { nodeName: a }),
          pod('on-b', 'web', { nodeName: b }),
        ],
        Object.entries({
          roomy: {},
          tolerant: { tolerations: [{ operator: 'Exists' }] },
          zone: { affinity: { nodeAffinity: { [PREFERRED]: [{ weight: 1, preference }] } } },
          near: prefers('podAffinity', 'db'),
          far: prefers('podAntiAffinity', 'web'),
          spread: spread('web', { whenUnsatisfiable: 'ScheduleAnyway' }),
        }).map(([name, spec]) => pod(name, name, { ...some, ...spec })),
      );
    },
  },
  'scheduler-preemption': {
    alone: true,
    async play(p) {
      const a = `${p.name}.a`;
      const b = `${p.name}.b`;
      const ranked = (name: string, rank: string, cpu: string, spec = {}) =>
        pod(name, name, { priorityClassName: `${p.name}.${rank}`, ...requesting({ cpu }), ...spec }, slowStop);
      const priority = (name: string, value: number, more = {}) =>
        object('PriorityClass', `${p.name}.${name}`, { value, ...more });
      const budget = { spec: { minAvailable: 1, selector: { matchLabels: { app: 'guarded' } } } };
      await inTurn(
        p,
        [
          node(a),
          node(b),
          priority('low', 1),
          priority('mid', 2),
          priority('high', 3),
          priority('polite', 3, { preemptionPolicy: 'Never' }),
        ],
        [
          ranked('guarded', 'low', '4', { nodeName: a }),
          ranked('low', 'low', '2', { nodeName: b }),
          ranked('mid', 'mid', '2', { nodeName: b }),
          object('PodDisruptionBudget', 'budget', budget),
        ],
        [ranked('polite', 'polite', '4'), ranked('peer', 'low', '1'), ranked('huge', 'high', '5')],
        [ranked('urgent', 'high', '2')],
      );
      await p.patch('Pod/low', stopNow);
      await p.settle('Pod urgent:status.phase=Running');
    },
  },
  'scheduler-seeded': {
    alone: true,
    async play(p) {
      const names = ['a', 'b', 'c', 'd'].map((name) => `${p.name}.${name}`);
      const app = () => p.pick('web', 'db');
      const key = () => p.pick('zone', HOST);
      const rules = [
        () => near(p.pick('podAffinity', 'podAntiAffinity'), app(), key()),
        () =>
          spread(app(), { topologyKey: key(), minDomains: p.pick(1, 5), nodeTaintsPolicy: p.pick('Honor', 'Ignore') }),
        () => ({ nodeSelector: { zone: p.pick('a', 'b') } }),
        () => requesting({ cpu: `${p.below(5)}`, memory: `${p.below(9)}Gi` }),
        () => hostPort,
      ];
      const nodes = names.map((name) => node(name, {}, p.pick({}, { zone: 'a' }, { zone: 'b' })));
      const placed = names.flatMap((_, i) =>
        pod(`placed-${i}`, app(), { nodeName: p.pick(...names), ...p.pick(...rules)() }),
      );
      // Each can go to one node only, so there are no ties; it is alone among the pods that are not placed.
      await inTurn(p, [...nodes, ...placed]);
      for (let i = 0; i < 5; i++) {
        const spec = { ...p.pick(...rules)(), ...p.pick(...rules)(), nodeSelector: { [HOST]: p.pick(...names) } };
        await inTurn(p, [pod(`new-${i}`, app(), spec)]);
        await p.delete(`Pod/new-${i}`, { gracePeriodSeconds: 0 });
      }
    },
  },
  'scheduler-empty-budget': {
    alone: true,
    async play(p) {
      const a = `${p.name}.a`;
      const b = `${p.name}.b`;
      const ranks = [1, 2, 3].map((value) => object('PriorityClass', `${p.name}.${value}`, { value }));
      const ranked = (name: string, rank: number, spec = {}, metadata = {}) =>
        pod(name, name, { priorityClassName: `${p.name}.${rank}`, ...requesting({ cpu: '4' }), ...spec }, metadata);
      const unlabelled = { matchExpressions: [{ key: 'app', operator: 'DoesNotExist' }] };
      await inTurn(
        p,
        [node(a), node(b), ...ranks],
        [
          ranked('low', 1, { nodeName: a }, { labels: {} }),
          ranked('mid', 2, { nodeName: b }),
          object('PodDisruptionBudget', 'unlabelled', { spec: { minAvailable: 1, selector: unlabelled } }),
        ],
        [ranked('urgent', 3)],
      );
    },
  },
};
