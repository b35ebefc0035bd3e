import type { Node } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { isTopologyAware, type ZoneShares, zoneHints, zoneShares } from './zone-hints.ts';

const nodeOf = (zone: string | undefined, cpu: string, more: { ready?: boolean; role?: string } = {}): Node => ({
  metadata: {
    labels: {
      ...(zone !== undefined && { 'topology.kubernetes.io/zone': zone }),
      ...(more.role !== undefined && { [`node-role.kubernetes.io/${more.role}`]: '' }),
    },
  },
  status: { allocatable: { cpu }, conditions: [{ type: 'Ready', status: more.ready === false ? 'False' : 'True' }] },
});

describe('zoneShares', () => {
  it.each<readonly [string, readonly Node[], readonly (readonly [string, number])[] | undefined]>([
    [
      'go by CPUs',
      [nodeOf('a', '2'), nodeOf('a', '1'), nodeOf('b', '1000m')],
      [
        ['a', 0.75],
        ['b', 0.25],
      ],
    ],
    [
      'leave out who runs no pods',
      [
        nodeOf('a', '1'),
        nodeOf('b', '1'),
        nodeOf('c', '1', { ready: false }),
        nodeOf(undefined, '4', { role: 'control-plane' }),
      ],
      [
        ['a', 0.5],
        ['b', 0.5],
      ],
    ],
    ['are unknown when a node has no zone', [nodeOf('a', '1'), nodeOf('b', '1'), nodeOf(undefined, '1')], undefined],
    ['mean nothing with one zone', [nodeOf('a', '1'), nodeOf('a', '1')], undefined],
  ])('%s', (_, nodes, expected) => {
    expect(zoneShares(nodes)).toEqual(expected && new Map(expected));
  });
});

describe('zoneHints', () => {
  const halves = new Map([
    ['a', 0.5],
    ['b', 0.5],
  ]);
  /** The zone of each endpoint as a letter, followed by a colon and its hinted zones. */
  const hintsOf = (text: string, shares: ZoneShares): string => {
    const [zones = '', hints = ''] = text.split(':');
    const endpoints = [...zones].map((zone, index) => ({ zone: zone === '-' ? undefined : zone, hint: hints[index] }));
    const result = zoneHints(endpoints, shares);
    return result.kind === 'hints' ? result.zones.join('') : result.why;
  };
  it.each<readonly [string, string, ZoneShares, string]>([
    ['leave endpoints to their own zones', 'abab', halves, 'abab'],
    ['give to a zone that has none', 'aaaa', halves, 'bbaa'],
    ['give to a zone that has too few', 'aaaaab', halves, 'bbaaab'],
    [
      'go by CPUs',
      'aabb',
      new Map([
        ['a', 0.75],
        ['b', 0.25],
      ]),
      'aaab',
    ],
    ['leave no endpoint to a zone without nodes', 'abcc', halves, 'abab'],
    ['stay while each zone has enough', 'aaabbb:bbaaab', halves, 'bbaaab'],
    ['are made anew when one has not', 'aaabbb:aaaaab', halves, 'aaabbb'],
    ['are made anew for a new endpoint', 'abab:aba', halves, 'abab'],
    [
      'are not given for one endpoint in two zones',
      'a',
      halves,
      'Insufficient number of endpoints (1 endpoints, 2 zones)',
    ],
    [
      'are not given where one would have too much to do',
      'abb',
      halves,
      'Unable to allocate minimum required endpoints to each zone without exceeding overload threshold (3 endpoints, 2 zones)',
    ],
    [
      'are not given when an endpoint has no zone',
      'ab-a',
      halves,
      'One or more endpoints do not have a zone specified',
    ],
    [
      'are not given when nodes do not say',
      'abab',
      undefined,
      'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes',
    ],
  ])('%s', (_, endpoints, shares, expected) => {
    expect(hintsOf(endpoints, shares)).toBe(expected);
  });
});

it.each([
  [{ 'service.kubernetes.io/topology-mode': 'Auto' }, true],
  [{ 'service.kubernetes.io/topology-aware-hints': 'auto' }, true],
  [{ 'service.kubernetes.io/topology-mode': 'Disabled' }, false],
  [{}, false],
])('isTopologyAware reads the annotation %o', (annotations, expected) => {
  expect(isTopologyAware({ metadata: { annotations } })).toBe(expected);
});
