import { expect, test } from 'vitest';
import { apiserverFlags, storeFlags } from './daemon-flags.ts';

const defaults = ['--anonymous-auth=true', '--disable-admission-plugins=NodeRestriction'];
const pair = ['--tls-cert-file=/a=b/apiserver.crt', '--tls-private-key-file=/a=b/apiserver.key'];

test.each([
  [['--cert-dir=/a=b'], [...pair, ...defaults]],
  [
    ['', '--cert-dir', '/a=b', '--v=4'],
    ['--v=4', ...pair, ...defaults],
  ],
  [
    ['--cert-dir=/a', '--tls-cert-file=own'],
    ['--tls-cert-file=own', ...defaults],
  ],
])('kube-apiserver %j', (args, flags) => {
  expect(apiserverFlags(args)).toEqual(flags);
});

test.each(['--anonymous-auth=false', '--authentication-config=a'])("a suite's own choice stays: %s", (flag) => {
  const args = [flag, '--enable-admission-plugins=PodSecurity,NodeRestriction'];
  expect(apiserverFlags(args)).toEqual(args);
});

test('etcd gets no port for peers', () => {
  expect(storeFlags(['--listen-peer-urls=http://localhost:0', '--data-dir=d'])).toEqual([
    '--unsafe-no-tls',
    '--data-dir=d',
  ]);
});
