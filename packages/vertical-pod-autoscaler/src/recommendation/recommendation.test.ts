import type { LimitRange, Pod } from '@wherry/api';
import { parseFlags } from '@wherry/daemon';
import { describe, expect, test } from 'vitest';
import type { ContainerPolicy, VerticalPodAutoscaler } from '../api/types.ts';
import { flags, parseSettings } from '../flags.ts';
import { ContainerHistory } from '../history/container-history.ts';
import { asStored } from '../testing/stored.ts';
import { capRecommendations } from './capping.ts';
import { recommend } from './estimate.ts';
import { mergeLimitRanges } from './limits.ts';
import { statusAfter } from './status.ts';
import { controllingAutoscaler } from './target.ts';

const needed = ['--kubeconfig=-', '--tls-cert-file=-', '--tls-private-key=-', '--client-ca-file=-'];
const settings = parseSettings(parseFlags(flags, needed));
const minuteMs = 60_000;
const startMs = Date.parse('2026-01-01T00:00:00Z');
const GiB = 1024 ** 3;

/** Half a core and 1 GiB, each minute. */
function historyOf(minutes: number): ContainerHistory {
  const history = new ContainerHistory(settings.history);
  for (let minute = 0; minute <= minutes; minute++) {
    history.addCpu(0.5, startMs + minute * minuteMs);
  }
  history.memoryPeaks.add(GiB, 1, startMs);
  return history;
}

const autoscaler = (...containerPolicies: ContainerPolicy[]) =>
  asStored<VerticalPodAutoscaler>({
    metadata: { name: 'vpa' },
    spec: { resourcePolicy: { containerPolicies } },
  });
const recommendFor = (minutes: number, ...policies: ContainerPolicy[]) =>
  recommend(autoscaler(...policies), new Map([['main', historyOf(minutes)]]), settings.estimate)[0];

describe('recommend', () => {
  test('adds a margin to the usage, with bounds that converge on it', () => {
    const day = recommendFor(24 * 60);
    expect(day).toEqual({
      containerName: 'main',
      target: { cpu: '587m', memory: '1238659775' },
      uncappedTarget: { cpu: '587m', memory: '1238659775' },
      lowerBound: { cpu: '585m', memory: '1236186166' },
      upperBound: { cpu: '1174m', memory: '2477319550' },
    });
    expect(recommendFor(30)?.lowerBound).toMatchObject({ cpu: '534m' });
    expect(recommendFor(30)?.upperBound).toMatchObject({ cpu: '28763m' });
    expect(recommendFor(0)).toMatchObject({ lowerBound: { cpu: '25m' }, upperBound: { cpu: '100G' } });
  });

  test.each<[string, ContainerPolicy, object]>([
    ['a minimum', { containerName: '*', minAllowed: { cpu: 2 } }, { cpu: 2, memory: '1238659775' }],
    ['a maximum', { containerName: 'main', maxAllowed: { memory: '1Gi' } }, { cpu: '587m', memory: '1Gi' }],
    ['one resource', { containerName: 'main', controlledResources: ['cpu'] }, { cpu: '587m' }],
  ])('observes %s', (_, policy, target) => {
    expect(recommendFor(24 * 60, policy)?.target).toEqual(target);
  });

  test('omits disabled containers, and divides the pod’s minimum among the others', () => {
    const idle = () => {
      const history = new ContainerHistory(settings.history);
      history.addCpu(0, startMs);
      return history;
    };
    const histories = new Map(['b', 'a', 'c'].map((name) => [name, idle()]));
    const found = recommend(autoscaler({ containerName: 'c', mode: 'Off' }), histories, settings.estimate);
    expect(found.map(({ containerName, target }) => [containerName, target])).toEqual([
      ['a', { cpu: '12m', memory: '131072k' }],
      ['b', { cpu: '12m', memory: '131072k' }],
    ]);
  });
});

describe('fit', () => {
  const recommended = { ...autoscaler(), status: { recommendation: { containerRecommendations: [] as object[] } } };
  const capped = (
    resources: NonNullable<Pod['spec']>['containers'][number]['resources'],
    policy: ContainerPolicy | undefined,
    ranges: readonly LimitRange[] = [],
  ) => {
    const target = { cpu: '500m', memory: '1000' };
    const status = { recommendation: { containerRecommendations: [{ containerName: 'main', target }] } };
    const own = { ...recommended, ...autoscaler(...(policy ? [policy] : [])), status };
    const pod: Pod = { spec: { containers: [{ name: 'main', ...(resources && { resources }) }, sidecar] } };
    const found = capRecommendations(own, pod, mergeLimitRanges(ranges)).get('main');
    return [found?.target, found?.limits, found?.notes];
  };
  const sidecar = { name: 'sidecar', resources: { requests: { cpu: '100m' }, limits: { cpu: '100m' } } };
  const range = (limits: object, type = 'Container'): LimitRange => ({ spec: { limits: [{ type, ...limits }] } });

  test.each<[string, Parameters<typeof capped>, unknown[]]>([
    ['sets no limit where there is none', [{}, undefined], [{ cpu: '500m', memory: '1000' }, {}, []]],
    [
      'keeps the ratio of limits to requests',
      [{ requests: { cpu: '100m', memory: '300' }, limits: { cpu: '250m', memory: '300' } }, undefined],
      [{ cpu: '500m', memory: '1000' }, { cpu: '1250m', memory: '1k' }, []],
    ],
    [
      'takes a limit without a request for one',
      [{ limits: { cpu: '1' } }, undefined],
      [{ cpu: '500m', memory: '1000' }, { cpu: '500m' }, []],
    ],
    [
      'leaves limits alone with RequestsOnly, and stays below them',
      [{ limits: { cpu: '200m' } }, { containerName: '*', controlledValues: 'RequestsOnly' }],
      [{ cpu: '200m', memory: '1000' }, {}, ['cpu capped to container limit']],
    ],
    [
      'observes the policy of now, not that of the recommendation',
      [{}, { containerName: 'main', minAllowed: { cpu: '1' }, maxAllowed: { memory: '500' } }],
      [{ cpu: '1', memory: '500' }, {}, ['cpu capped to minAllowed', 'memory capped to maxAllowed']],
    ],
    [
      'keeps limits within the LimitRanges of the namespace',
      [{ requests: { cpu: '100m' }, limits: { cpu: '200m' } }, undefined, [range({ max: { cpu: '600m' } })]],
      [{ cpu: '300m', memory: '1000' }, { cpu: '600m' }, ['cpu capped to fit Max in container LimitRange']],
    ],
    [
      'for the whole pod, too',
      [{ requests: { cpu: '100m' }, limits: { cpu: '200m' } }, undefined, [range({ max: { cpu: '600m' } }, 'Pod')]],
      [{ cpu: '250m', memory: '1000' }, { cpu: '500m' }, []],
    ],
    [
      'which may have to ask for more',
      [{}, undefined, [range({ min: { cpu: '2' } }, 'Pod')]],
      [{ cpu: '1900m', memory: '1000' }, {}, []],
    ],
    [
      'keeps requests within them, too',
      [{}, undefined, [range({ min: { memory: '2k' } }), range({ min: { memory: '1k' } })]],
      [{ cpu: '500m', memory: '2k' }, {}, ['memory capped to fit Min in container LimitRange']],
    ],
  ])('%s', (_, args, expected) => {
    expect(capped(...args)).toEqual(expected);
  });
});

test('statusAfter reports upstream’s status, and keeps timestamps while nothing changes', () => {
  const nothing = { recommendations: [], hasPods: false, unsupported: 'Cannot read targetRef' };
  const first = statusAfter(undefined, nothing, 'then');
  const noPods = { reason: 'NoPodsMatched', message: 'No pods match this VPA object', lastTransitionTime: 'then' };
  expect(first).toEqual({
    recommendation: {},
    conditions: [
      { type: 'ConfigUnsupported', status: 'True', message: 'Cannot read targetRef', lastTransitionTime: 'then' },
      { type: 'NoPodsMatched', status: 'True', ...noPods },
      { type: 'RecommendationProvided', status: 'False', ...noPods },
    ],
  });
  const recommendations = [{ containerName: 'a', target: { cpu: '1' } }];
  const found = { recommendations, hasPods: true, unsupported: undefined };
  const second = statusAfter(first, found, 'now');
  expect(second.conditions).toEqual([{ type: 'RecommendationProvided', status: 'True', lastTransitionTime: 'now' }]);
  expect(statusAfter(second, found, 'later')).toEqual(second);
});

test('of two autoscalers with one target, the older one controls it', () => {
  const named = (name: string, creationTimestamp: string, target = 'web') =>
    asStored<VerticalPodAutoscaler>({
      metadata: { name, creationTimestamp },
      spec: { targetRef: { kind: 'Deployment', name: target } },
    });
  const all = [named('a', '2026-02-01T00:00:00Z'), named('b', '2026-01-01T00:00:00Z'), named('c', '2025', 'other')];
  expect(controllingAutoscaler(all, 'Deployment/web')?.metadata?.name).toBe('b');
  expect(controllingAutoscaler(all, 'StatefulSet/web')).toBeUndefined();
});
