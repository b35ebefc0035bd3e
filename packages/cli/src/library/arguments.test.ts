import { readFile } from 'node:fs/promises';
import { faultNames } from '@wherry/lab';
import { expect, test } from 'vitest';
import { faultArgs, startRequest } from './arguments.ts';

test('a cluster is on loopback and has no real nodes by default', () => {
  expect(startRequest({}, '/p').upArgs).toEqual(['--bind-address=127.0.0.1', '--nodes=0', '--profile=upstream']);
  expect(startRequest({ nodes: 1, controllerManagers: 2, stores: undefined, upArgs: ['--dns=2'] }, '/p')).toMatchObject(
    {
      hasRealNodes: true,
      upArgs: [
        '--bind-address=127.0.0.1',
        '--runtime=docker',
        '--nodes=1',
        '--controller-managers=2',
        '--profile=upstream',
        '--dns=2',
      ],
    },
  );
});

test('add-ons can be disabled, on a real clock', () => {
  expect(startRequest({ disable: ['dns', 'ingress'] }, '/p').upArgs.slice(-2)).toEqual([
    '--disable=dns',
    '--disable=ingress',
  ]);
  expect(() => startRequest({ disable: 'dns' }, '/p')).toThrow('disable must be a list of strings');
  expect(() => startRequest({ disable: ['dns'], clock: 'virtual' }, '/p')).toThrow("disable needs clock: 'real'");
});

test('paths of manifests are absolute', () => {
  const { manifests } = startRequest({ manifests: ['-', new URL('file:///a%20b'), { kind: 'Pod' }] }, '/p');
  expect(manifests).toEqual(['/p/-', '/a b', { object: { kind: 'Pod' }, source: 'manifests[2]' }]);
  expect(startRequest({ manifests: 'crds' }, '/p').manifests).toEqual(['/p/crds']);
});

test.each([
  [null, 'The options of startCluster must be an object, not null'],
  [{ node: 1 }, 'startCluster has no option "node"'],
  [{ nodes: -1 }, 'nodes must be a whole number, 0 or more, not -1'],
  [{ hollowNodes: 1.5 }, 'hollowNodes must be a whole number'],
  [{ stores: '3' }, "stores must be a whole number, 0 or more, not '3'"],
  [{ profile: 'slow' }, "profile must be 'upstream' or 'fast'"],
  [{ signal: null }, 'signal must be an AbortSignal'],
  [{ upArgs: '--dns=2' }, 'upArgs must be a list of strings'],
  [{ upArgs: ['--bind-address=0.0.0.0'] }, 'upArgs cannot have --bind-address'],
  [{ upArgs: ['--name', 'default'] }, 'upArgs cannot have --name'],
  [{ manifests: ['a', 7] }, 'manifests[1] must be a path, a file: URL or a Kubernetes object'],
  [{ manifests: ['kind: Pod\n'] }, 'manifests[0] must be a path'],
  [{ manifests: [new URL('https://example.com')] }, 'manifests[0] must be a path'],
])('%j is refused', (options, message) => expect(() => startRequest(options, '/p')).toThrow(message));

test('numbers are milliseconds where a fault takes a duration', () => {
  expect(faultArgs('packet-loss', ['a', 'b'], { percent: 5, oneWay: true, for: 1500 }).join(' ')).toBe(
    'fault add --percent=5 --one-way --for=1500ms -- packet-loss a b',
  );
  expect(faultArgs('clock', 'a', { skew: '-1h', oneWay: false }).join(' ')).toBe(
    'fault add --skew=-1h --for=1h -- clock a',
  );
  expect(() => faultArgs('kill', 'a', { four: 1 })).toThrow('fault has no option "four"');
});

test('the declared kinds of faults are those of the lab', async () => {
  const types = await readFile(new URL('types.ts', import.meta.url), 'utf8');
  const declared = /type FaultKind =([^;]+);/.exec(types)?.[1].match(/(?<=')[a-z-]+(?=')/g);
  expect(declared).toEqual(Object.keys(faultNames));
});
