import type { Stored } from '@wherry/api';
import { labelFilterOf, type Pod } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { makeProfile } from '../configuration/profiles.ts';
import { SchedulingCycle } from '../framework/cycle.ts';
import { fitErrorMessage } from '../framework/fit-error.ts';
import type { ClusterView } from '../framework/plugin.ts';
import { newPodInfo } from '../framework/pod-info.ts';
import { node, pod, viewOf } from '../testing/cluster-builder.ts';
import type { PluginArguments } from './arguments.ts';

type PluginConfig = { readonly [Name in keyof PluginArguments]?: PluginArguments[Name] };

/** The chosen node, or the reason why none fits, with a single score plugin. Ties go to the first node. */
function outcome(subject: Stored<Pod>, view: ClusterView, config: PluginConfig, scoredBy?: string): string {
  const pluginConfig = Object.entries(config).map(([name, args]) => ({ name, args }));
  const enabled = scoredBy === undefined ? [] : [{ name: scoredBy }];
  const profile = makeProfile({ pluginConfig, plugins: { score: { disabled: [{ name: '*' }], enabled } } });
  const attempt = new SchedulingCycle(profile, () => 0).attempt(newPodInfo(subject), view);
  return attempt.kind === 'placed' ? attempt.nodeName : fitErrorMessage(attempt);
}

const web = { app: 'web' };
const webs = (...names: string[]) => names.map((name) => pod(name, { labels: web }));
const two = [node('a', { labels: { zone: 'a' } }), node('b', { labels: { zone: 'b', disk: 'ssd' } })];
const term = { labelSelector: { matchLabels: web }, topologyKey: 'zone' };
const likesWebs = (podAffinity: object) => ({ b: [pod('q', { spec: { affinity: { podAffinity } } })] });
const ofWorkload: Partial<ClusterView> = { workloadSelector: () => labelFilterOf(web) };
const isSsd = { matchExpressions: [{ key: 'disk', operator: 'In', values: ['ssd'] }] };
const uneven = [
  node('a', { allocatable: { cpu: '16', memory: '2Gi' } }),
  node('b', { allocatable: { cpu: '2', memory: '16Gi' } }),
];
const weigh = (cpu: number, memory: number): PluginConfig => ({
  NodeResourcesFit: {
    scoringStrategy: {
      resources: [
        { name: 'cpu', weight: cpu },
        { name: 'memory', weight: memory },
      ],
    },
  },
});
const spread = (whenUnsatisfiable: string): PluginConfig => ({
  PodTopologySpread: {
    defaultingType: 'List',
    defaultConstraints: [{ maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable }],
  },
});
const cordoned = [...two.slice(0, 1), { ...node('b', { labels: { zone: 'b' } }), spec: { unschedulable: true } }];
const gpu = pod('p', { requests: { 'example.com/gpu': '1' } });
const noGpu = '0/2 nodes are available: 2 Insufficient example.com/gpu.';

describe('arguments of plugins', () => {
  it.each<[string, Stored<Pod>, ClusterView, PluginConfig, string | undefined, string, string]>([
    [
      'NodeAffinity: addedAffinity that must hold',
      pod('p'),
      viewOf(two),
      {
        NodeAffinity: {
          addedAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [isSsd] } },
        },
      },
      undefined,
      'a',
      'b',
    ],
    [
      'NodeAffinity: addedAffinity that should hold',
      pod('p'),
      viewOf(two),
      {
        NodeAffinity: {
          addedAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: isSsd }] },
        },
      },
      'NodeAffinity',
      'a',
      'b',
    ],
    [
      'ignoredResources',
      gpu,
      viewOf(two),
      { NodeResourcesFit: { ignoredResources: ['example.com/gpu'] } },
      undefined,
      noGpu,
      'a',
    ],
    [
      'ignoredResources: only extended resources',
      pod('p', { requests: { 'hugepages-2Mi': '2Mi' } }),
      viewOf(two),
      { NodeResourcesFit: { ignoredResources: ['hugepages-2Mi'] } },
      undefined,
      '0/2 nodes are available: 2 Insufficient hugepages-2Mi.',
      '0/2 nodes are available: 2 Insufficient hugepages-2Mi.',
    ],
    [
      'RequestedToCapacityRatio: a resource that a node lacks is not scored as full',
      pod('p'),
      viewOf([node('a', { allocatable: { 'ephemeral-storage': '1Gi' } }), node('b')]),
      {
        NodeResourcesFit: {
          scoringStrategy: {
            type: 'RequestedToCapacityRatio',
            resources: [{ name: 'ephemeral-storage' }],
            requestedToCapacityRatio: {
              shape: [
                { utilization: 0, score: 1 },
                { utilization: 100, score: 10 },
              ],
            },
          },
        },
      },
      'NodeResourcesFit',
      'a',
      'a',
    ],
    [
      'ignoredResourceGroups',
      gpu,
      viewOf(two),
      { NodeResourcesFit: { ignoredResourceGroups: ['example.com'] } },
      undefined,
      noGpu,
      'a',
    ],
    [
      'scoringStrategy.resources: memory counts more',
      pod('p', { requests: { cpu: '1', memory: '1Gi' } }),
      viewOf(uneven),
      weigh(1, 9),
      'NodeResourcesFit',
      'a',
      'b',
    ],
    [
      'hardPodAffinityWeight',
      pod('p', { labels: web }),
      viewOf(two, likesWebs({ requiredDuringSchedulingIgnoredDuringExecution: [term] })),
      { InterPodAffinity: { hardPodAffinityWeight: 0 } },
      'InterPodAffinity',
      'b',
      'a',
    ],
    [
      'ignorePreferredTermsOfExistingPods',
      pod('p', { labels: web }),
      viewOf(
        two,
        likesWebs({ preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: term }] }),
      ),
      { InterPodAffinity: { ignorePreferredTermsOfExistingPods: true } },
      'InterPodAffinity',
      'b',
      'a',
    ],
    [
      'defaultConstraints that should hold',
      pod('p', { labels: web }),
      viewOf([...two, node('a2', { labels: { zone: 'a' } })], { a: webs('x'), b: webs('y', 'z') }, ofWorkload),
      spread('ScheduleAnyway'),
      'PodTopologySpread',
      'a2',
      'a',
    ],
    [
      'defaultConstraints that must hold',
      pod('p', { labels: web }),
      viewOf(cordoned, { a: webs('x') }, ofWorkload),
      spread('DoNotSchedule'),
      undefined,
      'a',
      "0/2 nodes are available: 1 node(s) didn't match pod topology spread constraints, 1 node(s) were unschedulable.",
    ],
  ])('%s', (_, subject, view, config, scoredBy, without, expected) => {
    expect([outcome(subject, view, {}, scoredBy), outcome(subject, view, config, scoredBy)]).toEqual([
      without,
      expected,
    ]);
  });

  it('the reason names the affinity of the profile, not that of the pod', () => {
    const nowhere = { matchExpressions: [{ key: 'disk', operator: 'In', values: ['tape'] }] };
    const addedAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [nowhere] } };
    expect(outcome(pod('p'), viewOf(two), { NodeAffinity: { addedAffinity } })).toBe(
      "0/2 nodes are available: 2 node(s) didn't match scheduler-enforced node affinity.",
    );
  });
});
