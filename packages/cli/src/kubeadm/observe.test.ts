import { expect, test } from 'vitest';
import { membersOf } from './members.ts';
import { problemsOf, readStatus } from './observe.ts';

const machine = { name: 'm', address: '192.0.2.11' };

test('a program is judged by its process and by its health endpoint', () => {
  const output = `control-plane
process 120 S containerd-shim
process 300 T kubelet
process 410 Z kube-scheduler
process 420 S etcd
process 430 R kube-apiserver
process 440 S kube-controller
process 450 S kube-proxy
etcd_server_is_leader 1
answer http://127.0.0.1:2381/health 200
answer https://127.0.0.1:6443/readyz 500
answer https://127.0.0.1:10257/healthz 200
answer http://127.0.0.1:10256/healthz 200`;
  const status = readStatus(machine, 'running', false, output);
  expect(problemsOf(status)).toEqual([
    'containerd on m does not run',
    'kubelet on m is paused',
    'kube-apiserver on m is not healthy',
    'kube-scheduler on m does not run',
  ]);
  expect(status.programs.filter(({ leader }) => leader)).toMatchObject([
    { name: 'etcd-m', kind: 'store', pid: 420, addresses: ['192.0.2.11:2379'] },
  ]);
});

test('a bare machine needs only containerd', () => {
  expect(problemsOf(readStatus(machine, 'running', true, 'bare\nprocess 9 S containerd'))).toEqual([]);
});

test('the programs of a paused machine are paused, and that is one problem', () => {
  const status = readStatus(machine, 'paused', false, '');
  expect(status.programs.map(({ state }) => state)).toEqual(['paused', 'paused', 'paused']);
  expect(problemsOf(status)).toEqual(['m is paused']);
});

test('a DNS server keeps its name when another one goes, and a pod that a fault holds is not about to start', () => {
  const output = `file etcd.yaml
file kill-etcd
file kube-scheduler.yaml
pod coredns-66b-zzzzz
coredns-66b-zzzzz 70 T coredns
pod coredns-66b-aaaaa
coredns-66b-aaaaa 60 Z coredns
process 80 S coredns`;
  const members = membersOf([readStatus(machine, 'running', true, output)]);
  expect(members.filter(({ backingOff }) => backingOff).map(({ name }) => name)).toEqual(['scheduler-1', 'dns-aaaaa']);
  expect(members.filter(({ kind }) => kind === 'dns')).toMatchObject([
    { name: 'dns-aaaaa', state: 'gone' },
    { name: 'dns-zzzzz', state: 'paused', pid: 70, aliases: expect.arrayContaining(['dns-2']) },
  ]);
});
