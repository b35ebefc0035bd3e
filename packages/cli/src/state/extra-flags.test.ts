import { resolve } from 'node:path';
import { changeExtraFlags, replacedValues } from '@wherry/presets';
import { expect, test } from 'vitest';
import type { DaemonSpec } from './daemon-spec.ts';
import { configOverrides, withExtraFlags } from './extra-flags.ts';

test.each([
  [{}, { store: { v: '4' } }],
  [{ etcdArg: ['v=5', '--pre-vote=false'] }, { store: { v: '5', 'pre-vote': 'false' } }],
  [{ kubeletArg: ['node-labels=a=b-'] }, { store: { v: '4' }, kubelet: { 'node-labels': 'a=b-' } }],
  [{ kubeletArg: ['config=a.yaml'] }, { store: { v: '4' }, kubelet: { config: `${process.cwd()}/a.yaml` } }],
  [{ etcdArg: ['v='] }, { store: { v: '' } }],
  [
    { kubeApiserverArg: ['oidc-required-claim=a=1', 'oidc-required-claim=b=2'] },
    { store: { v: '4' }, apiserver: { 'oidc-required-claim': 'a=1\nb=2' } },
  ],
  [{ etcdArg: ['v=5', '--v=5'] }, { store: { v: '5' } }],
  [{ etcdArg: ['v=5', 'v-', 'v=6'] }, { store: { v: '6' } }],
  [
    { etcdArg: ['cipher-suites=', 'cipher-suites=a,b', 'cipher-suites=c'] },
    { store: { v: '4', 'cipher-suites': 'a,b,c' } },
  ],
  [{ etcdArg: ['v-', 'never-given-'] }, undefined],
])('changeExtraFlags: %j', (changes, wanted) => {
  expect(changeExtraFlags({ store: { v: '4' } }, changes, resolve)).toEqual(wanted);
});

test.each([
  ['pre-vote', 'write flag=value'],
  ['=1', 'write flag=value'],
  ['data-dir=/tmp', 'manages the identity and data location'],
])('changeExtraFlags refuses %s', (change, why) => {
  expect(() => changeExtraFlags(undefined, { etcdArg: [change] })).toThrow(why);
});

test('of a flag that is not a list the last value holds, with a warning', () => {
  const changes = {
    etcdArg: ['v=2', 'v=4', 'v=4', 'cors=a', 'cors=b', 'pre-vote=true', 'pre-vote-', 'pre-vote=false'],
  };
  expect(changeExtraFlags(undefined, changes)).toEqual({ store: { v: '4', cors: 'a,b', 'pre-vote': 'false' } });
  expect(replacedValues(changes)).toEqual(['--etcd-arg v is given twice and takes one value, so "4" replaces "2"']);
});

test('a later command line replaces a recorded list', () => {
  const recorded = { kubelet: { 'node-labels': 'a=1' } };
  expect(changeExtraFlags(recorded, { kubeletArg: ['node-labels=b=2'] })).toEqual({
    kubelet: { 'node-labels': 'b=2' },
  });
});

test('withExtraFlags replaces flags of the same name, for that kind alone', () => {
  const spec: DaemonSpec = {
    name: 'apiserver-1',
    kind: 'apiserver',
    order: 0,
    flags: ['--mode=a,b', '--mode-file=f', '--bare'],
    files: [],
    addresses: [],
    probe: { scheme: 'http', host: 'localhost', port: 1 },
  };
  const { flags } = withExtraFlags(spec, { apiserver: { mode: 'c', bare: 'false' }, store: { v: '4' } });
  expect(flags).toEqual(['--mode-file=f', '--mode=c', '--bare=false']);
});

test("a kubelet's configuration file overrides the defaults of up, but not the user's flags", () => {
  expect(configOverrides(['max-pods'])).toEqual([]);
  expect(configOverrides(['config-dir', 'eviction-hard', 'cluster-dns'])).toEqual([
    '--config-overrides=cluster-domain,node-lease-duration-seconds,node-status-update-frequency,pod-manifest-path',
  ]);
});
