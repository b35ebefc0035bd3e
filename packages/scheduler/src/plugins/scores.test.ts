import type { Stored } from '@wherry/api';
import { type LabelFilter, labelFilterOf, type Pod } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import type { ClusterView, ScorePlugin } from '../framework/plugin.ts';
import { newPodInfo } from '../framework/pod-info.ts';
import { rank } from '../framework/ranking.ts';
import { node, pod, viewOf } from '../testing/cluster-builder.ts';
import { imageLocality } from './image-locality.ts';
import { interPodAffinityScore } from './inter-pod-affinity.ts';
import { nodeAffinityScore } from './node-affinity.ts';
import { podTopologySpreadScore } from './pod-topology-spread.ts';
import { balancedAllocation, resourceScore } from './resource-scores.ts';
import { taintTolerationScore } from './taint-toleration.ts';

/** Scores of all nodes, in their order. */
function scores(plugin: ScorePlugin, subject: Stored<Pod>, view: ClusterView): number[] {
  return [...rank([{ plugin, weight: 1 }], newPodInfo(subject), view, view.table.order).totals];
}

const web = { app: 'web' };
const webs = (...names: string[]) => names.map((name) => pod(name, { labels: web }));
const withWorkload: Partial<ClusterView> = { workloadSelector: (): LabelFilter => labelFilterOf(web) };

describe('scores', () => {
  it('least allocated: upstream’s example with 3 of 10 cores and half the memory requested', () => {
    const view = viewOf([
      node('n', { allocatable: { cpu: '4', memory: '10000' } }),
      node('m', { allocatable: { cpu: '6', memory: '10000' } }),
    ]);
    expect(scores(resourceScore(), pod('p', { requests: { cpu: '3', memory: '5000' } }), view)).toEqual([37, 50]);
  });

  it('least allocated: pods that request nothing still fill a node', () => {
    const view = viewOf([node('n'), node('m')], { n: [pod('q'), pod('r')] });
    const [n = 0, m = 0] = scores(resourceScore(), pod('p'), view);
    expect(n).toBeLessThan(m);
  });

  it.each([
    ['MostAllocated', {}, [62, 50]],
    // 75 % and 50 % used: half way up the curve and at its foot.
    [
      'RequestedToCapacityRatio',
      {
        shape: [
          { utilization: 50, score: 0 },
          { utilization: 100, score: 10 },
        ],
      },
      [50, 0],
    ],
  ] as const)('%s fills nodes up', (type, requestedToCapacityRatio, expected) => {
    const view = viewOf([
      node('n', { allocatable: { cpu: '4', memory: '10000' } }),
      node('m', { allocatable: { cpu: '6', memory: '10000' } }),
    ]);
    const strategy = { type, requestedToCapacityRatio: { shape: [], ...requestedToCapacityRatio } };
    const subject = pod('p', { requests: { cpu: '3', memory: '5000' } });
    expect(scores(resourceScore(strategy), subject, view)).toEqual(expected);
  });

  it('balanced allocation: prefers a move towards equal shares, is skipped for pods without requests', () => {
    const view = viewOf([
      node('n', { allocatable: { cpu: '4', memory: '10000' } }),
      node('m', { allocatable: { cpu: '6', memory: '10000' } }),
    ]);
    expect(scores(balancedAllocation(), pod('p', { requests: { cpu: '3', memory: '5000' } }), view)).toEqual([68, 75]);
    expect(scores(balancedAllocation(), pod('p'), view)).toEqual([0, 0]);
  });

  it('PreferNoSchedule taints', () => {
    const avoided = { spec: { taints: [{ key: 'k', effect: 'PreferNoSchedule' }] } };
    expect(scores(taintTolerationScore, pod('p'), viewOf([node('n', avoided), node('m')]))).toEqual([0, 100]);
  });

  it('node preferences by weight', () => {
    const prefer = (weight: number, disk: string) => ({
      weight,
      preference: { matchExpressions: [{ key: 'disk', operator: 'In', values: [disk] }] },
    });
    const subject = pod('p', {
      spec: {
        affinity: {
          nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [prefer(10, 'ssd'), prefer(5, 'hdd')] },
        },
      },
    });
    const view = viewOf([node('n', { labels: { disk: 'hdd' } }), node('m', { labels: { disk: 'ssd' } }), node('o')]);
    expect(scores(nodeAffinityScore(), subject, view)).toEqual([50, 100, 0]);
  });

  it('image locality counts more the more nodes have the image', () => {
    const image = { 'app:1': 500 * 1024 * 1024 };
    expect(scores(imageLocality, pod('p'), viewOf([node('n', { images: image }), node('m')]))).toEqual([23, 0]);
    expect(
      scores(imageLocality, pod('p'), viewOf([node('n', { images: image }), node('m', { images: image })])),
    ).toEqual([48, 48]);
  });

  it('spreads the pods of a workload over nodes by default', () => {
    const view = viewOf([node('n'), node('m')], { n: webs('a', 'b'), m: webs('c') }, withWorkload);
    const [n = 0, m = 0] = scores(podTopologySpreadScore(), pod('p', { labels: web }), view);
    expect(m).toBeGreaterThan(n);
    expect(scores(podTopologySpreadScore(), pod('p', { labels: web }), viewOf([node('n')]))).toEqual([0]);
  });

  it('spreads over zones by default', () => {
    const zone = (name: string) => ({ labels: { 'topology.kubernetes.io/zone': name } });
    const nodes = [node('a1', zone('a')), node('b1', zone('b')), node('a2', zone('a'))];
    const view = viewOf(nodes, { a1: webs('x'), b1: [] }, withWorkload);
    const byName = new Map(
      [...view.table.order].map((row, index) => [
        view.table.names[row],
        scores(podTopologySpreadScore(), pod('p', { labels: web }), view)[index] ?? 0,
      ]),
    );
    expect(byName.get('b1')).toBeGreaterThan(byName.get('a2') ?? 0);
    expect(byName.get('a2')).toBeGreaterThan(byName.get('a1') ?? 0);
  });

  it('counts a preferred term once for each pod that has it, by its weight, until the pod leaves', () => {
    const podAffinityTerm = { labelSelector: { matchLabels: web }, topologyKey: 'kubernetes.io/hostname' };
    const liking = (name: string, weight: number) => {
      const podAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight, podAffinityTerm }] };
      return pod(name, { spec: { affinity: { podAffinity } } });
    };
    const a = liking('a', 10);
    const b = liking('b', 10);
    const view = viewOf([node('n'), node('m'), node('o')], { n: [a, b], m: [liking('c', 40)] });
    const now = () => scores(interPodAffinityScore(), pod('w', { labels: web }), view);
    expect(now()).toEqual([50, 100, 0]);
    view.table.removePod(newPodInfo(a).key, 'n');
    expect(now()).toEqual([25, 100, 0]);
    view.table.removePod(newPodInfo(b).key, 'n');
    expect(now()).toEqual([0, 100, 0]);
  });

  it('preferred affinity and anti-affinity, of both sides', () => {
    const term = {
      weight: 10,
      podAffinityTerm: { labelSelector: { matchLabels: web }, topologyKey: 'kubernetes.io/hostname' },
    };
    const likes = pod('p', {
      spec: { affinity: { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [term] } } },
    });
    const avoids = pod('p', {
      spec: { affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [term] } } },
    });
    const nodes = [node('n'), node('m')];
    expect(scores(interPodAffinityScore(), likes, viewOf(nodes, { n: webs('q') }))).toEqual([100, 0]);
    expect(scores(interPodAffinityScore(), avoids, viewOf(nodes, { n: webs('q') }))).toEqual([0, 100]);
    expect(scores(interPodAffinityScore(), pod('w', { labels: web }), viewOf(nodes, { n: [likes] }))).toEqual([100, 0]);
  });
});
