import type { Logger } from '@wherry/daemon';
import type Docker from 'dockerode';
import { expect, it } from 'vitest';
import { setUpPodCgroups } from './cgroup-setup.ts';

it.runIf(process.platform === 'linux').each([
  {
    why: 'the engine has none',
    info: { CgroupDriver: 'none' },
    pid: 0,
    expected: 'the engine\'s cgroup driver is "none"',
  },
  {
    why: 'the engine runs elsewhere, and its numbers of processes are others here',
    info: { CgroupDriver: 'cgroupfs' },
    pid: process.pid,
    expected: "the engine's containers are not in control groups that this process sees",
  },
])('pods get no cgroups of their own, with one warning, when $why', async ({ info, pid, expected }) => {
  const lines: unknown[][] = [];
  const logger = { warn: (...line: unknown[]) => void lines.push(line) } as unknown as Logger;
  const anchor = { inspect: async () => ({ Id: 'f00', State: { Pid: pid } }) };
  const docker = { info: async () => info, getContainer: () => anchor } as unknown as Docker;
  const settings = {
    owner: { cluster: 'c', node: 'n' },
    anchor: 'f00',
    sandboxImage: '',
    negativeOomScores: false,
    podPidsMax: -1,
    readOnlyIsRecursive: false,
  };
  const limits = { cpuShares: 2, cpuQuotaMicros: 0, memoryBytes: 0 };
  expect(await setUpPodCgroups(docker, settings, limits, async () => '', logger)).toBeUndefined();
  expect(lines).toEqual([[{ why: expected }, expect.stringContaining('pod limits apply to each container')]]);
});
