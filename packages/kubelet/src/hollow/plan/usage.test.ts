import { expect, it } from 'vitest';
import { hollowAnnotationErrors } from './behaviour.ts';
import { hollowUsage } from './usage.ts';

const said = (annotations: Record<string, string>) => ({
  metadata: { annotations },
  spec: { containers: [{ name: 'c', resources: { requests: { cpu: '200m', memory: '64Mi' } } }, { name: 'd' }] },
});

it.each([
  ['half of its requests', {}, 'c', { cpuMillis: 100, memoryBytes: 32 << 20 }],
  ['nothing without requests', {}, 'd', { cpuMillis: 0, memoryBytes: 0 }],
  [
    'the amount annotated for all containers',
    { 'hollow.wherry.io/usage-cpu': '1' },
    'd',
    { cpuMillis: 1000, memoryBytes: 0 },
  ],
  [
    'the amount annotated for it',
    { 'hollow.wherry.io/usage-cpu': '1', 'hollow.wherry.io/usage-cpu.c': '2' },
    'c',
    { cpuMillis: 2000 },
  ],
  ['its requests when the annotation is invalid', { 'hollow.wherry.io/usage-cpu': '-1' }, 'c', { cpuMillis: 100 }],
])('a hollow container uses %s', (_, annotations, container, expected) => {
  expect(hollowUsage(said(annotations), container)).toMatchObject(expected);
});

it('reports an invalid usage annotation', () => {
  expect(hollowAnnotationErrors(said({ 'hollow.wherry.io/usage-cpu': 'much' }))).toEqual([
    'annotation hollow.wherry.io/usage-cpu: "much" is not a non-negative quantity',
  ]);
});
