import type { Pod, Stored } from '@wherry/api';
import { describe, expect, test } from 'vitest';
import type { UpdateMode, VerticalPodAutoscaler } from '../api/types.ts';
import { mergeLimitRanges } from '../recommendation/limits.ts';
import { asStored } from '../testing/stored.ts';
import { planUpdates, type UpdateInput } from './plan.ts';

const hourMs = 3_600_000;
const nowMs = Date.parse('2026-01-02T00:00:00Z');
const timeAgo = (ms: number) => new Date(nowMs - ms).toISOString();

const autoscaler = (updateMode: UpdateMode, policy: object = {}) =>
  asStored<VerticalPodAutoscaler>({
    metadata: { name: 'vpa', namespace: 'ns' },
    spec: { updatePolicy: { updateMode, ...policy } },
    status: {
      recommendation: {
        containerRecommendations: [
          {
            containerName: 'main',
            target: { cpu: '500m', memory: '100' },
            lowerBound: { cpu: '400m', memory: '50' },
            upperBound: { cpu: '900m', memory: '200' },
          },
        ],
      },
    },
  });

interface Facts {
  readonly cpu?: string | undefined;
  readonly phase?: string;
  readonly ageMs?: number;
  readonly resize?: { readonly type: string; readonly reason?: string; readonly ageMs: number };
  readonly oom?: boolean;
}

const pod = (name: string, { cpu = '100m', phase = 'Running', ageMs = hourMs, resize, oom }: Facts = {}) =>
  asStored<Pod>({
    metadata: {
      name,
      ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'rs', uid: 'rs', controller: true }],
    },
    spec: { nodeName: 'n', containers: [{ name: 'main', resources: { requests: { cpu, memory: '100' } } }] },
    status: {
      phase,
      startTime: timeAgo(ageMs),
      ...(resize && {
        conditions: [{ ...resize, status: 'True', lastTransitionTime: timeAgo(resize.ageMs) }],
      }),
      ...(oom && {
        containerStatuses: [
          {
            ...{ name: 'main', ready: true, restartCount: 1, image: '', imageID: '' },
            lastState: {
              terminated: { exitCode: 137, reason: 'OOMKilled', startedAt: timeAgo(60_000), finishedAt: timeAgo(0) },
            },
          },
        ],
      }),
    },
  });

const settings = {
  minReplicas: 2,
  evictionTolerance: 0.5,
  updateThreshold: 0.1,
  lifetimeMs: 12 * hourMs,
  oomMs: 600_000,
};
const planned = (input: Partial<UpdateInput> & Pick<UpdateInput, 'autoscaler' | 'pods'>) =>
  planUpdates({ replicasOf: () => input.pods.length, ranges: mergeLimitRanges([]), settings, nowMs, ...input }).map(
    (update) => `${update.verb} ${update.pod.metadata?.name}`,
  );

describe('planUpdates', () => {
  const two = [pod('a'), pod('b')];

  test.each<[UpdateMode, string[]]>([
    ['Off', []],
    ['Initial', []],
    ['Recreate', ['evict a']],
    ['Auto', ['evict a']],
    ['InPlaceOrRecreate', ['resize a']],
  ])('with mode %s: %j', (mode, expected) => {
    expect(planned({ autoscaler: autoscaler(mode), pods: two })).toEqual(expected);
  });

  test.each<[string, Stored<Pod>[], string[]]>([
    ['one of one is too much', [pod('a')], []],
    [
      'half of many, in the order of need',
      [pod('a', { cpu: '300m' }), pod('b', { cpu: '9' }), pod('c'), pod('d', { cpu: '500m' })],
      ['evict c', 'evict a'],
    ],
    ['none while others are missing', [pod('a'), pod('b', { phase: 'Pending', cpu: '500m' })], []],
    [
      'evicting a pending pod is not counted as a disruption',
      [pod('a', { phase: 'Pending' }), pod('b', { cpu: '500m' })],
      ['evict a'],
    ],
    ['requests within the bounds are fine', [pod('a', { cpu: '600m' }), pod('b', { cpu: '600m' })], []],
    [
      'for half a day',
      [pod('a', { cpu: '600m', ageMs: 13 * hourMs }), pod('b', { cpu: '510m', ageMs: 13 * hourMs })],
      ['evict a'],
    ],
    [
      'and, if they hardly differ, for ever',
      [pod('a', { cpu: '510m', ageMs: 13 * hourMs }), pod('b', { cpu: '510m' })],
      [],
    ],
    [
      'and not after an OOM kill',
      [pod('a', { cpu: '600m', oom: true }), pod('b', { cpu: '500m', oom: true })],
      ['evict a'],
    ],
  ])('%s', (_, pods, expected) => {
    expect(planned({ autoscaler: autoscaler('Recreate'), pods })).toEqual(expected);
  });

  test('the only replica may be evicted if the autoscaler allows it', () => {
    expect(planned({ autoscaler: autoscaler('Recreate', { minReplicas: 1 }), pods: [pod('a')] })).toEqual(['evict a']);
  });

  test.each<[string, string[]]>([
    ['TargetHigherThanRequests', ['evict a']],
    ['TargetLowerThanRequests', []],
  ])('a pod that must grow is evicted if %s is required: %j', (changeRequirement, expected) => {
    const evictionRequirements = [{ resources: ['cpu'], changeRequirement }];
    expect(planned({ autoscaler: autoscaler('Recreate', { evictionRequirements }), pods: two })).toEqual(expected);
  });

  test.each<[string, Facts['resize'], string[]]>([
    ['put off for a minute', { type: 'PodResizePending', reason: 'Deferred', ageMs: 60_000 }, []],
    ['put off for long', { type: 'PodResizePending', reason: 'Deferred', ageMs: 360_000 }, ['evict a']],
    ['impossible', { type: 'PodResizePending', reason: 'Infeasible', ageMs: 0 }, ['evict a']],
    ['going on', { type: 'PodResizeInProgress', ageMs: 60_000 }, []],
    ['failed', { type: 'PodResizeInProgress', reason: 'Error', ageMs: 0 }, ['evict a']],
  ])('a resize that is %s: %j', (_, resize, expected) => {
    const pods = [pod('a', resize && { resize }), pod('b', { cpu: '500m' })];
    expect(planned({ autoscaler: autoscaler('InPlaceOrRecreate'), pods })).toEqual(expected);
  });
});
