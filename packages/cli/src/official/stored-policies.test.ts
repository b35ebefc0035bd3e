import { expect, test } from 'vitest';
import { ignoresPoliciesByDefault } from './stored-policies.ts';

test.each([
  ['v1.34.3', [], true],
  ['v1.35.6', ['--feature-gates=WatchList=false', '--runtime-config=api/all=true'], true],
  ['v1.35.6', ['--feature-gates=WatchList=false,MutatingAdmissionPolicy=true'], false],
  ['v1.35.6', ['--feature-gates=MutatingAdmissionPolicy=false'], false],
  ['v1.35.6', ['--feature-gates=AllBeta=true'], false],
  ['v1.35.6', ['--disable-admission-plugins=ServiceAccount,MutatingAdmissionPolicy'], false],
  ['v1.36.0', [], false],
  [undefined, [], false],
])('kube-apiserver %s with %j ignores policies without being asked to: %s', (version, flags, ignores) => {
  const official = version && { path: '/kube-apiserver', version };
  expect(ignoresPoliciesByDefault({ kind: 'apiserver', official, flags })).toBe(ignores);
});
