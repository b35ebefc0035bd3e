import { describe, expect, it } from 'vitest';
import { imageNameProblem, parseImageReference, pullPolicy } from './image-reference.ts';

const digest = `sha256:${'a'.repeat(64)}`;

describe('parseImageReference', () => {
  it.each([
    ['busybox', { registry: 'docker.io', repository: 'library/busybox', tag: 'latest', text: 'busybox:latest' }],
    ['wherry/echo:1', { registry: 'docker.io', repository: 'wherry/echo', tag: '1', text: 'wherry/echo:1' }],
    ['index.docker.io/busybox:1', { registry: 'docker.io', repository: 'library/busybox' }],
    ['localhost/x', { registry: 'localhost', repository: 'x', text: 'localhost/x:latest' }],
    [
      'reg.example:5000/a/b:v1',
      { registry: 'reg.example:5000', repository: 'a/b', tag: 'v1', text: 'reg.example:5000/a/b:v1' },
    ],
    [`a@${digest}`, { registry: 'docker.io', tag: undefined, digest, text: `a@${digest}` }],
  ])('%s', (name, expected) => {
    expect(parseImageReference(name)).toMatchObject(expected);
  });

  it.each(['', 'UPPER', 'a b', 'x:', 'x@sha256:1', 'a//b', '-a'])('refuses "%s"', (name) => {
    expect(parseImageReference(name)).toBeUndefined();
  });
});

it.each([
  ['a/Upper', 'invalid reference format: repository name (a/Upper) must be lowercase'],
  ['Not/Valid:', 'invalid reference format: repository name (Valid) must be lowercase'],
  ['Upper:1', 'invalid reference format: repository name (library/Upper) must be lowercase'],
  ['a b:Tag', 'invalid reference format'],
])('imageNameProblem of %s', (name, problem) => {
  expect(imageNameProblem(name)).toBe(problem);
});

describe('pullPolicy', () => {
  it('defaults to Always only for the tag latest', () => {
    expect([
      pullPolicy('a', undefined),
      pullPolicy('a:1', undefined),
      pullPolicy(`a@${digest}`, undefined),
      pullPolicy('a', 'Never'),
    ]).toEqual(['Always', 'IfNotPresent', 'IfNotPresent', 'Never']);
  });
});
