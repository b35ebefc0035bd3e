import { parseFlags } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { describeNode } from './config/kubelet-config.ts';
import { kubeletFlags } from './flags.ts';
import { configOf } from './run.ts';

const required = ['--kubeconfig=k', '--hostname-override=n', '--node-ip=192.0.2.1', '--client-ca-file=ca'];
const configWith = (flags: string) => configOf(parseFlags(kubeletFlags, [...required, ...flags.split(' ')]));
const host = { cpuMillis: 4_000, memoryBytes: 2 ** 33, diskBytes: 2 ** 36, architecture: 'amd64' };

it.each([
  ['--pods-per-core=0', 110],
  ['--pods-per-core=10', 40],
  ['--pods-per-core=10 --max-pods=30', 30],
])('with %s a node of four cores takes %d pods', (flags, podsMax) => {
  expect(describeNode(configWith(flags), host).podsMax).toBe(podsMax);
});

it('adds up the reserved processes', () => {
  expect(configWith('--kube-reserved=pid=100 --system-reserved=pid=1k').reserved?.amounts.processes).toBe(1_100);
});

it('reserves as many CPUs as --reserved-cpus names, in place of the others', () => {
  expect(configWith('--kube-reserved=cpu=1 --reserved-cpus=0-1,1,3').reserved?.amounts.cpuMillis).toBe(3_000);
  expect(() => configWith('--reserved-cpus=2-1')).toThrow('unable to parse reservedSystemCPUs');
});
